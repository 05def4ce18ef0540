package io.etcdprobe.cli.ioping;

import io.etcdprobe.cli.common.CommandHelp;
import picocli.CommandLine.Command;

/**
 * Exists only so that the help lists {@code ioping} as a subcommand. The command is run by {@code
 * Main}, not by this class.
 */
@Command(
    name = "ioping",
    description = {"Time single disk requests, with ioping's options and output."},
    customSynopsis = "etcd-probe ioping [OPTIONS] DIR|FILE|DEVICE",
    modelTransformer = IopingFlags.class)
@CommandHelp(
    page = "docs/reference/ioping.md",
    examples = {"etcd-probe ioping -c 10 -W -Y . # time 10 synchronous writes"})
public final class IopingHelp {}
