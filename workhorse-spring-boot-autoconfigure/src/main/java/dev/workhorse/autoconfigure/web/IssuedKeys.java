package dev.workhorse.autoconfigure.web;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.api.KeyOrigin;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which HTTP request supplied a key, for as long as the application has a
 * reference to the key, on any thread. A key is recognized by the object identity of its
 * {@code String}: copies of the key with another scope or owner share that instance, but
 * equal keys of other requests do not.
 */
final class IssuedKeys {

	private final Map<Reference<?>, KeyOrigin> originsByKeyIdentity = new ConcurrentHashMap<>();

	private final ReferenceQueue<Object> garbageCollectedKeys = new ReferenceQueue<>();

	/**
	 * Return an equal key with a new {@code String} instance, by which {@link #find} can
	 * look up its request.
	 */
	EnqueueKey createTrackedCopy(EnqueueKey key, KeyOrigin origin) {
		for (Reference<?> gone = this.garbageCollectedKeys.poll(); gone != null; gone = this.garbageCollectedKeys
			.poll()) {
			this.originsByKeyIdentity.remove(gone);
		}
		// Copy the string, because servers reuse one instance for equal headers of
		// different requests.
		String text = String.valueOf(key.value().toCharArray());
		this.originsByKeyIdentity.put(new WeakIdentityReference(text, this.garbageCollectedKeys), origin);
		return new EnqueueKey(key.scope(), text, key.owner());
	}

	@Nullable KeyOrigin find(EnqueueKey key) {
		return this.originsByKeyIdentity.get(new WeakIdentityReference(key.value(), null));
	}

	private static final class WeakIdentityReference extends WeakReference<Object> {

		private final int hash;

		WeakIdentityReference(Object text, @Nullable ReferenceQueue<Object> queue) {
			super(text, queue);
			this.hash = System.identityHashCode(text);
		}

		@Override
		public boolean equals(@Nullable Object other) {
			Object text = get();
			return this == other
					|| (text != null && other instanceof WeakIdentityReference identity && identity.refersTo(text));
		}

		@Override
		public int hashCode() {
			return this.hash;
		}

	}

}
