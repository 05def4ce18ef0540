package io.etcdprobe.cli.common;

import io.etcdprobe.export.text.Style;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.posix.Terminal;
import java.util.List;

/** Detects the display capabilities of standard output. */
public final class Screen {

  private static final int DEFAULT_WIDTH = 80;
  private static final int WIDEST = 120;
  private static final int NARROWEST = 40;

  private Screen() {}

  /**
   * Returns the colors, character set and width to use on standard output.
   *
   * @param noColor whether the user turned colors off
   */
  public static Style style(boolean noColor) {
    boolean interactive = Terminal.STDOUT.interactive();
    String noColorSet = System.getenv("NO_COLOR");
    boolean colour = interactive && !noColor && (noColorSet == null || noColorSet.isEmpty());
    boolean unicode = System.out.charset().newEncoder().canEncode('▁');
    return new Style(colour, unicode, width(interactive));
  }

  /**
   * Returns whether a continuously updated screen can be shown. The process must run in the
   * foreground. Its input and output must be a terminal that supports cursor movement.
   */
  public static boolean live() {
    String type = System.getenv("TERM");
    return type != null
        && !type.isEmpty()
        && !type.equals("dumb")
        && Terminal.STDOUT.interactive()
        && Terminal.STDIN.interactive()
        && !inBackground();
  }

  /**
   * Returns whether this process runs in the background, as it does under timeout(1). The kernel
   * stops a background process that changes the terminal mode.
   */
  private static boolean inBackground() {
    // The fields are state, ppid, pgrp, session, tty_nr and tpgid. See proc_pid_stat(5).
    List<String> stat = ProcFs.SYSTEM.ownStat();
    return stat.size() > 5 && !stat.get(5).equals("-1") && !stat.get(5).equals(stat.get(2));
  }

  private static int width(boolean interactive) {
    int width = interactive ? Terminal.STDOUT.columns() : 0;
    String columns = System.getenv("COLUMNS");
    if (width == 0 && columns != null && columns.matches("[1-9][0-9]{0,3}")) {
      width = Integer.parseInt(columns);
    }
    return width == 0 ? DEFAULT_WIDTH : Math.clamp(width, NARROWEST, WIDEST);
  }
}
