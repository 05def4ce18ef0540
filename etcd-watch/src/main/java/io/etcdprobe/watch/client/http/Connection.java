package io.etcdprobe.watch.client.http;

import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.PeerHandshake;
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
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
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
 * Represents an HTTP/1.1 connection to a member. The connection carries one request at a time, and
 * its methods block. A blocked call is aborted if another thread closes the connection or the
 * calling thread is interrupted.
 */
final class Connection implements AutoCloseable {

  /** Limits headers and trailers. A response from etcd has about ten lines of up to 60 bytes. */
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxHeaderCount(200).setMaxLineLength(8 << 10).build();

  private static final int BUFFER_BYTES = 4 << 10;

  /** The maximum number of interim (1xx) responses before the final response. */
  private static final int MAX_INTERIM_RESPONSES = 5;

  /**
   * The first byte that an HTTP/2 server sends. The server begins with a SETTINGS frame, and this
   * is the high byte of the frame's three-byte length.
   */
  private static final int HTTP_2_FRAME = 0;

  /** Signals that the server supports only HTTP/2, as a gRPC-only port does. */
  static final class Http2OnlyException extends ProtocolException {

    private static final long serialVersionUID = 1L;

    Http2OnlyException() {
      super("the server supports only HTTP/2");
    }
  }

  /** The stages that a connection goes through after the TCP connection is established. */
  enum Stage {
    HANDSHAKE,
    ASKED,
    ANSWERED
  }

  private final SocketChannel channel;
  private final @Nullable SSLContext identity;
  private volatile Stage stage = Stage.HANDSHAKE;
  private boolean everResponded;
  private boolean offersHttp2;
  private volatile List<X509Certificate> presented = List.of();

  private final SessionInputBufferImpl buffer =
      new SessionInputBufferImpl(BUFFER_BYTES, LIMITS.getMaxLineLength());
  private final DefaultHttpResponseParser parser = new DefaultHttpResponseParser(LIMITS);

  // These streams are set by the handshake.
  private InputStream in = InputStream.nullInputStream();
  private OutputStream out = OutputStream.nullOutputStream();

  private @Nullable HttpResponse response;

  /**
   * Opens a socket without connecting yet.
   *
   * @param identity the TLS context, or null for plain HTTP
   */
  Connection(@Nullable SSLContext identity) throws IOException {
    this.channel = SocketChannel.open();
    this.identity = identity;
  }

  /**
   * Connects to an address. The timeout starts when the SYN packet is sent. When the timeout
   * expires, the socket is checked once more. This prevents a pause of this process from making the
   * host look unreachable.
   *
   * @throws SocketTimeoutException if the host does not respond within the timeout
   */
  void connect(InetSocketAddress address, long nanos) throws IOException {
    channel.socket().connect(address, Math.clamp(nanos / 1_000_000, 1, Integer.MAX_VALUE));
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
  }

  /** Offers HTTP/2 through ALPN. Call this before the handshake. */
  void offerHttp2() {
    offersHttp2 = true;
  }

  /**
   * Returns whether the server sends an HTTP/2 frame without waiting for a request. A gRPC-only
   * port does this.
   */
  boolean sendsHttp2Preface() throws IOException {
    return in.read() == HTTP_2_FRAME;
  }

  /**
   * Performs the TLS handshake if the connection uses TLS, and opens the streams.
   *
   * @param host the name that the member's certificate must contain
   */
  void handshake(String host, int port) throws IOException {
    Socket socket = channel.socket();
    if (identity != null) {
      SSLSocket secured =
          (SSLSocket) identity.getSocketFactory().createSocket(socket, host, port, true);
      SSLParameters parameters = secured.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      // Only the C2 compiler uses the CPU's AES instructions, and the launcher disables it.
      // ChaCha20
      // then takes a third of the CPU time. The member still chooses among the suites it allows.
      parameters.setCipherSuites(
          Stream.of(parameters.getCipherSuites())
              .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
              .toArray(String[]::new));
      if (offersHttp2) {
        parameters.setApplicationProtocols(new String[] {"h2"});
      }
      secured.setSSLParameters(parameters);
      secured.startHandshake();
      presented =
          Stream.of(secured.getSession().getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toList();
      socket = secured;
    }
    in = socket.getInputStream();
    out = socket.getOutputStream();
  }

  /** Like {@link #handshake}, but for a peer port with TLS. */
  void handshakeWithPeer(Credentials credentials, ClientUrl url, Duration timeout)
      throws IOException {
    Socket secured = new PeerHandshake(credentials, channel.socket(), timeout).handshake(url, true);
    in = secured.getInputStream();
    out = secured.getOutputStream();
  }

  /**
   * Sends a request and reads the status and headers of the response.
   *
   * @throws ProtocolException if the response is not HTTP/1
   */
  HttpResponse send(String request) throws IOException {
    response = null;
    stage = Stage.ASKED;
    out.write(request.getBytes(StandardCharsets.ISO_8859_1));
    out.flush();
    InputStream framed = new FramedInput(in);
    try {
      ClassicHttpResponse head = finalHead(framed);
      response =
          new HttpResponse(
              head.getCode(),
              header(head, HttpHeaders.LOCATION),
              header(head, HttpHeaders.DATE),
              DefaultConnectionReuseStrategy.INSTANCE.keepAlive(null, head, null),
              "gzip".equalsIgnoreCase(header(head, HttpHeaders.CONTENT_ENCODING)),
              body(head, framed));
      return response;
    } catch (HttpException | IllegalArgumentException invalid) {
      // HttpCore throws IllegalArgumentException for status code 0 or a negative HTTP version.
      ProtocolException failure = new ProtocolException("an invalid response");
      failure.initCause(invalid);
      throw failure;
    }
  }

  private ClassicHttpResponse finalHead(InputStream framed) throws IOException, HttpException {
    for (int i = 0; i <= MAX_INTERIM_RESPONSES; i++) {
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
   * Wraps the socket's input to detect the first byte of a response. It also throws if the
   * connection closes before the response is complete. Without this check, HttpCore would accept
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
        everResponded = true;
        if (bytes[offset] == HTTP_2_FRAME) {
          throw new Http2OnlyException();
        }
      }
      return count;
    }
  }

  Socket socket() {
    return channel.socket();
  }

  Stage stage() {
    return stage;
  }

  /**
   * Returns whether the server completed the TLS handshake but then sent nothing. This suggests
   * that the server rejected the client certificate.
   */
  boolean refusesIdentity() {
    return identity != null && stage == Stage.ASKED && !everResponded;
  }

  boolean isOf(@Nullable SSLContext current) {
    return Objects.equals(identity, current);
  }

  /**
   * Returns whether the connection can carry another request, which requires that the last response
   * was read completely.
   */
  boolean reusable() {
    HttpResponse last = response;
    return last != null
        && last.keptAlive()
        && last.body().ended()
        && !buffer.hasBufferedData()
        && channel.isOpen();
  }

  /** Returns whether the server closed the idle connection or sent unexpected data. */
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

  /** Returns the server's certificates, or an empty list before a TLS handshake. */
  List<X509Certificate> presented() {
    return presented;
  }
}
