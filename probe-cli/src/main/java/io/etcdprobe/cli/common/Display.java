package io.etcdprobe.cli.common;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.watch.trace.Input;
import picocli.CommandLine.Option;

/** The text display options, shared by all commands that print a result. */
public final class Display extends UsesEnvironment {

  /** What the layout of a result depends on. */
  public record Layout(int width, boolean unicode) {}

  private static final Input<Layout> LAYOUT = Input.of("terminal", Layout.class);

  @Option(
      names = {"-v", "--verbose"},
      description = "also print statistics, sources and methods")
  private boolean verbose;

  @Option(names = "--no-color", description = "print no colors (same as NO_COLOR=1)")
  private boolean noColor;

  /** Returns the style for standard output, at the terminal's current width. */
  public Style style() {
    Style screen = Screen.style(noColor);
    Layout layout =
        environment().inputs().read(LAYOUT, () -> new Layout(screen.width(), screen.unicode()));
    return new Style(screen.colour(), layout.unicode(), layout.width(), verbose)
        .fittedTo(Installation.without(environment().shell()));
  }
}
