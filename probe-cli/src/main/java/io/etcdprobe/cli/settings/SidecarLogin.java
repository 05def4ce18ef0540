package io.etcdprobe.cli.settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/**
 * Lets a command log in to etcd as this node's sidecar does, so that a command from an alert works
 * as it is printed.
 */
public final class SidecarLogin {

  private static final String PACKAGED = "/etc/etcd-probe/probe.yaml";

  private SidecarLogin() {}

  /**
   * Makes the sidecar's file the {@code --config} of a parsed command, if that file has a login
   * that this user can read. Does nothing if the user said how to connect, so the password never
   * goes to another address than the sidecar sends it to.
   */
  public static void offerTo(CommandSpec command, Map<String, String> variables) {
    OptionSpec option = command.findOption(ClusterConfig.OPTION);
    String file = variables.getOrDefault(Settings.FILE_VARIABLE, PACKAGED);
    if (option == null
        || option.type() != ClusterConfig.class
        || !Files.isReadable(Path.of(file))
        || connectionIsChosen(command, variables)) {
      return;
    }
    try {
      ClusterConfig config = new ClusterConfig.Loader().convert(file);
      if (config
          .value(ClusterOptions.PASSWORD_FILE)
          .map(Path::of)
          .filter(Files::isReadable)
          .isPresent()) {
        option.setValue(config);
      }
    } catch (TypeConversionException invalid) {
      // The sidecar reports its own file. A cluster without authentication can still be checked.
    }
  }

  private static boolean connectionIsChosen(CommandSpec command, Map<String, String> variables) {
    EtcdctlVariables etcdctl = new EtcdctlVariables(variables);
    return ClusterOptions.CONNECTION.stream().anyMatch(each -> etcdctl.value(each) != null)
        || command.commandLine().getParseResult().matchedOptions().stream()
            .anyMatch(SidecarLogin::choosesConnection);
  }

  private static boolean choosesConnection(OptionSpec option) {
    String name = option.longestName();
    return name.equals(ClusterOptions.ENDPOINTS.option())
        || name.equals("--sidecar")
        || (AccessOptions.contains(option) && !name.equals(ClusterOptions.TIMEOUT.option()));
  }
}
