package dev.workhorse.docs;

import dev.workhorse.handler.JobHandler;

import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.concurrent.DelegatingSecurityContextRunnable;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.stereotype.Component;

@Component
class OrderExports {

	private final UserDetailsService users;

	private final OrderService orders;

	OrderExports(UserDetailsService users, OrderService orders) {
		this.users = users;
		this.orders = orders;
	}

	@JobHandler("orders.export")
	void export(Export export) {
		UserDetails user = this.users.loadUserByUsername(export.username());
		SecurityContext context = SecurityContextHolder.createEmptyContext();
		context.setAuthentication(UsernamePasswordAuthenticationToken.authenticated(user, null, user.getAuthorities()));
		new DelegatingSecurityContextRunnable(this.orders::export, context).run();
	}

	record Export(String username) {
	}

}
