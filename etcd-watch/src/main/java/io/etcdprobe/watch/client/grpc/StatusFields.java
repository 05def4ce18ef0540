package io.etcdprobe.watch.client.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.StatusResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the status fields that were added in etcd 3.6 and later (StatusResponse in etcd's
 * rpc.proto). jetcd's stubs lack these fields, but protobuf keeps them as unknown fields.
 */
final class StatusFields {

  private static final int STORAGE_VERSION = 11;
  private static final int DB_SIZE_QUOTA = 12;
  private static final int DOWNGRADE_INFO = 13;
  private static final int ENABLED = 1;
  private static final int TARGET_VERSION = 2;

  private final UnknownFieldSet fields;

  StatusFields(StatusResponse response) {
    this.fields = response.getUnknownFields();
  }

  /** Returns the storage version of the member's data, or an empty string if it is unknown. */
  String storageVersion() {
    return text(fields, STORAGE_VERSION);
  }

  /**
   * Returns the quota in bytes, or null if it is unknown or disabled. etcd reports a disabled quota
   * as a negative number.
   */
  @Nullable Long quotaBytes() {
    List<Long> quota = fields.getField(DB_SIZE_QUOTA).getVarintList();
    long bytes = quota.isEmpty() ? 0 : quota.getLast();
    return bytes <= 0 || bytes == Long.MAX_VALUE ? null : bytes;
  }

  /**
   * Returns the target version of a downgrade, or an empty string if no downgrade is in progress.
   */
  String downgradeTo() {
    List<ByteString> infos = fields.getField(DOWNGRADE_INFO).getLengthDelimitedList();
    if (infos.isEmpty()) {
      return "";
    }
    try {
      UnknownFieldSet info = UnknownFieldSet.parseFrom(infos.getLast());
      List<Long> enabled = info.getField(ENABLED).getVarintList();
      return !enabled.isEmpty() && enabled.getLast() != 0 ? text(info, TARGET_VERSION) : "";
    } catch (InvalidProtocolBufferException otherKind) {
      return "";
    }
  }

  private static String text(UnknownFieldSet fields, int number) {
    List<ByteString> texts = fields.getField(number).getLengthDelimitedList();
    return texts.isEmpty() ? "" : texts.getLast().toStringUtf8();
  }
}
