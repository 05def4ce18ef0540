package io.etcdprobe.lab.cluster;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * The URLs of one member.
 *
 * @param listenClient the URLs on which the member listens for clients
 * @param advertiseClient the URLs that the member advertises to clients
 * @param listenPeer the URL on which the member listens for peers
 * @param advertisePeer the URL that the member advertises to peers. It points to the lab's proxy in
 *     front of the member.
 * @param pages the base URL for the lab's own HTTP requests, such as those to etcd's JSON gateway
 * @param endpoint the client endpoint for the monitoring tool being tested, or empty if there is
 *     none
 * @param metricsEndpoint the metrics endpoint for the monitoring tool, or empty if there is none
 * @param flags additional etcd arguments
 */
public record Addresses(
    List<String> listenClient,
    List<String> advertiseClient,
    String listenPeer,
    String advertisePeer,
    String pages,
    String endpoint,
    String metricsEndpoint,
    List<String> flags) {

  public Addresses {
    listenClient = List.copyOf(listenClient);
    advertiseClient = List.copyOf(advertiseClient);
    flags = List.copyOf(flags);
  }

  /** Returns addresses with one URL for clients and one for peers. */
  public static Addresses at(String scheme, String host, Layout.Ports ports) {
    String client = url(scheme, host, ports.client());
    return new Addresses(
        List.of(client),
        List.of(client),
        url(scheme, host, ports.peer()),
        url(scheme, host, ports.proxy()),
        client,
        client,
        "",
        List.of());
  }

  /** Returns the address of the member's node. */
  public String host() {
    return URI.create(listenPeer).getHost();
  }

  public static String url(String scheme, String host, int port) {
    return scheme + "://" + host + ":" + port;
  }

  public Addresses withClientUrls(List<String> listened, List<String> advertised, String url) {
    return new Addresses(
        listened, advertised, listenPeer, advertisePeer, pages, url, metricsEndpoint, flags);
  }

  public Addresses withPages(String other) {
    return new Addresses(
        listenClient,
        advertiseClient,
        listenPeer,
        advertisePeer,
        other,
        endpoint,
        metricsEndpoint,
        flags);
  }

  public Addresses withMetricsEndpoint(String url) {
    return new Addresses(
        listenClient, advertiseClient, listenPeer, advertisePeer, pages, endpoint, url, flags);
  }

  public Addresses withFlag(String flag) {
    List<String> more = new ArrayList<>(flags);
    more.add(flag);
    return new Addresses(
        listenClient,
        advertiseClient,
        listenPeer,
        advertisePeer,
        pages,
        endpoint,
        metricsEndpoint,
        more);
  }

  /** Returns the etcd command-line arguments for these addresses. */
  public List<String> arguments() {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--listen-client-urls=" + String.join(",", listenClient),
                "--advertise-client-urls=" + String.join(",", advertiseClient),
                "--listen-peer-urls=" + listenPeer,
                "--initial-advertise-peer-urls=" + advertisePeer));
    arguments.addAll(flags);
    return arguments;
  }
}
