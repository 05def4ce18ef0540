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
    Step iptables =
        canStop(text + " (to undo, run the rule with -D in place of -I)", member)
            .script("&& " + rule("-I", endpoint, "CLIENT_PORT"));
    Step nft =
        canStop(text + " (to undo, run " + NFT_UNDO + ")", member)
            .words("&& sudo nft add table inet etcd")
            .words(
                "&& sudo nft add chain inet etcd clients '{ type filter hook input priority -1; }'")
            .words("&& sudo nft add rule inet etcd clients tcp dport CLIENT_PORT")
            .words("reject with tcp reset");
    return thenReset(iptables, port).orElse(thenReset(nft, port).optional());
  }

  private static Step canStop(String text, String member) {
    return Step.run(text, "sudo etcd-probe can-stop").reported(member).on(member);
  }

  private static Step thenReset(Step reject, Argument port) {
    return reject
        .words("&& sudo ss -K sport = :CLIENT_PORT")
        .fill("CLIENT_PORT", port)
        .as(Step.Action.FAIL_OVER);
  }

  /** Returns the steps that undo {@link #block}. */
  public static List<Step> unblock(String endpoint) {
    return List.of(
        Step.of("If you added it to move clients away, remove it")
            .script(rule("-D", endpoint, port(endpoint))),
        Step.of("If you used nft").words("sudo " + NFT_UNDO));
  }

  private static String rule(String action, String endpoint, String port) {
    return "sudo %s %s INPUT -p tcp --dport %s -j REJECT --reject-with tcp-reset"
        .formatted(endpoint.contains("[") ? "ip6tables" : "iptables", action, port);
  }

  private static String port(String endpoint) {
    Matcher matcher = PORT.matcher(endpoint);
    return matcher.find() ? matcher.group(1) : DEFAULT_PORT;
  }

  /** Returns the step with nft in place of iptables, if the node has only that. */
  static Step forPrograms(Step step, Predicate<String> has) {
    Step nft = step.fallback();
    return nft != null && !nft.command().isEmpty() && !has.test("iptables") && has.test("nft")
        ? nft.on(step.node())
        : step;
  }
}
