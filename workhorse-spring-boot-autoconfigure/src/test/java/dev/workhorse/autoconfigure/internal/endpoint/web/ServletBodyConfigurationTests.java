package dev.workhorse.autoconfigure.internal.endpoint.web;

import dev.workhorse.autoconfigure.actuate.WorkhorseEndpointWebExtension;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteTable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.BDDMockito;
import org.mockito.Mockito;

import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the bound on bodies without Spring MVC, as in a Jersey application.
 */
class ServletBodyConfigurationTests {

	@ParameterizedTest
	@CsvSource({ "otherFilter, '', 2147483647", "jerseyFilterRegistration, '', -1",
			"jerseyFilterRegistration, /api, -1" })
	void largeBodyIsRefusedBeforeJerseyReadsIt(String filterBean, String prefix, int order) {
		FilterRegistrationBean<?> filter = new FilterRegistrationBean<>();
		filter.addUrlPatterns(prefix + "/*");
		filter.setOrder(0);
		PathMappedEndpoints endpoints = Mockito.mock(PathMappedEndpoints.class);
		BDDMockito.given(endpoints.getPath(RouteTable.ENDPOINT)).willReturn("/actuator/workhorse");
		new WebApplicationContextRunner().withClassLoader(new FilteredClassLoader("org.springframework.web.servlet"))
			.withConfiguration(AutoConfigurations.of(ServletBodyConfiguration.class))
			.withBean(WorkhorseEndpointWebExtension.class, () -> Mockito.mock(WorkhorseEndpointWebExtension.class))
			.withBean(PathMappedEndpoints.class, () -> endpoints)
			.withPropertyValues("management.endpoints.web.exposure.include=workhorse",
					"management.endpoint.workhorse.access=UNRESTRICTED")
			.withBean(filterBean, FilterRegistrationBean.class, () -> filter)
			.run((context) -> {
				FilterRegistrationBean<?> registration = context.getBean("workhorseBodyFilter",
						FilterRegistrationBean.class);
				MockHttpServletRequest request = new MockHttpServletRequest();
				request.setPathInfo(prefix + "/actuator/workhorse/dead-letters");
				request.setContent(new byte[RequestBodyValidator.MAX_BYTES + 1]);
				MockHttpServletResponse response = new MockHttpServletResponse();
				registration.getFilter().doFilter(request, response, new MockFilterChain());
				assertThat(response.getStatus()).isEqualTo(413);
				assertThat(registration.getOrder()).isEqualTo(order);
			});
	}

}
