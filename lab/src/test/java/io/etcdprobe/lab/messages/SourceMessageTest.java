package io.etcdprobe.lab.messages;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SourceMessageTest {
  @Test
  void listsOnlyTheWarningsThatTheCatalogLacks() {
    String source =
        """
        lg.Warn("slow fdatasync", zap.Error(err))
        s.Logger().Warn(
          "slow fdatasync of a shard")
        plog.Errorf("shard %q is " +
          "90%% full (%v)", name, err)
        // lg.Warn("a comment")
        lg.Info("routine", err.Error())
        lg.Fatal(text)
        return fmt.Errorf("not logged")
        """;

    assertThat(MessagesCommand.missing(SourceMessage.in("a.go", source)))
        .containsExactly(
            new SourceMessage("warn", "slow fdatasync of a shard", "a.go:2"),
            new SourceMessage("error", "shard * is 90% full (*)", "a.go:4"));
  }
}
