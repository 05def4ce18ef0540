package io.etcdprobe.watch.client.parse;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * Parses members in the JSON that etcd stores in its database and serves to its peers
 * (api/membership/member.go).
 */
public final class MemberParser {

  private static final int MAX_BYTES = 64 << 10;

  private MemberParser() {}

  /** Parses the response to {@code /members}. */
  public static List<MemberInfo> members(InputStream body) throws IOException, SourceException {
    byte[] json = body.readNBytes(MAX_BYTES);
    try {
      JsonNode list = Json.mapper().readTree(json);
      if (list.isArray()) {
        return list.valueStream().map(MemberParser::member).toList();
      }
    } catch (IOException malformed) {
      throw new SourceException(ReadError.Kind.GARBAGE, "the response is not JSON", malformed);
    }
    throw new SourceException(ReadError.Kind.GARBAGE, "the response is not a member list");
  }

  /** Parses one member. */
  public static MemberInfo member(JsonNode json) {
    return new MemberInfo(
        json.path("id").bigIntegerValue().toString(16),
        OneLine.of(json.path("name").asText()),
        urls(json.path("clientURLs")),
        urls(json.path("peerURLs")),
        json.path("isLearner").asBoolean());
  }

  private static List<String> urls(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).map(OneLine::of).toList();
  }
}
