package io.etcdprobe.cli.ioping;

import io.etcdprobe.cli.ioping.IopingArguments.Flag;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Declares ioping's flags to picocli for the help, man pages and shell completion. picocli does not
 * parse them.
 */
final class IopingFlags implements IModelTransformer {

  @Override
  public CommandSpec transform(CommandSpec command) {
    for (Flag flag : Flag.values()) {
      List<String> names = new ArrayList<>();
      if (flag.letter() != 0) {
        names.add("-" + flag.letter());
      }
      names.add("--" + flag.longName());
      OptionSpec.Builder option =
          OptionSpec.builder(names.toArray(String[]::new))
              .description(flag.help().replace('\n', ' ').replace("%", "%%"));
      command.addOption(
          switch (flag.argument()) {
            case NONE -> option.type(boolean.class).build();
            case OPTIONAL ->
                option.type(String.class).arity("0..1").paramLabel(flag.label()).build();
            case REQUIRED -> option.type(String.class).arity("1").paramLabel(flag.label()).build();
          });
    }
    return command;
  }
}
