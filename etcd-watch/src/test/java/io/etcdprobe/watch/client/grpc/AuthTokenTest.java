package io.etcdprobe.watch.client.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class AuthTokenTest {

  private static final Instant NOW = Instant.ofEpochSecond(1000);

  @Test
  void replacesAJwtBeforeItExpires() {
    assertThat(AuthToken.renewalTime(jwt(1300), NOW)).isEqualTo(NOW.plusSeconds(225));
  }

  @Test
  void keepsATokenWithoutAPlausibleExpiry() {
    assertThat(AuthToken.renewalTime(jwt(900), NOW)).isEqualTo(Instant.MAX);
    assertThat(AuthToken.renewalTime("abcdefgh.17", NOW)).isEqualTo(Instant.MAX);
    assertThat(AuthToken.renewalTime("a.bcdef.g", NOW)).isEqualTo(Instant.MAX);
  }

  private static String jwt(long expiry) {
    byte[] claims = ("{\"exp\":" + expiry + ",\"revision\":7,\"username\":\"a\"}").getBytes(UTF_8);
    return "head." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims) + ".signature";
  }
}
