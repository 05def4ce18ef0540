import io.etcdprobe.cli.EtcdProbe;
import io.etcdprobe.cli.usage.Help;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.codegen.docgen.manpage.ManPageGenerator;

/** Writes an AsciiDoc page for each command, which Asciidoctor then converts to a man page. */
final class ManPages {

  /** Takes the output directory and the version as arguments. */
  public static void main(String[] arguments) throws IOException {
    write(EtcdProbe.parser(), Files.createDirectories(Path.of(arguments[0])), arguments[1]);
  }

  private static void write(CommandLine parser, Path directory, String version) throws IOException {
    CommandSpec command = parser.getCommandSpec().version("etcd-probe " + version);
    Path file = directory.resolve(command.qualifiedName("-") + ".adoc");
    try (PrintWriter page = new PrintWriter(file.toFile(), StandardCharsets.UTF_8)) {
      ManPageGenerator.writeSingleManPage(page, command);
      page.printf("%n== Examples%n%n----%n%s%n----%n", String.join("\n", Help.examples(command)));
      if (!Help.notes(command).isEmpty()) {
        page.printf("%n== Notes%n%n%s%n", String.join("\n\n", Help.notes(command)));
      }
    }
    for (CommandLine subcommand : parser.getSubcommands().values()) {
      write(subcommand, directory, version);
    }
  }
}
