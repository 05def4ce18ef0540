package io.etcdprobe.watch.live.loop;

import io.etcdprobe.watch.client.grpc.GrpcThreads;
import io.etcdprobe.watch.client.parse.MetricsParser;
import io.etcdprobe.watch.client.parse.MetricsReadings;

/**
 * Shared by the connections to all members. Close it after the sources.
 *
 * @param threads one event loop for gRPC
 * @param parser of metrics pages; it caches names and labels
 */
public record Transport(GrpcThreads threads, MetricsParser parser) implements AutoCloseable {

  /** For the members of one cluster. */
  public static Transport ofOne() {
    return new Transport(new GrpcThreads(), MetricsReadings.parser());
  }

  /** For the members of many clusters. */
  public static Transport ofMany() {
    return new Transport(new GrpcThreads(), MetricsReadings.parserOfMany());
  }

  @Override
  public void close() {
    threads.close();
  }
}
