package dev.workhorse.test;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.internal.operations.reports.StarterWiring;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.core.Ordered;

/**
 * Remembers the owners (the users or tenants set with {@code Idempotency.owner}) that a
 * test has used with each idempotency key, so that assertions can find a job by the key
 * alone. The job store keeps only a hash of owner and key.
 */
final class KeyOwners implements WorkhorseCustomizer, Ordered {

	private final Map<String, Set<String>> ownersByKey = new ConcurrentHashMap<>();

	@Override
	public int getOrder() {
		// Run before the other customizers, so that the key lookup that this class
		// registers is called first and sees every key. Workhorse calls a later lookup
		// only for keys that the earlier ones do not recognize.
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void customize(WorkhorseBuilder builder) {
		StarterWiring.of(builder).keyOrigins((key) -> {
			if (key.owner() != null) {
				this.ownersByKey.computeIfAbsent(key.value(), (value) -> ConcurrentHashMap.newKeySet())
					.add(key.owner());
			}
			return null;
		});
	}

	Set<String> of(String key) {
		return this.ownersByKey.getOrDefault(key, Set.of());
	}

}
