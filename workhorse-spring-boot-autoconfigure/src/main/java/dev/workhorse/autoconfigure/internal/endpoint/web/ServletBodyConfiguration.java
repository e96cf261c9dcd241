package dev.workhorse.autoconfigure.internal.endpoint.web;

import dev.workhorse.autoconfigure.actuate.WorkhorseEndpoint;
import dev.workhorse.autoconfigure.actuate.WorkhorseEndpointWebExtension;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteTable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Registers the filter that limits and validates the endpoint's request bodies under
 * Spring MVC and Jersey.
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBean(WorkhorseEndpointWebExtension.class)
@ConditionalOnAvailableEndpoint(endpoint = WorkhorseEndpoint.class, exposure = EndpointExposure.WEB)
final class ServletBodyConfiguration {

	private static final String JERSEY_FILTER = "jerseyFilterRegistration";

	@Bean
	FilterRegistrationBean<ServletBodyFilter> workhorseBodyFilter(ObjectProvider<PathMappedEndpoints> endpoints,
			ObjectProvider<RouteTable> routes, ApplicationContext context) {
		RequestBodyValidator bodies = new RequestBodyValidator(endpoints::getObject, routes::getObject);
		if (!context.containsLocalBean(JERSEY_FILTER)
				|| !(context.getBean(JERSEY_FILTER) instanceof FilterRegistrationBean<?> jersey)) {
			return new FilterRegistrationBean<>(new ServletBodyFilter(bodies, ""));
		}
		// Jersey runs as a servlet filter here. It skips all later filters, so ours must
		// come first. Its URL prefix is not split off as a servlet path, so ours must
		// strip the prefix.
		String prefix = jersey.getUrlPatterns().stream().findFirst().orElse("/*").replace("/*", "");
		FilterRegistrationBean<ServletBodyFilter> registration = new FilterRegistrationBean<>(
				new ServletBodyFilter(bodies, prefix));
		registration.setOrder(Math.max(jersey.getOrder(), Integer.MIN_VALUE + 1) - 1);
		return registration;
	}

}
