package io.etcdprobe.watch.client.access;

import java.net.SocketException;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes the errors with which this machine's own kernel refuses to send to an address. */
public final class RouteFault {
  /** The reason to show to the user. */
  public static final String TEXT =
      "network is unreachable. Check this machine's network connection";

  /** A missing route gives ENETUNREACH, blackhole EINVAL, and prohibit EACCES (ip-route(8)). */
  private static final Pattern ERRORS =
      Pattern.compile("Network is unreachable|Invalid argument|Permission denied");

  private RouteFault() {}

  /** Returns whether a failure is EADDRNOTAVAIL, in the words of glibc or musl. */
  public static boolean lacksPort(List<Throwable> causes) {
    return causes.stream()
        .filter(SocketException.class::isInstance)
        .map(each -> String.valueOf(each.getMessage()))
        .anyMatch(each ->
            each.contains("Cannot assign requested address")
                || each.contains("Address not available"));
  }

  /** Returns whether one of a failure's causes is such an error. */
  public static boolean isIn(List<Throwable> causes) {
    return causes.stream()
        .anyMatch(each ->
            each instanceof SocketException
                && ERRORS.matcher(String.valueOf(each.getMessage())).find());
  }
}
