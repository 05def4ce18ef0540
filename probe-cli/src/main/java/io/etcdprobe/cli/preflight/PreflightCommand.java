package io.etcdprobe.cli.preflight;

import io.etcdprobe.cli.common.CommandHelp;
import picocli.CommandLine.Command;

/** The {@code etcd-probe preflight} command, which always needs a subcommand. */
@Command(
    name = "preflight",
    description = {
      "Test the network between future members.",
      "Start a listener on every node, then run the test from anywhere."
    },
    subcommands = {PreflightListen.class, PreflightRun.class})
@CommandHelp(
    page = "docs/reference/preflight.md",
    task = CommandHelp.Task.TEST,
    examples = {
      "head -c 24 /dev/urandom | base64 > token # copy this file to all nodes",
      "etcd-probe preflight listen --token-file token # on every node",
      "etcd-probe preflight run --token-file token --members node1,node2,node3"
    })
public final class PreflightCommand {}
