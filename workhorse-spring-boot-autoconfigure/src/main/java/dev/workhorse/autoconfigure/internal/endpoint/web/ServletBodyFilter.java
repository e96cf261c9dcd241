package dev.workhorse.autoconfigure.internal.endpoint.web;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import dev.workhorse.autoconfigure.internal.endpoint.route.Refusal;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.MediaType;
import org.springframework.util.StringUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Applies {@link RequestBodies} to the endpoint and the page in a servlet application.
 */
final class ServletBodyFilter extends OncePerRequestFilter {

	private final RequestBodies bodies;

	private final String prefix;

	ServletBodyFilter(RequestBodies bodies, String prefix) {
		this.prefix = prefix;
		this.bodies = bodies;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		String path = Objects.requireNonNullElse(request.getPathInfo(), request.getServletPath());
		if (path.startsWith(this.prefix + "/")) {
			path = path.substring(this.prefix.length());
		}
		if (!this.bodies.covers(path)) {
			chain.doFilter(request, response);
			return;
		}
		byte[] body = request.getInputStream().readNBytes(RequestBodies.MAX_BYTES + 1);
		Refusal refusal = (body.length > RequestBodies.MAX_BYTES) ? RequestBodies.TOO_LARGE
				: this.bodies.check(path, request::getParameter, body);
		if (refusal != null) {
			response.setStatus(refusal.status());
			response.setContentType(MediaType.APPLICATION_JSON_VALUE);
			response.getOutputStream().write(refusal.json(Map.of("path", request.getRequestURI())));
			return;
		}
		ServletInputStream buffered = new BufferedBody(body);
		chain.doFilter(new HttpServletRequestWrapper(request) {
			@Override
			public ServletInputStream getInputStream() {
				return buffered;
			}

			@Override
			public Map<String, String[]> getParameterMap() {
				Map<String, String[]> parameters = new LinkedHashMap<>(super.getParameterMap());
				String text = getHeader(RequestBodies.SEARCH_HEADER);
				if (text != null) {
					parameters.put("q",
							StringUtils.addStringToArray(parameters.get("q"), RequestBodies.decodeSearch(text)));
				}
				return parameters;
			}
		}, response);
	}

	private static final class BufferedBody extends ServletInputStream {

		private final ByteArrayInputStream bytes;

		BufferedBody(byte[] body) {
			this.bytes = new ByteArrayInputStream(body);
		}

		@Override
		public int read() {
			return this.bytes.read();
		}

		@Override
		public int read(byte[] target, int offset, int length) {
			return this.bytes.read(target, offset, length);
		}

		@Override
		public boolean isFinished() {
			return this.bytes.available() == 0;
		}

		@Override
		public boolean isReady() {
			return true;
		}

		@Override
		public void setReadListener(ReadListener listener) {
			throw new IllegalStateException("The endpoint does not read requests asynchronously");
		}

	}

}
