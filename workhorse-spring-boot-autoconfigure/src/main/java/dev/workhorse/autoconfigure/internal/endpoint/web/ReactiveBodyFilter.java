package dev.workhorse.autoconfigure.internal.endpoint.web;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.workhorse.autoconfigure.internal.endpoint.route.Refusal;
import dev.workhorse.internal.sql.ConnectionFailures;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer.PathSegment;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Validates request bodies for the endpoint and the operator page in a WebFlux
 * application, using {@link RequestBodyValidator}, and answers {@link LostConnections}.
 */
final class ReactiveBodyFilter implements WebFilter {

	private final RequestBodyValidator bodyValidator;

	ReactiveBodyFilter(RequestBodyValidator bodyValidator) {
		this.bodyValidator = bodyValidator;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpRequest request = exchange.getRequest();
		String path = decodedPath(request);
		if (!this.bodyValidator.isEndpointPath(path)) {
			return chain.filter(exchange);
		}
		return DataBufferUtils.join(request.getBody(), RequestBodyValidator.MAX_BYTES)
			.map(ReactiveBodyFilter::readAndRelease)
			.defaultIfEmpty(new byte[0])
			.onErrorResume(DataBufferLimitException.class,
					(ex) -> refuse(exchange, RequestBodyValidator.TOO_LARGE).then(Mono.empty()))
			.map((body) -> this.bodyValidator.validateAndNormalize(path,
					withBody(exchange, body).getRequest().getQueryParams(), body,
					request.getHeaders().getFirst(HttpHeaders.CONTENT_TYPE)))
			.onErrorResume(InvalidEndpointRequestException.class,
					(ex) -> refuse(exchange, Refusal.badRequest(ex)).then(Mono.empty()))
			.flatMap((body) -> chain.filter(withBody(exchange, body)))
			.onErrorResume(ResponseStatusException.class, (ex) -> writeBadRequestReason(exchange, ex));
	}

	private static String decodedPath(ServerHttpRequest request) {
		return request.getPath()
			.pathWithinApplication()
			.elements()
			.stream()
			.map((element) -> (element instanceof PathSegment segment) ? segment.valueToMatch().replace("/", "%2F")
					: element.value())
			.collect(Collectors.joining());
	}

	Mono<Void> answerLostConnection(ServerWebExchange exchange, Throwable failure) {
		if (!this.bodyValidator.isEndpointPath(decodedPath(exchange.getRequest()))
				|| !ConnectionFailures.wasLost(failure) || exchange.getResponse().isCommitted()) {
			return Mono.error(failure);
		}
		return refuseAfterFailure(exchange, LostConnections.report(failure));
	}

	private static Mono<Void> writeBadRequestReason(ServerWebExchange exchange, ResponseStatusException ex) {
		String reason = ex.getReason();
		if (reason == null || !ex.getStatusCode().isSameCodeAs(HttpStatus.BAD_REQUEST)) {
			return Mono.error(ex);
		}
		return refuseAfterFailure(exchange, Refusal.badRequest(reason));
	}

	private static Mono<Void> refuseAfterFailure(ServerWebExchange exchange, Refusal refusal) {
		// Write on another thread: the thread of a failed operation may be interrupted,
		// which would abort the write.
		return refuse(exchange, refusal).subscribeOn(Schedulers.parallel());
	}

	static byte[] readAndRelease(DataBuffer buffer) {
		byte[] bytes = new byte[buffer.readableByteCount()];
		buffer.read(bytes);
		DataBufferUtils.release(buffer);
		return bytes;
	}

	private static ServerWebExchange withBody(ServerWebExchange exchange, byte[] body) {
		return exchange.mutate().request(new ServerHttpRequestDecorator(exchange.getRequest()) {
			@Override
			public MultiValueMap<String, String> getQueryParams() {
				MultiValueMap<String, String> parameters = new LinkedMultiValueMap<>();
				parameters.addAll(super.getQueryParams());
				parameters.addAll(SearchHeaders.asParameters((name) -> valuesOf(getHeaders(), name)));
				return parameters;
			}

			@Override
			public Flux<DataBuffer> getBody() {
				return (body.length > 0) ? Flux.just(body).map(exchange.getResponse().bufferFactory()::wrap)
						: Flux.empty();
			}
		}).build();
	}

	// HttpHeaders.get has another signature in Spring 6.2 than in 7.
	private static List<String> valuesOf(HttpHeaders headers, String name) {
		return headers.headerSet()
			.stream()
			.filter((header) -> header.getKey().equalsIgnoreCase(name))
			.flatMap((header) -> header.getValue().stream())
			.toList();
	}

	private static Mono<Void> refuse(ServerWebExchange exchange, Refusal refusal) {
		ServerHttpRequest request = exchange.getRequest();
		byte[] json = refusal.json(Map.of("path", request.getPath().value(), "requestId", request.getId()));
		ServerHttpResponse response = exchange.getResponse();
		response.setStatusCode(HttpStatusCode.valueOf(refusal.status()));
		response.getHeaders().setContentType(MediaType.APPLICATION_JSON);
		return response.writeWith(Mono.just(response.bufferFactory().wrap(json)));
	}

}
