package dev.workhorse.autoconfigure.actuate;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Bounds the request bodies of the endpoint under Spring MVC and Jersey.
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBean(WorkhorseEndpointWebExtension.class)
@ConditionalOnAvailableEndpoint(endpoint = WorkhorseEndpoint.class, exposure = EndpointExposure.WEB)
final class ServletBodyConfiguration {

	@Bean
	FilterRegistrationBean<ServletBodyFilter> workhorseBodyFilter(ObjectProvider<PathMappedEndpoints> endpoints,
			Environment environment) {
		FilterRegistrationBean<ServletBodyFilter> registration = new FilterRegistrationBean<>(
				new ServletBodyFilter(new RequestBodies(endpoints::getObject)));
		if ("filter".equalsIgnoreCase(environment.getProperty("spring.jersey.type"))) {
			// Jersey answers without calling the filters after it
			int jersey = environment.getProperty("spring.jersey.filter.order", Integer.class, 0);
			registration.setOrder(Math.max(jersey, Integer.MIN_VALUE + 1) - 1);
		}
		return registration;
	}

}
