package dev.workhorse.autoconfigure.actuate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;
import org.springframework.boot.actuate.endpoint.invoke.ParameterMappingException;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Reads every request to the endpoint before its operation runs. The actuator silently
 * drops what an operation does not declare. An advisor sees the whole request, over MVC,
 * WebFlux and JMX.
 */
final class EndpointRequestReader implements OperationInvokerAdvisor {

	private static final Logger logger = LoggerFactory.getLogger(EndpointRequestReader.class);

	private final QueueNames queues;

	private final SingletonSupplier<StoreSelection> stores;

	private final WebRoutes routes;

	EndpointRequestReader(QueueNames queues, WebRoutes routes, Supplier<Workhorse> workhorse) {
		this.stores = SingletonSupplier.of(() -> new StoreSelection(workhorse.get()));
		this.queues = queues;
		this.routes = routes;
	}

	@Override
	public OperationInvoker apply(EndpointId endpoint, OperationType type, OperationParameters parameters,
			OperationInvoker invoker) {
		if (WorkhorsePage.ENDPOINT.equals(endpoint) && !parameters.hasParameters()) {
			return explainingRefusals((context) -> this.stores.obtain().readRoot(context, invoker));
		}
		if (!WorkhorsePage.ENDPOINT.equals(endpoint) || !has(parameters, "collection")) {
			return invoker;
		}
		boolean hasName = has(parameters, "name");
		OperationInvoker checked = (context) -> {
			if (has(parameters, "securityContext") && WebRoutes.covers(context)) {
				return this.routes.invoke(type, hasName, context);
			}
			if (type == OperationType.WRITE) {
				return act(context, hasName, invoker);
			}
			ReadParameters.check(context.getArguments(), hasName);
			return invoke(context, invoker);
		};
		OperationInvoker inStore = (context) -> this.stores.obtain().invoke(context, type, checked);
		return (has(parameters, "securityContext")) ? explainingRefusals(inStore) : inStore;
	}

	private static boolean has(OperationParameters parameters, String name) {
		return parameters.stream().anyMatch((parameter) -> parameter.getName().equals(name));
	}

	private @Nullable Object act(InvocationContext context, boolean hasName, OperationInvoker invoker) {
		Map<String, Object> request = context.getArguments();
		List<String> warnings = new ArrayList<>(ActionMembers.check(request, hasName));
		if (hasName && "queues".equals(request.get("collection"))) {
			this.queues.check(String.valueOf(request.get("name"))).ifPresent(warnings::add);
		}
		Object result = invoke(context, invoker);
		if (warnings.isEmpty()) {
			return result;
		}
		logger.warn("Request to the workhorse endpoint: {}", String.join("; ", warnings));
		if (result instanceof WebEndpointResponse<?> response && response.getBody() instanceof ActionDescriptor done) {
			return new WebEndpointResponse<>(new Extended(done).with("warnings", warnings), response.getStatus());
		}
		return result;
	}

	private static @Nullable Object invoke(InvocationContext context, OperationInvoker invoker) {
		SecurityContext security = Objects.requireNonNull(context.resolveArgument(SecurityContext.class));
		try {
			return invoker.invoke(new InvocationContext(security, ParameterValues.read(context.getArguments())));
		}
		catch (ParameterMappingException ex) {
			throw Refusal.of(ex.getParameter().getName(),
					"must be of type " + ex.getParameter().getType().getSimpleName());
		}
	}

	// Spring Boot's own error response leaves out the reason by default.
	private static OperationInvoker explainingRefusals(OperationInvoker invoker) {
		return (context) -> {
			try {
				return invoker.invoke(context);
			}
			catch (InvalidEndpointRequestException ex) {
				if (!(RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes servlet)) {
					// in WebFlux, only ReactiveBodyFilter knows the request
					throw ex;
				}
				Refusal refusal = Refusal.badRequest(ex);
				return new WebEndpointResponse<>(refusal.body(Map.of("path", servlet.getRequest().getRequestURI())),
						refusal.status());
			}
		};
	}

}
