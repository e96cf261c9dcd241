package dev.workhorse.internal.worker;

import dev.workhorse.internal.durable.DurableExecution;
import dev.workhorse.internal.worker.call.HandlerTransactions;
import dev.workhorse.observation.WorkhorseInterceptor;
import dev.workhorse.payload.PayloadCodec;

/**
 * The services around a call of a handler.
 *
 * @param transactions begins the transactions of transactional handlers
 * @param codec reads payloads
 * @param durable runs steps
 * @param interceptor wraps the call
 */
public record HandlerSupport(HandlerTransactions transactions, PayloadCodec codec, DurableExecution durable,
		WorkhorseInterceptor interceptor) {
}
