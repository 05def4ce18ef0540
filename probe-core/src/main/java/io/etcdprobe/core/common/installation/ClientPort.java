package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Step;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the command that makes a member's clients fail over. It rejects new connections to the
 * client port, and resets the open ones.
 */
public final class ClientPort {

  private static final Pattern PORT = Pattern.compile(":(\\d+)/?$");
  private static final String DEFAULT_PORT = "2379";
  private static final String UNDO = " (to undo, run the rule with -D in place of -I)";

  private static final String NFT_UNDO = "nft delete table inet etcd";

  private ClientPort() {}

  /** Returns a step that blocks the port, but only if {@code can-stop} says yes. */
  public static Step block(String text, String member, String endpoint) {
    String port = port(endpoint);
    return Step.run(text + UNDO, "sudo etcd-probe can-stop")
        .value(member)
        .words("&& " + rule("-I", endpoint))
        .words("&& sudo ss -K sport = :" + port)
        .as(Step.Action.FAIL_OVER)
        .on(member);
  }

  /** Returns the steps that undo {@link #block}. */
  public static List<Step> unblock(String endpoint) {
    return List.of(
        Step.run("If you added it to move clients away, remove it", rule("-D", endpoint)),
        Step.of("If you used nft").words("sudo " + NFT_UNDO));
  }

  private static String rule(String action, String endpoint) {
    return "sudo %s %s INPUT -p tcp --dport %s -j REJECT --reject-with tcp-reset"
        .formatted(endpoint.contains("[") ? "ip6tables" : "iptables", action, port(endpoint));
  }

  private static String port(String endpoint) {
    Matcher matcher = PORT.matcher(endpoint);
    return matcher.find() ? matcher.group(1) : DEFAULT_PORT;
  }

  /** Returns the step with nft in place of iptables, if the node has only that. */
  static Step forPrograms(Step step, Predicate<String> has) {
    List<String> words = step.command();
    int rule = words.indexOf("--dport");
    if (rule < 0 || has.test("iptables") || !has.test("nft")) {
      return step;
    }
    String port = words.get(rule + 1);
    return step.withText(step.text().replace(UNDO, " (to undo, run " + NFT_UNDO + ")"))
        .withCommand(words.subList(0, words.indexOf("&&")))
        .words("&& sudo nft add table inet etcd")
        .words("&& sudo nft add chain inet etcd clients '{ type filter hook input priority -1; }'")
        .words(
            "&& sudo nft add rule inet etcd clients tcp dport " + port + " reject with tcp reset")
        .words("&& sudo ss -K sport = :" + port);
  }
}
