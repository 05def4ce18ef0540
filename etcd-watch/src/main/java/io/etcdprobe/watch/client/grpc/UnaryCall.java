package io.etcdprobe.watch.client.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one unary gRPC call on the event loop thread and wakes the calling thread only once. Thread
 * wake-ups are most of the cost of a small call (see decision 0011). gRPC's own blocking call wakes
 * the thread separately for the response headers, the message and the end of the call.
 *
 * <p>The start and end times are also taken on the event loop thread. The measured latency
 * therefore excludes the time to switch between threads.
 */
final class UnaryCall<A> {

  private final CompletableFuture<UnaryCall<A>> ended = new CompletableFuture<>();

  // Written before "ended" is completed, so the waiting thread sees the values.
  private long startNanos;
  private long endNanos;
  private @Nullable A response;
  private @Nullable Throwable failure;

  private UnaryCall() {}

  /**
   * Lets a call go on after the caller has stopped waiting at the deadline of its options.
   *
   * @param deadline when the call is canceled
   * @param receiver gets the call if it succeeds between the two deadlines
   */
  record Overtime<A>(Deadline deadline, Consumer<UnaryCall<A>> receiver) {}

  /**
   * Sends the request and waits for the response.
   *
   * @param loop runs tasks sequentially on the event loop thread
   * @param options the call options, which must include a deadline because the wait has no other
   *     timeout
   * @throws StatusRuntimeException if the call fails. If the thread is interrupted, the code is
   *     {@code CANCELLED} and the interrupt status stays set.
   */
  static <Q, A> UnaryCall<A> call(
      Executor loop,
      Channel channel,
      MethodDescriptor<Q, A> method,
      CallOptions options,
      Q message) {
    return call(loop, channel, method, options, message, null);
  }

  /** Sends a request that may go on after its deadline. */
  static <Q, A> UnaryCall<A> call(
      Executor loop,
      Channel channel,
      MethodDescriptor<Q, A> method,
      CallOptions options,
      Q message,
      @Nullable Overtime<A> overtime) {
    UnaryCall<A> unary = new UnaryCall<>();
    Deadline deadline = Objects.requireNonNull(options.getDeadline());
    ClientCall<Q, A> call =
        channel.newCall(
            method,
            options
                .withDeadline(overtime == null ? deadline : overtime.deadline())
                .withExecutor(Runnable::run));
    try {
      loop.execute(() -> unary.start(call, message));
    } catch (RejectedExecutionException closed) {
      throw Status.UNAVAILABLE.withDescription("closed").withCause(closed).asRuntimeException();
    }
    try {
      if (overtime == null) {
        unary.ended.get();
      } else {
        unary.ended.get(deadline.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS);
      }
    } catch (TimeoutException late) {
      var _ =
          unary.ended.thenAccept(done -> {
            if (done.failure == null && overtime != null) {
              overtime.receiver().accept(done);
            }
          });
      throw Status.DEADLINE_EXCEEDED.asRuntimeException();
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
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
      ClientCalls.asyncUnaryCall(call, message, new ResponseObserver());
    } catch (RuntimeException | Error startFailure) {
      end(startFailure);
    }
  }

  private void end(@Nullable Throwable fault) {
    endNanos = System.nanoTime();
    failure = fault;
    ended.complete(this);
  }

  /** Receives the response or error from gRPC and completes the call. */
  private final class ResponseObserver implements StreamObserver<A> {

    @Override
    public void onNext(A message) {
      response = message;
    }

    @Override
    public void onError(Throwable fault) {
      end(fault);
    }

    @Override
    public void onCompleted() {
      end(
          response == null
              ? Status.INTERNAL.withDescription("closed without a response").asRuntimeException()
              : null);
    }
  }

  A response() {
    A given = response;
    if (given == null) {
      throw new IllegalStateException("no response");
    }
    return given;
  }

  /** Returns the time at which the call started, as a nanoTime value. */
  long startNanos() {
    return startNanos;
  }

  /** Returns the time at which the response was complete, as a nanoTime value. */
  long endNanos() {
    return endNanos;
  }
}
