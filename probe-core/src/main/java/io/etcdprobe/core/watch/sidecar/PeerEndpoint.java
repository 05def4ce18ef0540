package io.etcdprobe.core.watch.sidecar;

import java.util.Map;

/** What a sidecar's listener needs to serve the other sidecars (decision 0096). Thread-safe. */
public interface PeerEndpoint {

  /** The path of the view. */
  String PATH = "/api/v1/view";

  /** The header with what authenticates a request or a response. */
  String SIGNATURE = "Etcd-Probe-Signature";

  /**
   * A request for the view.
   *
   * @param query the query as it was sent, without the question mark
   * @param client the client's IP address
   * @param loggedIn whether the client gave a valid password, or needs none
   * @param signature the request's signature; empty if it has none
   * @param listenerKey the public key of the listener's certificate in Base64; empty without TLS
   */
  record Request(
      String query, String client, boolean loggedIn, String signature, String listenerKey) {}

  /**
   * A response.
   *
   * @param status the HTTP status
   * @param body a JSON document if the status is 200, and otherwise one line of text
   * @param signature the response's signature; empty if it has none
   */
  record Response(int status, String body, String signature) {}

  /** Responds to a request without waiting for a disk or the network. */
  Response respond(Request request);

  /** Returns the URLs of the status pages of the sidecars that have responded, by member name. */
  Map<String, String> pages();
}
