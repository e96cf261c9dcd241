package dev.workhorse.autoconfigure.actuate;

import java.io.IOException;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Lets the browser keep the page's scripts and styles after its first visit to an
 * application. It would otherwise ask for over a hundred files each time, which takes
 * longer than most tests. Tests of logins do without this filter.
 */
final class CachedPageFiles extends OncePerRequestFilter {

	static void addTo(ConfigurableApplicationContext context) {
		context.getBeanFactory().registerSingleton("cachedPageFiles", new CachedPageFiles());
	}

	@Override
	protected boolean shouldNotFilter(HttpServletRequest request) {
		String destination = request.getHeader("Sec-Fetch-Dest");
		return !"script".equals(destination) && !"style".equals(destination);
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		chain.doFilter(request, new HttpServletResponseWrapper(response) {

			@Override
			public void setHeader(String name, String value) {
				super.setHeader(name, (HttpHeaders.CACHE_CONTROL.equals(name)) ? "max-age=3600" : value);
			}

		});
	}

}
