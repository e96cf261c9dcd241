package dev.workhorse.autoconfigure.health;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports {@link WorkhorseHealth} to Spring Boot 4.
 */
final class WorkhorseHealthIndicator extends AbstractHealthIndicator {

	private final WorkhorseHealth health;

	WorkhorseHealthIndicator(WorkhorseHealth health) {
		super("Workhorse health check failed");
		this.health = health;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		builder.status(this.health.check(builder::withDetail));
	}

}
