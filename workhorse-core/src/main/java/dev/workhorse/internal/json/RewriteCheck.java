package dev.workhorse.internal.json;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if the application's mapper omits, masks or rounds values, as one that is set up
 * for HTTP responses often does. Messages contain neither values nor the keys of maps.
 */
final class RewriteCheck {

	private static final String SWITCH_ADVICE = "That changes the JSON, so first let stored jobs finish and their "
			+ "idempotency keys expire, or repeats become conflicts. If you intend the loss, set logging.level."
			+ SetupWarning.PAYLOAD_LOSS.loggerName() + "=error";

	static final String MAPPER_ADVICE = "If a setting of your mapper omits, masks or rounds it, declare "
			+ "new Jackson2PayloadCodec() as a bean. If your payloads need your mapper's modules, or Jackson 3's JsonNode "
			+ "or annotations, move the setting to the classes of your responses instead. " + SWITCH_ADVICE;

	private static final Logger logger = LoggerFactory.getLogger(RewriteCheck.class);

	private final Set<Object> reported = ConcurrentHashMap.newKeySet();

	private final PayloadCodec codec;

	RewriteCheck(PayloadCodec codec) {
		this.codec = codec;
	}

	/**
	 * Write a sample of {@link UnusualValues}, read it back, and compare the two.
	 */
	void checkSample(Object sample) {
		if (UnusualValues.isJackson3Node(sample)) {
			warnIfNodesAreUnknown();
			return;
		}
		try {
			Class<?> type = (sample instanceof Map) ? Map.class : sample.getClass();
			Object copy = this.codec.read(this.codec.write(sample), type);
			if (!(sample instanceof Map) && !StateField.of(type).isEmpty()) {
				compare(sample, copy);
			}
			else if (RewrittenValues.differs(sample, copy) && this.reported.add(type)) {
				warn("A " + type.getSimpleName(), (sample instanceof Map) ? "null or empty entries" : "digits");
			}
		}
		catch (RuntimeException | LinkageError ex) {
			// Nobody may ever read this part on its own, so its failure is no finding.
			logger.debug("Could not read a {} back ({})", sample.getClass().getName(), ex.getClass().getName());
		}
	}

	private void warnIfNodesAreUnknown() {
		if (this.codec instanceof Jackson2PayloadCodec && this.reported.add(Jackson2PayloadCodec.class)) {
			SetupWarnings.shared()
				.report(SetupWarning.PAYLOAD_LOSS,
						"A JsonNode of Jackson 3 loses its content when it is stored, because Jackson 2 writes payloads. "
								+ "Use a Map or Jackson 2's JsonNode, or let Jackson 3 write payloads. {}",
						SWITCH_ADVICE);
		}
	}

	/**
	 * Compare the fields of an object with those of its copy.
	 */
	void compare(Object value, @Nullable Object copy) {
		List<String> members;
		try {
			members = RewrittenValues.fieldsBetween(value, copy)
				.stream()
				.filter(this.reported::add)
				.map(RewriteCheck::describe)
				.toList();
		}
		catch (RuntimeException | LinkageError ex) {
			// Comparing runs the application's getters and collections, which may fail.
			logger.debug("Could not compare a {} ({})", value.getClass().getName(), ex.getClass().getName());
			return;
		}
		if (!members.isEmpty()) {
			warn(value.getClass().getName(), "the exact value of " + members);
		}
	}

	private static String describe(Field field) {
		return field.getDeclaringClass().getSimpleName() + "." + field.getName();
	}

	private static void warn(String owner, String loss) {
		SetupWarnings.shared()
			.report(SetupWarning.PAYLOAD_LOSS,
					"{} loses {} when it is stored as JSON and read back. If an annotation causes that, remove it. {}",
					owner, loss, MAPPER_ADVICE);
	}

}
