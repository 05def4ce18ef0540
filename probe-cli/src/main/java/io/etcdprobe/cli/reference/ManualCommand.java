package io.etcdprobe.cli.reference;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code etcd-probe manual}, which writes the man pages. The build uses it to generate
 * the pages in the release archive.
 */
@Command(
    name = "manual",
    description = {"Write the man pages into a directory."})
@CommandHelp(examples = {"etcd-probe manual man && man -l man/etcd-probe.1"})
public final class ManualCommand implements Callable<Integer> {

  @Parameters(paramLabel = "DIR", description = "directory for the pages")
  private Path directory;

  @Spec private CommandSpec command;

  @Override
  public Integer call() throws IOException {
    Files.createDirectories(directory);
    write(command.root());
    return ExitStatus.OK;
  }

  private void write(CommandSpec each) throws IOException {
    Files.writeString(
        directory.resolve(Manual.name(each) + ".1"), Manual.of(each, Version.number()));
    for (CommandLine below : each.subcommands().values()) {
      write(below.getCommandSpec());
    }
  }
}
