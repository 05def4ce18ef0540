package io.etcdprobe.cli.common;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.export.text.Style;
import picocli.CommandLine.Option;

/** The text display options, shared by all commands that print a result. */
public final class Display {

  @Option(
      names = {"-v", "--verbose"},
      description = "also print statistics, sources and methods")
  private boolean verbose;

  @Option(names = "--no-color", description = "print no colors (same as NO_COLOR=1)")
  private boolean noColor;

  /** Returns the style for standard output, at the terminal's current width. */
  public Style style() {
    Style screen = Screen.style(noColor);
    return new Style(
        screen.colour(),
        screen.unicode(),
        screen.width(),
        verbose,
        Installation.without(UserShell.get()));
  }
}
