package dev.workhorse.autoconfigure.actuate;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import dev.workhorse.PrintableText;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;

/**
 * Refuses actions that would do more than the request asks for. The actuator silently
 * drops members that an operation does not declare, so a misspelled filter or dry run
 * would act on everything. An advisor sees the whole request, over MVC, WebFlux and JMX.
 */
final class StrictActionsAdvisor implements OperationInvokerAdvisor {

	/** These come from the path or from Spring Security. */
	private static final Set<String> TRANSPORT = Set.of("collection", "_csrf");

	private static final List<String> QUEUE = List.of("action", "by", "reason");

	private static final List<String> DISMISS = List.of("action", "by", "reason", "queue", "type", "errorType", "from",
			"until", "dryRun");

	private static final List<String> RECOVER = List.of("action", "by", "reason", "queue", "type", "errorType", "from",
			"until", "dryRun", "requestId");

	/** JMX consoles and generic clients send these with every action, empty or false. */
	private static final Set<String> OPTIONS = Set.of("requestId", "interrupt", "digest");

	private static final Pattern DRY_RUN = Pattern.compile("dry[-_]?run", Pattern.CASE_INSENSITIVE);

	@Override
	public OperationInvoker apply(EndpointId endpoint, OperationType type, OperationParameters parameters,
			OperationInvoker invoker) {
		if (!WorkhorsePage.ENDPOINT.equals(endpoint) || type != OperationType.WRITE) {
			return invoker;
		}
		boolean hasName = parameters.stream().anyMatch((parameter) -> parameter.getName().equals("name"));
		return (context) -> {
			check(context.getArguments(), hasName);
			return invoker.invoke(context);
		};
	}

	private static void check(Map<String, Object> request, boolean hasName) {
		request.forEach((member, value) -> {
			if (value == null || TRANSPORT.contains(member) || isSwitchedOff(member, value.toString())) {
				return;
			}
			if (!hasName) {
				require("dismiss".equals(request.get("action")) ? DISMISS : RECOVER, member, value);
			}
			else if (DRY_RUN.matcher(member).matches()) {
				throw refusal(member, "is not supported: only actions on /dead-letters have a dry run");
			}
			else if ("queues".equals(request.get("collection")) && !member.equals("name") && !QUEUE.contains(member)) {
				throw unsupported(member, QUEUE);
			}
		});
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
