package io.etcdprobe.watch.client.http;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.IdentityInputStream;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.apache.hc.core5.http.message.MessageSupport;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/1.1 connection to a member, for one request at a time. Its calls block. They end if
 * another thread closes the connection or the calling thread is interrupted.
 */
final class Connection implements AutoCloseable {

  /** Limits headers and trailers. A response from etcd has about ten lines of up to 60 bytes. */
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxHeaderCount(200).setMaxLineLength(8 << 10).build();

  private static final int BUFFER_BYTES = 4 << 10;

  /** Answers that may come before the real one, each with a status of 1xx. */
  private static final int MAX_INTERIM_ANSWERS = 5;

  /**
   * The first byte of HTTP/2's first frame, SETTINGS. It belongs to the frame's length, which takes
   * three bytes.
   */
  private static final int HTTP_2_FRAME = 0;

  /** The server sends HTTP/2 unasked, like a port that serves gRPC alone. */
  static final class Http2AloneException extends ProtocolException {

    private static final long serialVersionUID = 1L;

    Http2AloneException() {
      super("HTTP/2 alone");
    }
  }

  /** The stages of a connection after it is made. */
  enum Stage {
    HANDSHAKE,
    ASKED,
    ANSWERED
  }

  private final SocketChannel channel;
  private final @Nullable SSLContext identity;
  private volatile Stage stage = Stage.HANDSHAKE;
  private boolean proven;
  private boolean offersHttp2;

  private final SessionInputBufferImpl buffer =
      new SessionInputBufferImpl(BUFFER_BYTES, LIMITS.getMaxLineLength());
  private final DefaultHttpResponseParser parser = new DefaultHttpResponseParser(LIMITS);

  // Set by shakeHands.
  private InputStream in = InputStream.nullInputStream();
  private OutputStream out = OutputStream.nullOutputStream();

  private @Nullable HttpResponse answer;

  /**
   * Does not connect yet.
   *
   * @param identity for TLS, or null for none
   */
  Connection(@Nullable SSLContext identity) throws IOException {
    this.channel = SocketChannel.open();
    this.identity = identity;
  }

  /**
   * Connects. The time runs from the SYN, and the kernel is asked once more at its end. So a pause
   * of this process cannot make a host look silent.
   *
   * @throws SocketTimeoutException if the host has not answered within the nanoseconds
   */
  void connect(InetSocketAddress address, long nanos) throws IOException {
    channel.socket().connect(address, Math.clamp(nanos / 1_000_000, 1, Integer.MAX_VALUE));
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
  }

  /** Offers HTTP/2 in the handshake (ALPN). Call it before. */
  void offerHttp2() {
    offersHttp2 = true;
  }

  /** Whether the server sends HTTP/2 unasked, like a port that serves gRPC alone. */
  boolean greetsInHttp2() throws IOException {
    return in.read() == HTTP_2_FRAME;
  }

  /**
   * Does the TLS handshake if there is an identity.
   *
   * @param host the name that the member's certificate must hold
   */
  void shakeHands(String host, int port) throws IOException {
    Socket socket = channel.socket();
    if (identity != null) {
      SSLSocket secured =
          (SSLSocket) identity.getSocketFactory().createSocket(socket, host, port, true);
      SSLParameters parameters = secured.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      if (offersHttp2) {
        parameters.setApplicationProtocols(new String[] {"h2"});
      }
      secured.setSSLParameters(parameters);
      secured.startHandshake();
      socket = secured;
    }
    in = socket.getInputStream();
    out = socket.getOutputStream();
  }

  /**
   * Sends a request and reads the status and headers of the response.
   *
   * @throws ProtocolException if the response is not HTTP/1
   */
  HttpResponse send(String request) throws IOException {
    answer = null;
    stage = Stage.ASKED;
    out.write(request.getBytes(StandardCharsets.ISO_8859_1));
    out.flush();
    InputStream framed = new FramedInput(in);
    try {
      ClassicHttpResponse head = finalHead(framed);
      answer =
          new HttpResponse(
              head.getCode(),
              header(head, HttpHeaders.LOCATION),
              header(head, HttpHeaders.DATE),
              DefaultConnectionReuseStrategy.INSTANCE.keepAlive(null, head, null),
              body(head, framed));
      return answer;
    } catch (HttpException | IllegalArgumentException invalid) {
      // HttpCore reports a status of 0 or a negative version as an illegal argument.
      ProtocolException failure = new ProtocolException("an invalid response");
      failure.initCause(invalid);
      throw failure;
    }
  }

  private ClassicHttpResponse finalHead(InputStream framed) throws IOException, HttpException {
    for (int i = 0; i <= MAX_INTERIM_ANSWERS; i++) {
      ClassicHttpResponse head = parser.parse(buffer, framed);
      if (head.getVersion().getMajor() != 1 || head.getCode() < 100 || head.getCode() > 599) {
        throw new ProtocolException("an invalid status line");
      }
      if (head.getCode() >= 200) {
        return head;
      }
    }
    throw new ProtocolException("too many interim responses");
  }

  private ResponseBody body(ClassicHttpResponse head, InputStream framed) throws HttpException {
    long length =
        MessageSupport.canResponseHaveBody(head)
            ? DefaultContentLengthStrategy.INSTANCE.determineLength(head)
            : 0;
    if (length == ContentLengthStrategy.CHUNKED) {
      return new ResponseBody(new ChunkedInputStream(buffer, framed, LIMITS));
    }
    return new ResponseBody(
        length == ContentLengthStrategy.UNDEFINED
            ? new IdentityInputStream(buffer, in)
            : new ContentLengthInputStream(buffer, framed, length));
  }

  private static @Nullable String header(ClassicHttpResponse head, String name) {
    Header header = head.getLastHeader(name);
    return header == null ? null : header.getValue();
  }

  /**
   * Notes the first byte of a response, and fails if the connection ends. HttpCore would accept
   * truncated headers as complete.
   */
  private final class FramedInput extends FilterInputStream {

    FramedInput(InputStream socket) {
      super(socket);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = super.read(bytes, offset, length);
      if (count < 0) {
        throw new EOFException(
            stage == Stage.ASKED ? "received no bytes" : "closed in the middle of the response");
      }
      if (stage == Stage.ASKED) {
        stage = Stage.ANSWERED;
        proven = true;
        if (bytes[offset] == HTTP_2_FRAME) {
          throw new Http2AloneException();
        }
      }
      return count;
    }
  }

  Stage stage() {
    return stage;
  }

  /** Whether the other side finished the handshake and then closed without a byte. */
  boolean refusesIdentity() {
    return identity != null && stage == Stage.ASKED && !proven;
  }

  boolean isOf(@Nullable SSLContext current) {
    return Objects.equals(identity, current);
  }

  /** Whether the connection can take another request: the last answer was read to its end. */
  boolean reusable() {
    HttpResponse last = answer;
    return last != null
        && last.keptAlive()
        && last.body().ended()
        && !buffer.hasBufferedData()
        && channel.isOpen();
  }

  /** Whether the other side closed the idle connection or sent something unasked. */
  boolean stale() {
    try {
      channel.configureBlocking(false);
      try {
        return channel.read(ByteBuffer.allocate(1)) != 0;
      } finally {
        channel.configureBlocking(true);
      }
    } catch (IOException closed) {
      return true;
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException closedAnyway) {
      return;
    }
  }
}
