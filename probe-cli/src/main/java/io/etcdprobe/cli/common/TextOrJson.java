package io.etcdprobe.cli.common;

import io.etcdprobe.fsync.ProbeException;
import java.io.IOException;
import java.io.PrintStream;
import picocli.CommandLine.Option;

/** {@code --format} of a command that prints text or JSON. */
public final class TextOrJson {

  // The names are what the user types.
  enum Form {
    text,
    json
  }

  /** Prints a result in one form. */
  public interface Printing {
    void to(PrintStream out) throws IOException;
  }

  @Option(
      names = "--format",
      paramLabel = "text|json",
      defaultValue = "text",
      description = "what to print (default: ${DEFAULT-VALUE})")
  private Form form;

  /** Whether text is printed. */
  public boolean isText() {
    return form == Form.text;
  }

  /**
   * Prints a result to standard output in the chosen form.
   *
   * @throws ProbeException if standard output is closed or full
   */
  public void print(Printing text, Printing json) throws IOException, ProbeException {
    PrintStream out = System.out;
    switch (form) {
      case text -> text.to(out);
      case json -> json.to(out);
    }
    out.flush();
    if (out.checkError()) {
      throw new ProbeException("standard output is closed or full, so the result is lost");
    }
  }
}
