package io.etcdprobe.fsync.host.wait;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitReason;
import org.junit.jupiter.api.Test;

class WaitSamplerTest {

  private static final long SECOND = 1_000_000_000L;

  @Test
  void keepsTheStartOfALongWaitUntilAllOfItIsOld() {
    try (WaitSampler sampler = new WaitSampler()) {
      for (int second = 0; second < 55; second++) {
        WaitReason reason = second < 2 ? WaitReason.CPU_WAIT : WaitReason.STOPPED;
        sampler.add(new Wait(second * SECOND, (second + 1) * SECOND, reason, null));
      }

      sampler.forgetBefore(25 * SECOND);
      assertThat(sampler.recent())
          .hasSize(31)
          .startsWith(new Wait(2 * SECOND, 25 * SECOND, WaitReason.STOPPED, null));

      sampler.forgetBefore(56 * SECOND);
      assertThat(sampler.recent()).isEmpty();
    }
  }
}
