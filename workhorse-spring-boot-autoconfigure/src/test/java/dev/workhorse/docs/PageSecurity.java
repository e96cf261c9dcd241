package dev.workhorse.docs;

import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

// tag::chain[]
@Configuration(proxyBeanMethods = false)
class PageSecurity {

	@Bean
	SecurityFilterChain security(HttpSecurity http) throws Exception {
		http.authorizeHttpRequests((requests) -> {
			requests.requestMatchers(EndpointRequest.to("workhorse").withHttpMethod(HttpMethod.GET))
				.hasAnyRole("SUPPORT", "OPS");
			requests.requestMatchers(EndpointRequest.to("workhorse")).hasRole("OPS");
			requests.requestMatchers(EndpointRequest.to("health")).permitAll();
			// the payment provider cannot sign in, so verify its signature instead
			requests.requestMatchers(HttpMethod.POST, "/payments").permitAll();
			requests.requestMatchers("/error").permitAll();
			requests.anyRequest().authenticated();
		});
		http.csrf((csrf) -> csrf.ignoringRequestMatchers("/payments"));
		return http.formLogin(Customizer.withDefaults()).build();
	}

}
// end::chain[]
