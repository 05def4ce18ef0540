package io.etcdprobe.watch.client.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;

/**
 * Notices when a member announces its shutdown on one connection. After SIGTERM, etcd sends each
 * client an HTTP/2 GOAWAY frame without an error (embed/etcd.go, stopServers). A process that
 * crashes or is killed sends none. gRPC handles the frame without telling its caller.
 */
final class ShutdownNotice extends ChannelInboundHandlerAdapter {

  private final Runnable noticed;

  ShutdownNotice(Runnable noticed) {
    this.noticed = noticed;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    // gRPC adds this handler only after the TLS handshake.
    Http2ConnectionHandler http2 = context.pipeline().get(Http2ConnectionHandler.class);
    if (http2 != null) {
      listen(http2.connection());
    }
    context.fireChannelRead(message);
    if (http2 != null && !context.isRemoved()) {
      context.pipeline().remove(this);
    }
  }

  private void listen(Http2Connection connection) {
    connection.addListener(
        new Http2ConnectionAdapter() {
          @Override
          public void onGoAwayReceived(int lastStreamId, long errorCode, ByteBuf debugData) {
            // A member also responds to our own GOAWAY with one.
            if (errorCode == Http2Error.NO_ERROR.code() && !connection.goAwaySent()) {
              noticed.run();
            }
          }
        });
  }
}
