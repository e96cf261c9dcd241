package dev.workhorse.autoconfigure;

import dev.workhorse.ConcurrencyKeyResolver;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Looks up the application's {@link ConcurrencyKeyResolver} on first use, because that
 * bean may itself depend on Workhorse's beans. The lookup happens during startup at the
 * latest, so that two such beans stop the start instead of failing each request.
 */
final class ConcurrencyKeyResolverLookup implements SmartInitializingSingleton {

	private final ObjectProvider<ConcurrencyKeyResolver> beans;

	private volatile @Nullable ConcurrencyKeyResolver resolver;

	ConcurrencyKeyResolverLookup(ObjectProvider<ConcurrencyKeyResolver> beans) {
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		resolver();
	}

	@Nullable String resolve(String name, @Nullable Object payload) {
		return resolver().resolve(name, payload);
	}

	private ConcurrencyKeyResolver resolver() {
		ConcurrencyKeyResolver found = this.resolver;
		if (found == null) {
			found = this.beans.getIfAvailable(() -> (name, payload) -> null);
			this.resolver = found;
		}
		return found;
	}

}
