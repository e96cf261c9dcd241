package dev.workhorse.internal.operations.attention;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The details of an issue. Only those of the API are elements of this list. So no JSON
 * library writes the {@link InternalDetails}, whatever annotations it knows, and they do
 * not count for {@code equals}.
 */
final class Sources extends AbstractList<Object> {

	private final List<Object> elements;

	private final List<InternalDetails> internal;

	private Sources(List<Object> elements, List<InternalDetails> internal) {
		this.elements = elements;
		this.internal = internal;
	}

	static Sources of(Advice advice) {
		return new Sources(List.of(), List.of(advice));
	}

	Sources plus(Object element) {
		return new Sources(Stream.concat(stream(), Stream.of(element)).toList(), this.internal);
	}

	Sources with(InternalDetails details) {
		Stream<InternalDetails> others = this.internal.stream()
			.filter((other) -> !details.getClass().isInstance(other));
		return new Sources(this.elements, Stream.concat(others, Stream.of(details)).toList());
	}

	Sources withOnly(Advice advice) {
		return new Sources(this.elements, List.of(advice));
	}

	<T> Optional<T> find(Class<T> type) {
		List<?> candidates = (InternalDetails.class.isAssignableFrom(type)) ? this.internal : this.elements;
		return candidates.stream().filter(type::isInstance).map(type::cast).findFirst();
	}

	@Override
	public Object get(int index) {
		return this.elements.get(index);
	}

	@Override
	public int size() {
		return this.elements.size();
	}

}
