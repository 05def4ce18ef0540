package io.etcdprobe.watch.client.grpc;

import io.etcdprobe.core.member.ReadResult;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Keeps a request open after its caller has got a timeout, to learn whether it still succeeds.
 *
 * @param limit the time from the start of the request until it is canceled
 * @param receiver gets the result if the request succeeds after its timeout. It runs on gRPC's
 *     event loop, so it must not block
 */
public record LateResponse<T>(Duration limit, Consumer<ReadResult<T>> receiver) {}
