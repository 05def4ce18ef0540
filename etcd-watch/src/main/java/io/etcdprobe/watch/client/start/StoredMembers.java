package io.etcdprobe.watch.client.start;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.UnknownFieldSet;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.watch.client.access.ClientUrl;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the member list from the database of a member that is not running, so that the rest of its
 * cluster can be found. It takes no lock and reads only a few pages.
 *
 * <p>etcd keeps each member as JSON in the bucket {@code members}
 * (server/storage/schema/bucket.go). The page layout is that of bbolt (internal/common/page.go and
 * meta.go).
 */
public final class StoredMembers {

  private static final int MAGIC = 0xED0CDAED;
  private static final int HEADER_BYTES = 16;
  private static final int ELEMENT_BYTES = 16;
  private static final int META_BYTES = 80;
  private static final int BRANCH_FLAG = 1;

  /**
   * The maximum number of bytes to read, in case the database file is damaged. This class reads
   * only two small bbolt buckets, so an intact file needs far less.
   */
  private static final int MAX_READ_BYTES = 4 << 20;

  /** The IDs of the member that wrote a WAL and of its cluster, in lowercase hexadecimal. */
  public record Owner(String id, String clusterId) {}

  private final FileChannel file;
  private int pageBytes;
  private int readBytes;

  private StoredMembers(FileChannel file) {
    this.file = file;
  }

  /**
   * Returns one usable client URL of each member, or none if the database is missing, unreadable or
   * damaged.
   */
  public static List<URI> clientUrls(Path dataDirectory) {
    return clientUrls(members(dataDirectory));
  }

  /** Returns one usable client URL of each member, if possible at the host of its peer URL. */
  public static List<URI> clientUrls(List<MemberInfo> members) {
    return members.stream()
        .flatMap(member ->
            member.clientUrls().stream()
                .filter(url -> ClientUrl.unusable(url) == null)
                .min(Comparator.comparing(url -> !ClientUrl.of(url).atHostOf(member.peerUrls())))
                .stream())
        .map(URI::create)
        .distinct()
        .toList();
  }

  /**
   * Parses a member in the JSON that etcd stores and serves to its peers (membership/member.go).
   */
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

  /** Returns the members, or none if the database is missing, unreadable or damaged. */
  public static List<MemberInfo> members(Path dataDirectory) {
    Path database = dataDirectory.resolve("member/snap/db");
    if (!Files.isRegularFile(database, LinkOption.NOFOLLOW_LINKS)) {
      return List.of();
    }
    try (FileChannel file =
        FileChannel.open(database, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
      List<MemberInfo> members = new ArrayList<>();
      for (ByteBuffer value : new StoredMembers(file).values()) {
        members.add(member(Json.mapper().readTree(text(value))));
      }
      return members;
    } catch (IOException | IndexOutOfBoundsException | IllegalArgumentException damaged) {
      return List.of();
    }
  }

  /**
   * Returns the member that wrote a WAL, or null if it cannot be read. The database does not say
   * which member it belongs to.
   */
  public static @Nullable Owner owner(Path walDirectory) {
    try (DirectoryStream<Path> segments = Files.newDirectoryStream(walDirectory, "*.wal")) {
      for (Path segment : segments) {
        if (Files.isRegularFile(segment, LinkOption.NOFOLLOW_LINKS)) {
          try (FileChannel file =
              FileChannel.open(segment, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            return new StoredMembers(file).metadata();
          }
        }
      }
      return null;
    } catch (IOException | DirectoryIteratorException | NoSuchElementException damaged) {
      return null;
    }
  }

  /**
   * Reads the second record of a WAL segment, which is its metadata (wal/wal.go, cut). Each record
   * follows its length, and is padded to 8 bytes (wal/encoder.go).
   */
  private Owner metadata() throws IOException {
    long second = Long.BYTES + Math.ceilDiv(recordBytes(0), Long.BYTES) * Long.BYTES;
    UnknownFieldSet record =
        UnknownFieldSet.parseFrom(read(second + Long.BYTES, recordBytes(second)).array());
    // Field 3 of walpb.Record is its data, which is an etcdserverpb.Metadata.
    UnknownFieldSet metadata =
        UnknownFieldSet.parseFrom(record.getField(3).getLengthDelimitedList().getFirst());
    return new Owner(
        Long.toHexString(metadata.getField(1).getVarintList().getFirst()),
        Long.toHexString(metadata.getField(2).getVarintList().getFirst()));
  }

  private long recordBytes(long position) throws IOException {
    return Integer.toUnsignedLong(read(position, Long.BYTES).getInt());
  }

  private Collection<ByteBuffer> values() throws IOException {
    ByteBuffer first = read(0, META_BYTES);
    pageBytes = first.getInt(24);
    ByteBuffer second = read(pageBytes, META_BYTES);
    // bbolt writes the two meta pages alternately. The page with the higher transaction ID is
    // current.
    ByteBuffer meta = second.getLong(64) > first.getLong(64) ? second : first;
    if (meta.getInt(16) != MAGIC || pageBytes < META_BYTES) {
      throw new IOException("not a bbolt file");
    }
    ByteBuffer bucket = entries(page(meta.getLong(32))).get("members");
    if (bucket == null) {
      return List.of();
    }
    // A small bucket has no root page. Its single leaf is stored right after the bucket header.
    long root = bucket.getLong(0);
    return entries(
            root == 0 ? slice(bucket, HEADER_BYTES, bucket.limit() - HEADER_BYTES) : page(root))
        .values();
  }

  /** Returns all keys and values in the bbolt tree that starts at the given root page. */
  private Map<String, ByteBuffer> entries(ByteBuffer root) throws IOException {
    Map<String, ByteBuffer> entries = new TreeMap<>();
    Deque<ByteBuffer> pages = new ArrayDeque<>(List.of(root));
    while (!pages.isEmpty()) {
      ByteBuffer page = pages.pop();
      for (int i = 0; i < Short.toUnsignedInt(page.getShort(10)); i++) {
        int element = HEADER_BYTES + i * ELEMENT_BYTES;
        if ((page.getShort(8) & BRANCH_FLAG) != 0) {
          pages.push(page(page.getLong(element + 8)));
        } else {
          int key = element + page.getInt(element + 4);
          int keyBytes = page.getInt(element + 8);
          entries.put(
              text(slice(page, key, keyBytes)),
              slice(page, key + keyBytes, page.getInt(element + 12)));
        }
      }
    }
    return entries;
  }

  private ByteBuffer page(long id) throws IOException {
    long overflow = Integer.toUnsignedLong(read(id * pageBytes, HEADER_BYTES).getInt(12));
    return read(id * pageBytes, (overflow + 1) * pageBytes);
  }

  private ByteBuffer read(long position, long length) throws IOException {
    if (length < 0 || length > MAX_READ_BYTES - readBytes) {
      throw new IOException("too large for a member list");
    }
    readBytes += (int) length;
    ByteBuffer bytes = ByteBuffer.allocate((int) length).order(ByteOrder.LITTLE_ENDIAN);
    if (file.read(bytes, position) != length) {
      throw new IOException("truncated");
    }
    return bytes.flip();
  }

  private static ByteBuffer slice(ByteBuffer bytes, int from, int length) {
    return bytes.slice(from, length).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static String text(ByteBuffer bytes) {
    return StandardCharsets.UTF_8.decode(bytes).toString();
  }
}
