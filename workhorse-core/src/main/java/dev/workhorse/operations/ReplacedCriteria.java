package dev.workhorse.operations;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Remembers the filters and searches in which a second call has replaced a criterion, so
 * that an action can warn of it. The filters are released records, which cannot gain a
 * field. So this class tracks them by identity, until they are garbage collected.
 */
final class ReplacedCriteria {

	private static final Map<Reference<?>, String> criterionByFilter = new ConcurrentHashMap<>();

	private static final ReferenceQueue<Object> collected = new ReferenceQueue<>();

	private ReplacedCriteria() {
	}

	/**
	 * Note whether a copy has replaced a criterion of its original, and return the copy.
	 */
	static <T> T track(T original, T copy, String criterion, Function<T, @Nullable Object> value) {
		Object earlier = value.apply(original);
		boolean isReplaced = earlier != null && !earlier.equals(value.apply(copy));
		return (isReplaced) ? remember(copy, criterion) : inherit(original, copy);
	}

	static <T> T inherit(Object original, T copy) {
		String criterion = of(original);
		return (criterion != null) ? remember(copy, criterion) : copy;
	}

	/**
	 * Return the name of the criterion that was replaced last, if any.
	 */
	static @Nullable String of(Object filter) {
		return criterionByFilter.get(new FilterReference(filter, null));
	}

	private static <T> T remember(T filter, String criterion) {
		for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
			criterionByFilter.remove(gone);
		}
		criterionByFilter.put(new FilterReference(filter, collected), criterion);
		return filter;
	}

	private static final class FilterReference extends WeakReference<Object> {

		private final int hash;

		FilterReference(Object filter, @Nullable ReferenceQueue<Object> queue) {
			super(filter, queue);
			this.hash = System.identityHashCode(filter);
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof FilterReference reference && this.hash == reference.hash
					&& refersTo(reference.get());
		}

		@Override
		public int hashCode() {
			return this.hash;
		}

	}

}
