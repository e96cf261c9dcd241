package dev.workhorse.payload.internal;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

/**
 * The forms of one value, each of which is written when it is read. Most forms are equal,
 * and a caller may need only the first.
 *
 * @param <W> the type of the writers
 */
public final class LazyForms<W> extends AbstractList<String> {

	private final List<W> writers;

	private final Function<W, String> write;

	public LazyForms(List<W> writers, Function<W, String> write) {
		this.writers = writers;
		this.write = write;
	}

	@Override
	public String get(int index) {
		return this.write.apply(this.writers.get(index));
	}

	@Override
	public int size() {
		return this.writers.size();
	}

}
