package io.etcdprobe.watch.client.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.MemberInfo;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredMembersTest {

  @Test
  void prefersTheClientUrlAtThePeerHostAndOtherwiseTheFirst() {
    List<String> peers = List.of("http://10.0.0.1:2380");
    List<MemberInfo> members =
        List.of(
            new MemberInfo(
                "a", "a", List.of("http://a:2379", "http://10.0.0.1:2379"), peers, false),
            new MemberInfo("b", "b", List.of("http://b:2379", "http://c:2379"), peers, false));

    assertThat(StoredMembers.clientUrls(members))
        .containsExactly(URI.create("http://10.0.0.1:2379"), URI.create("http://b:2379"));
  }
}
