package io.etcdprobe.lab.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;

/** The ways in which the members' listen URLs and advertised URLs are configured. */
public enum Layout {
  /** Each member has one plain HTTP client URL at 127.0.0.1. */
  @JsonProperty("plain")
  PLAIN(false, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      return Addresses.at("http", "127.0.0.1", ports);
    }
  },

  /**
   * Each member has three working client URLs. Members m1 and m2 also advertise a fourth URL that
   * does not work.
   */
  @JsonProperty("several-client-urls")
  SEVERAL_CLIENT_URLS(false, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      List<String> hosts = List.of("127.0.0.1", "[::1]", "127.0.0.2");
      List<String> listened =
          hosts.stream().map(host -> Addresses.url("http", host, ports.client())).toList();
      List<String> advertised = new ArrayList<>(listened);
      switch (index) {
        case 1 -> advertised.add("unix://localhost:" + ports.pages());
        // The host name starts with 0 so that this invalid URL comes first. etcd lists URLs in
        // alphabetical order.
        case 2 -> advertised.addFirst(Addresses.url("http", "0.m2.invalid", ports.client()));
        default -> {}
      }
      return Addresses.at("http", "127.0.0.1", ports)
          .withClientUrls(listened, advertised, listened.get((index - 1) % listened.size()));
    }
  },

  /**
   * The client and peer ports require TLS and client certificates. Metrics are served over plain
   * HTTP on a separate port.
   */
  @JsonProperty("kubeadm")
  KUBEADM(true, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      return Addresses.at("https", "127.0.0.1", ports)
          .withFlag("--listen-metrics-urls=" + metrics(ports));
    }
  },

  /**
   * Like the kubeadm layout, but HTTP and gRPC are served on different ports. The monitoring tool
   * being tested gets the metrics URL as its endpoint.
   */
  @JsonProperty("k3s")
  K3S(true, true) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      String pages = Addresses.url("https", "127.0.0.1", ports.pages());
      return Addresses.at("https", "127.0.0.1", ports)
          .withFlag("--listen-metrics-urls=" + metrics(ports))
          .withFlag(CLIENT_HTTP_URLS + "=" + pages)
          .withPages(pages)
          .withMetricsEndpoint(metrics(ports));
    }
  },

  /** All URLs use the IPv6 loopback address [::1]. */
  @JsonProperty("ipv6")
  IPV6(false, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      return Addresses.at("http", "[::1]", ports);
    }
  },

  /**
   * The monitoring tool under test gets only the endpoint of m1. The advertised addresses of m2 and
   * m3 are unreachable.
   */
  @JsonProperty("unreachable-from-here")
  UNREACHABLE_FROM_HERE(false, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      Addresses plain = PLAIN.addresses(index, ports);
      return index == 1
          ? plain
          : plain.withClientUrls(
              plain.listenClient(), List.of(Addresses.url("http", "127.0.0.1", ports.pages())), "");
    }
  },

  /** A Kubernetes control plane in which each API server uses only the member on its node. */
  @JsonProperty("stacked")
  STACKED(true, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      return onNode(NODES.get(index - 1));
    }
  },

  /** A Kubernetes control plane in which each API server uses all members. */
  @JsonProperty("external")
  EXTERNAL(true, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      return onNode(NODES.get(index - 1));
    }
  };

  /** The IP addresses of the Kubernetes nodes, which {@code lab/isolated} sets up. */
  public static final List<String> NODES = List.of("192.0.2.1", "192.0.2.2", "192.0.2.3");

  /** The port on which etcd serves metrics without TLS on a Kubernetes node. */
  public static final int NODE_METRICS_PORT = 2381;

  /**
   * The etcd flag that serves HTTP on a different port than gRPC (see {@link #httpApart}). It was
   * added in etcd 3.5.10.
   */
  public static final String CLIENT_HTTP_URLS = "--listen-client-http-urls";

  private final boolean secured;
  private final boolean httpApart;

  Layout(boolean secured, boolean httpApart) {
    this.secured = secured;
    this.httpApart = httpApart;
  }

  /**
   * Returns the addresses of one member.
   *
   * @param index the member's number, starting at 1
   */
  public abstract Addresses addresses(int index, Ports ports);

  /** Returns whether clients and peers need certificates. */
  public boolean secured() {
    return secured;
  }

  /** Returns whether HTTP and gRPC are served on different ports. */
  public boolean httpApart() {
    return httpApart;
  }

  /** Returns whether this layout includes a Kubernetes control plane. */
  public boolean kubernetes() {
    return this == STACKED || this == EXTERNAL;
  }

  /**
   * Returns a member's addresses with kubeadm's ports and flags. Peers connect directly, without
   * the lab's proxy.
   */
  static Addresses onNode(String host) {
    return Addresses.at("https", host, new Ports(2379, 0, 0, 2380, 2380))
        .withFlag("--listen-metrics-urls=" + Addresses.url("http", host, NODE_METRICS_PORT))
        .withFlag("--snapshot-count=10000");
  }

  private static String metrics(Ports ports) {
    return Addresses.url("http", "127.0.0.1", ports.metrics());
  }

  /**
   * The ports of one member.
   *
   * @param client the port for gRPC, and for HTTP unless HTTP has a separate port
   * @param pages the separate HTTP port, if the layout has one
   * @param metrics the separate metrics port, if the layout has one
   * @param peer the port for peer traffic
   * @param proxy the port of the proxy in front of the peer port
   */
  public record Ports(int client, int pages, int metrics, int peer, int proxy) {}
}
