package io.etcdprobe.watch.client.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One unary call. It begins and ends on the thread that serves the connections, and wakes the
 * calling thread once. (gRPC's own blocking call hands over the answer's head, message and end one
 * by one. Most of the cost of a small call is wake-ups: see decision 0011.)
 *
 * <p>Its times are taken on that thread too, so they do not include the hand-over between threads.
 */
final class UnaryCall<A> {

  private final CountDownLatch ended = new CountDownLatch(1);

  // Written before the latch opens.
  private long startNanos;
  private long endNanos;
  private @Nullable A answer;
  private @Nullable Throwable failure;

  private UnaryCall() {}

  /**
   * Sends the request and waits for the answer.
   *
   * @param loop runs tasks on the connections' thread, one after the other
   * @param options must have a deadline: nothing else ends the waiting
   * @throws StatusRuntimeException if there is no answer; {@code CANCELLED}, with the thread's
   *     interrupt status set, if it was interrupted
   */
  static <Q, A> UnaryCall<A> call(
      Executor loop,
      Channel channel,
      MethodDescriptor<Q, A> method,
      CallOptions options,
      Q message) {
    UnaryCall<A> unary = new UnaryCall<>();
    ClientCall<Q, A> call = channel.newCall(method, options.withExecutor(Runnable::run));
    try {
      loop.execute(() -> unary.start(call, message));
    } catch (RejectedExecutionException closed) {
      throw Status.UNAVAILABLE.withDescription("closed").withCause(closed).asRuntimeException();
    }
    try {
      unary.ended.await();
    } catch (InterruptedException interrupted) {
      call.cancel("interrupted", interrupted);
      Thread.currentThread().interrupt();
      throw Status.CANCELLED
          .withDescription("interrupted")
          .withCause(interrupted)
          .asRuntimeException();
    }
    if (unary.failure != null) {
      throw Status.fromThrowable(unary.failure)
          .asRuntimeException(Status.trailersFromThrowable(unary.failure));
    }
    return unary;
  }

  private <Q> void start(ClientCall<Q, A> call, Q message) {
    startNanos = System.nanoTime();
    try {
      ClientCalls.asyncUnaryCall(call, message, new Ending());
    } catch (RuntimeException | Error unbegun) {
      end(unbegun);
    }
  }

  private void end(@Nullable Throwable fault) {
    endNanos = System.nanoTime();
    failure = fault;
    ended.countDown();
  }

  /** Receives what gRPC reports about the call. */
  private final class Ending implements StreamObserver<A> {

    @Override
    public void onNext(A message) {
      answer = message;
    }

    @Override
    public void onError(Throwable fault) {
      end(fault);
    }

    @Override
    public void onCompleted() {
      end(
          answer == null
              ? Status.INTERNAL.withDescription("closed without a response").asRuntimeException()
              : null);
    }
  }

  A answer() {
    A given = answer;
    if (given == null) {
      throw new IllegalStateException("no response");
    }
    return given;
  }

  /** When the call began, a nanoTime tick. */
  long startNanos() {
    return startNanos;
  }

  /** When the member's answer was complete, a nanoTime tick. */
  long endNanos() {
    return endNanos;
  }
}
