package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.logs.catalog.ErrorEntry.Writer;
import io.etcdprobe.logs.catalog.KernelErrors;
import io.etcdprobe.logs.catalog.MessageCatalog;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A known error in a log line from the kernel, k3s or RKE2.
 *
 * @param header the line prefix, which contains the time and the host
 */
record HostError(EventType type, String header, String quote) {

  /** The maximum length of a prefix with the time, host and program. */
  private static final int HEADER_LENGTH = 130;

  private static final int MESSAGE_LENGTH = 300;

  /** Since 1.34.2, k3s logs why it ends as a request to shut down (pkg/signals/signals.go). */
  private static final Pattern LAST_WORDS =
      Pattern.compile(" level=(?:fatal msg=\"|error msg=\"(?=Shutdown request received: ))");

  private static final String SYSLOG = "kernel: ";
  private static final String TALOS = "kern: ";

  /** Returns the error in a line, or null if there is none. */
  static @Nullable HostError of(String line) {
    String header = line.substring(0, Math.min(line.length(), HEADER_LENGTH));
    int message = kernelMessage(header);
    if (message >= 0) {
      String text = line.substring(message, Math.min(line.length(), message + MESSAGE_LENGTH));
      if (KernelErrors.find(text.stripLeading()).isPresent()) {
        return new HostError(
            EventType.STORAGE_ERROR, line.substring(0, message), LogRecord.plain(text.strip()));
      }
    }
    Matcher last = LAST_WORDS.matcher(line).region(0, Math.min(line.length(), MESSAGE_LENGTH));
    if (!header.contains(" level=") || !last.find() || last.start() != header.indexOf(" level=")) {
      return null;
    }
    int fatal = last.start();
    String text = JsonText.string(line, last.end());
    return MessageCatalog.contains(Writer.K3S, text)
        ? new HostError(EventType.DIED, line.substring(0, fatal), LogRecord.plain(text))
        : null;
  }

  /** Returns the index of the kernel's message, or -1 if the line is not the kernel's. */
  private static int kernelMessage(String header) {
    int kern = header.indexOf("kern");
    if (header.startsWith(SYSLOG, kern) && !header.startsWith("[", kern + SYSLOG.length())) {
      return kern + SYSLOG.length();
    }
    boolean named = header.startsWith(SYSLOG, kern) || header.startsWith(TALOS, kern);
    // The kernel's own timestamp is in square brackets.
    int at = named || header.startsWith("[") ? header.indexOf(']', named ? kern : 0) : -1;
    if (at < 0) {
      return -1;
    }
    do {
      at++;
    } while (header.startsWith(":", at) || header.startsWith(" ", at));
    return at;
  }
}
