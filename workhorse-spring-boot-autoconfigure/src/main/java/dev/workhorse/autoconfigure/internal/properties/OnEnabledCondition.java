package dev.workhorse.autoconfigure.internal.properties;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Reads {@code workhorse.enabled} like the other flags. Spring Boot's own condition takes
 * every text but {@code true} for false, so {@code yes} would turn Workhorse off.
 */
public final class OnEnabledCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		boolean enabled = Binder.get(context.getEnvironment())
			.bind("workhorse.enabled", Boolean.class)
			.orElseGet(() -> true);
		return new ConditionOutcome(enabled, "workhorse.enabled is " + enabled);
	}

}
