package dev.workhorse.released;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.api.KeyOrigin;
import dev.workhorse.internal.operations.reports.StarterWiring;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.core.ParameterizedTypeReference;

/**
 * The handlers that only dumps of schema version 2 and later need. This class is also
 * compiled against those releases.
 */
final class Version2Handlers {

	private Version2Handlers() {
	}

	/**
	 * Add the handlers, and the origin of one key.
	 * @param version the value of each step, so that a result shows who took the step
	 * @param longWork the work during which the release is killed
	 */
	static WorkhorseBuilder addTo(WorkhorseBuilder builder, String version, Runnable longWork) {
		builder.handler(HandlerDefinition.of("approving", Object.class, (payload, job) -> {
			// jsonb would put the shorter name first
			Map<String, String> inOrder = new TreeMap<>(Map.of("author", version, "by", "signal"));
			Map<?, ?> step = job.checkpoint("first", Map.class, () -> inOrder);
			return step + " " + job.awaitSignal("decision", String.class, Duration.ofDays(1));
		}));
		builder.handler(HandlerDefinition.ofBatch("batch", Integer.class, 2, (items) -> {
			longWork.run();
			items.forEach((item) -> item.succeed(version + " " + item.payload()));
		}));
		builder.handler(HandlerDefinition.of("logging", Object.class, (payload, job) -> {
			job.log("Calling the bank");
			RuntimeException failure = new PermanentFailureException("The account is closed");
			failure.setStackTrace(new StackTraceElement[0]);
			throw failure;
		}));
		builder.handler(HandlerDefinition.of("shapes", new ParameterizedTypeReference<List<Shape>>() {
		}, (shapes, job) -> shapes.toString()));
		StarterWiring.of(builder).keyOrigins((key) -> (key.value().equals("addressed")) ? new Path("/orders/7") : null);
		return builder;
	}

	private record Path(String resource) implements KeyOrigin {

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
	interface Shape {

	}

	record Circle(int radius) implements Shape {

	}

}
