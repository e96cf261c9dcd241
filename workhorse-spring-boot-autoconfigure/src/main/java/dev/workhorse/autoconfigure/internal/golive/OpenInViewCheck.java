package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A web request does not keep JPA's connection between its transactions.
 */
final class OpenInViewCheck extends Check {

	static final String INTERCEPTOR = "org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor";

	static final String FACTORY = "jakarta.persistence.EntityManagerFactory";

	/** The name of the interceptor that Spring Boot declares. */
	private static final String BOOT_INTERCEPTOR = "openEntityManagerInViewInterceptor";

	private static final String PROPERTY = "spring.jpa.open-in-view";

	OpenInViewCheck() {
		super("open-in-view", "See that " + PROPERTY + " is false.");
	}

	@Override
	@Nullable Finding run(Facts facts) {
		Application application = facts.application();
		List<String> interceptors = application.beanNames(INTERCEPTOR);
		if (interceptors.isEmpty()) {
			return (application.beanNames(FACTORY).isEmpty()) ? null
					: Finding.met("A web request returns its connection after each transaction.");
		}
		Fix fix = Fix.of("Set %s, and load lazy associations inside your transactions.", PROPERTY + "=false");
		if (!interceptors.contains(BOOT_INTERCEPTOR) || application.property(PROPERTY).equalsIgnoreCase("false")) {
			fix = Fix.of("Remove your bean of the type OpenEntityManagerInViewInterceptor.").and(fix);
		}
		return Finding.open("A web request keeps its connection after its first query, and needs a second one to "
				+ "enqueue outside a transaction. Enough such requests block the whole pool.", fix);
	}

}
