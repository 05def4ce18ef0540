package io.etcdprobe.lab.messages;

import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.MessageCatalog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the messages that the catalog lacks, and exits with 1 if there are any. */
@Command(name = "messages", description = "Lists the log messages that the catalog lacks.")
@SuppressWarnings("SystemOut") // This is a command-line program.
public final class MessagesCommand implements Callable<Integer> {

  @Parameters(
      arity = "1..*",
      paramLabel = "CHECKOUT",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "the source of etcd or Raft")
  List<Path> checkouts = new ArrayList<>();

  @Override
  public Integer call() throws IOException {
    boolean any = false;
    for (Path checkout : checkouts) {
      List<SourceMessage> all = SourceMessage.in(checkout);
      if (all.isEmpty()) {
        throw new IOException(checkout + " is not a checkout of etcd or Raft");
      }
      List<SourceMessage> missing = missing(all);
      missing.forEach(each ->
          System.out.printf(
              "# %s, %s%nCLASS | %s | MEANING%n", each.place(), each.level(), each.text()));
      System.out.printf(
          "# %s: %d calls, %d not in the catalog, %d without a fixed text%n",
          checkout,
          all.size(),
          missing.size(),
          all.stream().filter(SourceMessage::computed).count());
      any |= !missing.isEmpty();
    }
    return any ? 1 : 0;
  }

  static List<SourceMessage> missing(List<SourceMessage> all) {
    List<LogMessage> rows = MessageCatalog.messages();
    return all.stream()
        .filter(
            each -> !each.computed() && rows.stream().noneMatch(row -> row.describes(each.text())))
        .toList();
  }
}
