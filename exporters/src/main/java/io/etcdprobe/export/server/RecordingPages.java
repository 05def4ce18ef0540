package io.etcdprobe.export.server;

import com.sun.net.httpserver.HttpExchange;
import io.etcdprobe.export.html.RecordingPage;
import io.etcdprobe.export.html.StatusPage;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the status page during the replay of a recorded cluster. Also serves the runbook, because
 * the status page links to it.
 */
record RecordingPages(Supplier<@Nullable RecordingPage> latest) implements RequestHandler.Site {

  private static final int NOT_FOUND = 404;
  private static final int UNAVAILABLE = 503;

  @Override
  public Callable<WebResponse> answering(HttpExchange exchange, boolean known) {
    return () ->
        switch (WebPage.at(exchange.getRequestURI().getPath())) {
          case START -> start();
          case RUNBOOK -> WebResponse.runbook();
          case null, default -> WebResponse.plain(NOT_FOUND, "Page not found.");
        };
  }

  private WebResponse start() {
    RecordingPage page = latest.get();
    return page == null
        ? WebResponse.plain(UNAVAILABLE, "The replay is starting. Reload this page.")
        : WebResponse.html(page.render(), StatusPage.CONTENT_SECURITY_POLICY);
  }
}
