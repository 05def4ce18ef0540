package io.etcdprobe.lab.bench.figures;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.report.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Prints the output of a benchmark, which consists of a host description, tables and notes. Text is
 * printed immediately. With {@code --json}, a single object is printed at the end instead. Progress
 * always goes to standard error.
 */
@SuppressWarnings("SystemOut") // This class prints a command's output.
public final class Output {

  private final boolean json;
  private final String host;
  private final List<Map<String, Object>> tables = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  public Output(boolean json, String host) {
    this.json = json;
    this.host = host;
    if (!json) {
      System.out.println(host);
    }
  }

  /** Prints a progress line to standard error. */
  public void progress(String line) {
    System.err.println(line);
  }

  public void table(Table table) {
    tables.add(table.json());
    if (!json) {
      System.out.println();
      System.out.print(table.text());
    }
  }

  public void note(String line) {
    notes.add(line);
    if (!json) {
      System.out.println(line);
    }
  }

  public void end() {
    if (json) {
      System.out.println(
          new ObjectMapper()
              .valueToTree(Map.of("host", host, "tables", tables, "notes", notes))
              .toPrettyString());
    }
  }
}
