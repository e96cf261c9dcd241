package dev.workhorse.autoconfigure.actuate;

import java.util.ArrayList;
import java.util.List;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration for the {@link WorkhorseEndpoint}.
 */
@AutoConfiguration(after = WorkhorseAutoConfiguration.class)
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnBean(Workhorse.class)
@ConditionalOnAvailableEndpoint(WorkhorseEndpoint.class)
@EnableConfigurationProperties(WorkhorseEndpointProperties.class)
public final class WorkhorseEndpointAutoConfiguration {

	WorkhorseEndpointAutoConfiguration() {
	}

	@Bean
	EndpointRequestReader workhorseEndpointRequestReader(ObjectProvider<Jobs> jobs, ObjectProvider<Workhorse> workhorse,
			ObjectProvider<WorkhorseEndpointWebExtension> web) {
		WebRoutes routes = new WebRoutes(jobs::getObject, (security) -> web.getObject().values(security));
		return new EndpointRequestReader(new QueueNames(jobs::getObject), routes, workhorse::getObject);
	}

	@Bean
	OutcomeCounts workhorseOutcomeCounts() {
		return new OutcomeCounts();
	}

	@Bean
	@ConditionalOnMissingBean
	WorkhorseEndpoint workhorseEndpoint(Workhorse workhorse, Jobs jobs, OutcomeCounts counts,
			ObjectProvider<SanitizingFunction> sanitizingFunctions, WorkhorseEndpointProperties properties) {
		return new WorkhorseEndpoint(workhorse, jobs, counts, sanitizingFunctions.orderedStream().toList(),
				properties.showValues());
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBean(WorkhorseEndpoint.class)
	@ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
	WorkhorseEndpointWebExtension workhorseEndpointWebExtension(WorkhorseEndpoint endpoint,
			WorkhorseEndpointProperties properties, EndpointAccessResolver access, Environment environment,
			ObjectProvider<PathMappedEndpoints> endpoints, Workhorse workhorse) {
		return new WorkhorseEndpointWebExtension(endpoint, properties.showValues(), properties.roles(),
				page(access, environment, workhorse.hasStores()), endpoints::getObject);
	}

	private static WorkhorsePage page(EndpointAccessResolver access, Environment environment, boolean stores) {
		List<String> names = new ArrayList<>(List.of(environment.getActiveProfiles()));
		names.add(0, environment.getProperty("spring.application.name", ""));
		names.removeIf(String::isBlank);
		boolean actions = access.accessFor(WorkhorsePage.ENDPOINT, Access.READ_ONLY) == Access.UNRESTRICTED;
		return new WorkhorsePage(String.join(" · ", names), actions, stores);
	}

}
