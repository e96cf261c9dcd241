package dev.workhorse.autoconfigure.actuate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import dev.workhorse.PrintableText;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;

/**
 * Refuses actions that would do more than the request asks for. If a misspelled filter or
 * dry run were dropped, the action would affect everything.
 */
final class ActionMembers {

	/** These come from the path or from Spring Security. */
	private static final Set<String> TRANSPORT = Set.of("collection", "_csrf", "access_token");

	private static final List<String> QUEUE = List.of("action", "by", "reason");

	private static final List<String> DISMISS = List.of("action", "by", "reason", "queue", "type", "errorType", "from",
			"until", "dryRun");

	private static final List<String> RECOVER = List.of("action", "by", "reason", "queue", "type", "errorType", "from",
			"until", "dryRun", "requestId");

	/** JMX consoles and generic clients send these with every action, empty or false. */
	private static final Set<String> OPTIONS = Set.of("requestId", "interrupt", "digest");

	private static final List<String> SIGNAL = List.of("name", "part", "signal", "payload", "key", "step", "by",
			"reason");

	private static final Pattern DRY_RUN = Pattern.compile("dry[-_]?run", Pattern.CASE_INSENSITIVE);

	private ActionMembers() {
	}

	/**
	 * Check the members of an action.
	 * @return a warning for each member that is ignored without harm
	 */
	static List<String> check(Map<String, Object> request, boolean hasName) {
		List<String> warnings = new ArrayList<>();
		request.forEach((member, value) -> {
			if (value == null || TRANSPORT.contains(member) || isSwitchedOff(member, value.toString())) {
				return;
			}
			if (!hasName) {
				require("dismiss".equals(request.get("action")) ? DISMISS : RECOVER, member, value);
			}
			else if ("signals".equals(request.get("part"))) {
				require(SIGNAL, member, value);
			}
			else if (DRY_RUN.matcher(member).matches()) {
				throw refusal(member, "is not supported: only actions on /dead-letters have a dry run");
			}
			else if ("queues".equals(request.get("collection")) && !member.equals("name") && !QUEUE.contains(member)
					&& !member.equals("requestId")) {
				throw unsupported(member, QUEUE);
			}
			else if (!isUsed(member, request)) {
				warnings
					.add("'%s' is not supported by this action and was ignored".formatted(PrintableText.of(member)));
			}
		});
		return warnings;
	}

	private static boolean isUsed(String member, Map<String, Object> request) {
		Object action = request.get("action");
		return switch (member) {
			case "name", "action", "by", "reason" -> true;
			case "interrupt" -> "cancel".equals(action);
			case "requestId" -> "retry".equals(action) || "redrive".equals(action);
			case "digest" -> "keys".equals(request.get("collection"));
			default -> false;
		};
	}

	private static boolean isSwitchedOff(String member, String value) {
		if (OPTIONS.contains(member)) {
			return value.isEmpty() || value.equals("false");
		}
		return member.equals("dryRun") && value.equals("false");
	}

	private static void require(List<String> supported, String member, Object value) {
		if (!supported.contains(member)) {
			throw unsupported(member, supported);
		}
		// The actuator converts an empty time or flag to null, which means no
		// restriction.
		if (value.toString().isBlank()) {
			throw refusal(member, "is empty; give it a value or leave it out");
		}
	}

	private static InvalidEndpointRequestException unsupported(String member, List<String> supported) {
		return refusal(member, "is not supported by this action; use only " + String.join(", ", supported));
	}

	private static InvalidEndpointRequestException refusal(String member, String problem) {
		String message = "Nothing was changed. '%s' %s".formatted(PrintableText.of(member), problem);
		return new InvalidEndpointRequestException(message, message);
	}

}
