package io.etcdprobe.lab;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code campaign} and {@code record} share. */
final class CaseOptions {

  @Mixin LabOptions lab = new LabOptions();

  @Option(
      names = "--etcd-next",
      paramLabel = "DIR",
      converter = Arguments.Etcd.class,
      description = "the newer etcd, which some cases use")
  @Nullable Path next;

  @Option(
      names = "--parallel",
      paramLabel = "N",
      converter = Arguments.Count.class,
      description = "the most cases at a time")
  int parallel = 1;

  @Option(names = "--keep", paramLabel = "DIR", description = "gets the logs of each case")
  @Nullable Path keep;
}
