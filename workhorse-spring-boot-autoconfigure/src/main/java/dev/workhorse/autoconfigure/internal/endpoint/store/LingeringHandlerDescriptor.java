package dev.workhorse.autoconfigure.internal.endpoint.store;

import java.time.Instant;
import java.util.UUID;

import dev.workhorse.internal.view.LingeringHandler;

/**
 * The JSON form of a {@link LingeringHandler}: a handler that is still running although
 * its attempt has ended.
 *
 * @param jobId the job
 * @param queue the queue
 * @param type the job type
 * @param node the name of the node
 * @param cause why the attempt ended
 * @param since when the attempt ended
 */
record LingeringHandlerDescriptor(UUID jobId, String queue, String type, String node, String cause, Instant since) {

	static LingeringHandlerDescriptor of(LingeringHandler handler) {
		return new LingeringHandlerDescriptor(handler.jobId(), handler.queue(), handler.type(), handler.node(),
				handler.cause(), handler.since());
	}

}
