package io.etcdprobe.cli.ioping;

import io.etcdprobe.cli.common.CommandHelp;
import picocli.CommandLine.Command;

/** Lists {@code ioping} among the subcommands; {@code Main} runs the command itself. */
@Command(
    name = "ioping",
    description = {"Time single disk requests, with ioping's options and output."},
    modelTransformer = IopingFlags.class)
@CommandHelp(examples = {"etcd-probe ioping -c 10 -W -Y . # time 10 synchronous writes"})
public final class IopingHelp {}
