package dev.workhorse.shop;

import java.util.Map;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import liquibase.integration.spring.SpringLiquibase;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

/**
 * An application that is wired as teams wire theirs: a pool bean and a Liquibase for each
 * tenant, JPA behind a routing {@code DataSource}, Spring Security and the actuator. It
 * sets up nothing of Workhorse by hand. See {@code shop.properties}.
 */
@SpringBootApplication(proxyBeanMethods = false)
@EnableWebSecurity
@EnableMethodSecurity
class ShopApplication {

	@Bean
	@ConfigurationProperties("shop.acme")
	HikariDataSource acme() {
		return DataSourceBuilder.create().type(HikariDataSource.class).build();
	}

	@Bean
	@ConfigurationProperties("shop.globex")
	HikariDataSource globex() {
		return DataSourceBuilder.create().type(HikariDataSource.class).build();
	}

	@Bean
	@Primary
	DataSource dataSource(@Qualifier("acme") DataSource acme, @Qualifier("globex") DataSource globex) {
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return Tenants.CURRENT.get();
			}

		};
		router.setTargetDataSources(Map.of("acme", acme, "globex", globex));
		router.setDefaultTargetDataSource(acme);
		return router;
	}

	@Bean
	SpringLiquibase acmeLiquibase(@Qualifier("acme") DataSource pool) {
		return liquibase(pool);
	}

	@Bean
	SpringLiquibase globexLiquibase(@Qualifier("globex") DataSource pool) {
		return liquibase(pool);
	}

	private static SpringLiquibase liquibase(DataSource pool) {
		SpringLiquibase liquibase = new SpringLiquibase();
		liquibase.setDataSource(pool);
		liquibase.setChangeLog("classpath:shop/changelog.sql");
		return liquibase;
	}

	@Bean
	SecurityFilterChain security(HttpSecurity http) {
		return http
			.authorizeHttpRequests(
					(requests) -> requests.requestMatchers("/actuator/**").hasRole("OPS").anyRequest().authenticated())
			.httpBasic(Customizer.withDefaults())
			.csrf(CsrfConfigurer::disable)
			.build();
	}

	@Bean
	InMemoryUserDetailsManager users() {
		return new InMemoryUserDetailsManager(User.withUsername("ada").password("{noop}secret").roles("BUYER").build(),
				User.withUsername("grace").password("{noop}secret").roles("OPS").build());
	}

	@Bean
	Filter tenantFilter() {
		return (request, response, chain) -> {
			String tenant = ((HttpServletRequest) request).getHeader("Tenant");
			Tenants.CURRENT.set(tenant);
			try {
				chain.doFilter(request, response);
			}
			finally {
				Tenants.CURRENT.remove();
			}
		};
	}

}
