package dev.workhorse.autoconfigure.actuate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import dev.workhorse.autoconfigure.internal.endpoint.page.PageLibraries;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import reactor.core.publisher.Mono;

import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Gives the browser the page's modules as one {@link PageBundle}, and lets it keep all
 * scripts and styles. It would otherwise load over a hundred files for each view, which
 * takes longer than most tests. Tests of logins do without this filter.
 */
final class CachedPageFiles extends OncePerRequestFilter implements WebFilter {

	private static final String ENTRY_POINT = "/page/app.js";

	private static final byte[] BUNDLE = PageBundle.of("app.js").getBytes(StandardCharsets.UTF_8);

	private static final String KEEP = "max-age=3600";

	private static final String DESTINATION = "Sec-Fetch-Dest";

	@Override
	protected boolean shouldNotFilter(HttpServletRequest request) {
		return !isScriptOrStyle(request.getHeader(DESTINATION));
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		if (request.getRequestURI().endsWith(ENTRY_POINT)) {
			response.setHeader(HttpHeaders.CACHE_CONTROL, KEEP);
			response.setContentType(PageLibraries.CONTENT_TYPE);
			response.getOutputStream().write(BUNDLE);
			return;
		}
		chain.doFilter(request, new HttpServletResponseWrapper(response) {

			@Override
			public void setHeader(String name, String value) {
				super.setHeader(name, (HttpHeaders.CACHE_CONTROL.equals(name)) ? KEEP : value);
			}

		});
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		if (!isScriptOrStyle(exchange.getRequest().getHeaders().getFirst(DESTINATION))) {
			return chain.filter(exchange);
		}
		ServerHttpResponse response = exchange.getResponse();
		response.beforeCommit(() -> Mono.fromRunnable(() -> response.getHeaders().setCacheControl(KEEP)));
		if (!exchange.getRequest().getPath().value().endsWith(ENTRY_POINT)) {
			return chain.filter(exchange);
		}
		response.getHeaders().set(HttpHeaders.CONTENT_TYPE, PageLibraries.CONTENT_TYPE);
		return response.writeWith(Mono.just(response.bufferFactory().wrap(BUNDLE)));
	}

	private static boolean isScriptOrStyle(String destination) {
		return "script".equals(destination) || "style".equals(destination);
	}

}
