package io.etcdprobe.examples.lab.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;

/** The members' listen and advertised URLs. */
public enum Layout {
  /** Plain HTTP at 127.0.0.1, one client URL each. */
  @JsonProperty("plain")
  PLAIN(false, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      return Addresses.at("http", "127.0.0.1", ports);
    }
  },

  /** Three usable client URLs each; m1 and m2 also have an unusable one. */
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
        // It sorts before the others, and etcd lists URLs in alphabetical order.
        case 2 -> advertised.addFirst(Addresses.url("http", "0.m2.invalid", ports.client()));
        default -> {}
      }
      return Addresses.at("http", "127.0.0.1", ports)
          .withClientUrls(listened, advertised, listened.get((index - 1) % listened.size()));
    }
  },

  /** TLS and client certificates on every port; metrics in plain HTTP on a port of their own. */
  @JsonProperty("kubeadm")
  KUBEADM(true, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      return Addresses.at("https", "127.0.0.1", ports)
          .withFlag("--listen-metrics-urls=" + metrics(ports));
    }
  },

  /**
   * As kubeadm, but HTTP is served on another port than gRPC. The watchdog gets the metrics
   * endpoint.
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

  /** Every URL at [::1]. */
  @JsonProperty("ipv6")
  IPV6(false, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      return Addresses.at("http", "[::1]", ports);
    }
  },

  /**
   * The watchdog gets only the endpoint of m1. The advertised addresses of m2 and m3 are not
   * reachable.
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
      return onNode(index);
    }
  },

  /** A Kubernetes control plane in which each API server uses all members. */
  @JsonProperty("external")
  EXTERNAL(true, false) {
    @Override
    public Addresses addresses(int index, Ports ports) {
      return onNode(index);
    }
  };

  /** The IP addresses of the Kubernetes nodes, which {@code examples/lab/isolated} sets up. */
  public static final List<String> NODES = List.of("192.0.2.1", "192.0.2.2", "192.0.2.3");

  /** The port on which the member of a Kubernetes node serves its metrics without TLS. */
  public static final int NODE_METRICS_PORT = 2381;

  /** The flag that members need if {@link #httpApart} is true; etcd 3.5.10 introduced it. */
  public static final String CLIENT_HTTP_URLS = "--listen-client-http-urls";

  private final boolean secured;
  private final boolean httpApart;

  Layout(boolean secured, boolean httpApart) {
    this.secured = secured;
    this.httpApart = httpApart;
  }

  /**
   * The addresses of one member.
   *
   * @param index the member's number, from 1
   */
  public abstract Addresses addresses(int index, Ports ports);

  /** Whether clients and peers need certificates. */
  public boolean secured() {
    return secured;
  }

  /** Whether HTTP is served on another port than gRPC. */
  public boolean httpApart() {
    return httpApart;
  }

  /** Returns whether a Kubernetes control plane runs on the members. */
  public boolean kubernetes() {
    return this == STACKED || this == EXTERNAL;
  }

  /** Returns kubeadm's ports and flags. Peers connect directly, without the lab's proxy. */
  private static Addresses onNode(int index) {
    String host = NODES.get(index - 1);
    return Addresses.at("https", host, new Ports(2379, 0, 0, 2380, 2380))
        .withFlag("--listen-metrics-urls=" + Addresses.url("http", host, NODE_METRICS_PORT))
        .withFlag("--snapshot-count=10000");
  }

  private static String metrics(Ports ports) {
    return Addresses.url("http", "127.0.0.1", ports.metrics());
  }

  /**
   * A member's ports.
   *
   * @param client for gRPC, and for HTTP if that has no port of its own
   * @param pages for HTTP if that has a port of its own; otherwise unused
   * @param metrics for the metrics alone, if a layout has that
   * @param peer for peers
   * @param proxy port of the proxy in front of the peer port
   */
  public record Ports(int client, int pages, int metrics, int peer, int proxy) {}
}
