package io.etcdprobe.watch.client.parse;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.watch.client.start.StoredMembers;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Parses the member list that etcd serves to its peers. */
public final class MemberParser {

  private static final int MAX_BYTES = 64 << 10;

  private MemberParser() {}

  /** Parses the response to {@code /members}. */
  public static List<MemberInfo> members(InputStream body) throws IOException, SourceException {
    byte[] json = body.readNBytes(MAX_BYTES);
    try {
      JsonNode list = Json.mapper().readTree(json);
      if (list.isArray()) {
        return list.valueStream().map(StoredMembers::member).toList();
      }
    } catch (IOException malformed) {
      throw new SourceException(ReadError.Kind.GARBAGE, "the response is not JSON", malformed);
    }
    throw new SourceException(ReadError.Kind.GARBAGE, "the response is not a member list");
  }
}
