package dev.workhorse.internal.operations.attention;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;

/**
 * The details of an issue that an application gets. Only those of the API are elements of
 * this list. The parts of its {@link Finding} may contain a concurrency key, so no JSON
 * library must see them, and they do not count for {@code equals}.
 */
final class Sources extends AbstractList<Object> {

	private final List<Object> elements;

	private final List<Object> hidden;

	Sources(List<Object> elements, List<Object> hidden) {
		this.elements = elements;
		this.hidden = hidden;
	}

	/**
	 * Return the hidden part that has exactly this class.
	 */
	<T> Optional<T> findHidden(Class<T> type) {
		return this.hidden.stream().filter((part) -> part.getClass() == type).map(type::cast).findFirst();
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
