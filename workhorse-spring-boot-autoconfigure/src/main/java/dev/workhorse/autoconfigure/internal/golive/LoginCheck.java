package dev.workhorse.autoconfigure.internal.golive;

import org.jspecify.annotations.Nullable;

/**
 * The exposed endpoint refuses requests without a login.
 */
final class LoginCheck extends Check {

	private static final String PROPERTY = "management.endpoint.workhorse.anonymous-access";

	LoginCheck() {
		super("login", "Open the page without signing in, and see that it is refused.");
	}

	@Override
	@Nullable Finding run(Facts facts) {
		if (!facts.application().exposes("workhorse")) {
			return null;
		}
		if (facts.application().property(PROPERTY).strip().equalsIgnoreCase("refuse")) {
			return Finding.met("The endpoint refuses requests without a login.");
		}
		return Finding.open("If your security rules let somebody in without a login, the endpoint serves them.", Fix.of(
				"Give the page a login with Spring Security, and then set %s. If a gateway protects the page instead, accept this check.",
				PROPERTY + "=refuse"));
	}

}
