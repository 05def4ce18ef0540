package io.etcdprobe.export.html;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** The style sheet of a page: common rules and those of this page. It is written into the page. */
public final class StyleSheet {

  private final String text;

  private StyleSheet(String text) {
    this.text = text;
  }

  /**
   * Reads the sheet of a page.
   *
   * @param page the class that has the sheet beside it
   * @param name the sheet's file name
   */
  public static StyleSheet of(Class<?> page, String name) {
    return new StyleSheet(read(StyleSheet.class, "look.css") + read(page, name));
  }

  /** Reads the sheet of a page that refreshes itself, which has some more common rules. */
  static StyleSheet live(String name) {
    return new StyleSheet(of(StyleSheet.class, "live.css").text + read(StyleSheet.class, name));
  }

  /** Returns the CSS. The page must contain it unchanged, because the policy has its hash. */
  public String text() {
    return text;
  }

  /**
   * A {@code Content-Security-Policy} that allows the page this style, an icon in the page itself,
   * and nothing else.
   */
  public String policy() {
    return policy("'none'");
  }

  /**
   * Returns the policy of a page that refreshes itself. It also allows the refresh script by its
   * hash, and requests and forms to the page's own server.
   */
  String livePolicy() {
    return policy("'self'")
        + "; script-src 'sha256-"
        + hash(StatusPage.SCRIPT)
        + "'; connect-src 'self'; frame-ancestors 'none'";
  }

  private String policy(String forms) {
    return "default-src 'none'; style-src 'sha256-"
        + hash(text)
        + "'; img-src data:; base-uri 'none'; form-action "
        + forms;
  }

  /** Returns the text of a resource. */
  static String read(Class<?> home, String name) {
    try (InputStream in = home.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException(name + " is missing");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static String hash(String text) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      return Base64.getEncoder()
          .encodeToString(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException everyPlatformHasIt) {
      throw new IllegalStateException(everyPlatformHasIt);
    }
  }
}
