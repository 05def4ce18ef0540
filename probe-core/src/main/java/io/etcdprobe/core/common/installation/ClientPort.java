package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Argument.Untrusted;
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
    // A member could otherwise have any port of its node closed.
    String number = port(endpoint);
    Argument port =
        number.equals(DEFAULT_PORT)
            ? new Trusted(DEFAULT_PORT)
            : new Untrusted(number, "only the member says that its client port is " + number);
    return Step.run(text + UNDO, "sudo etcd-probe can-stop")
        .reported(member)
        .script("&& " + rule("-I", endpoint))
        .words("&& sudo ss -K sport = :CLIENT_PORT")
        .fill("CLIENT_PORT", port)
        .as(Step.Action.FAIL_OVER)
        .optional()
        .on(member);
  }

  /** Returns the steps that undo {@link #block}. */
  public static List<Step> unblock(String endpoint) {
    return List.of(
        Step.of("If you added it to move clients away, remove it")
            .script(rule("-D", endpoint).replace("CLIENT_PORT", port(endpoint))),
        Step.of("If you used nft").words("sudo " + NFT_UNDO));
  }

  private static String rule(String action, String endpoint) {
    return "sudo %s %s INPUT -p tcp --dport CLIENT_PORT -j REJECT --reject-with tcp-reset"
        .formatted(endpoint.contains("[") ? "ip6tables" : "iptables", action);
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
        .script(
            "&& sudo nft add rule inet etcd clients tcp dport " + port + " reject with tcp reset")
        .script("&& sudo ss -K sport = :" + port);
  }
}
