package io.etcdprobe.lab.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An HTTP client for the JSON gateway and the other HTTP endpoints of members. */
final class Gateway implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http;
  private volatile @Nullable String token;

  /**
   * Creates the HTTP client.
   *
   * @param credentials the client certificate and CA, or null to connect without TLS
   */
  Gateway(@Nullable LabCertificates credentials) {
    HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    if (credentials != null) {
      client.sslContext(credentials.context());
    }
    http = client.build();
  }

  /**
   * Sends a POST request and returns the JSON response.
   *
   * @throws IOException if the request fails or the response status is not 200
   */
  JsonNode post(String url, String path, String body, Duration timeout)
      throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(request(url, path, body, timeout), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(path + " at " + url + ": " + response.body().strip());
    }
    return JSON.readTree(response.body());
  }

  /** Sends a request asynchronously. The result tells whether it succeeded. */
  CompletableFuture<Boolean> send(String url, String path, String body, Duration timeout) {
    return http.sendAsync(request(url, path, body, timeout), HttpResponse.BodyHandlers.discarding())
        .handle((response, failed) -> failed == null && response.statusCode() == 200);
  }

  String get(String url, String path, Duration timeout) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url + path)).timeout(timeout).build();
    return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  /** Sends a token with all further POST requests. */
  void logIn(String token) {
    this.token = token;
  }

  private HttpRequest request(String url, String path, String body, Duration timeout) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path)).timeout(timeout);
    String current = token;
    if (current != null) {
      request.header("Authorization", current);
    }
    return request.POST(HttpRequest.BodyPublishers.ofString(body)).build();
  }

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
