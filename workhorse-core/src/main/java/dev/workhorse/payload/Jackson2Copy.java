package dev.workhorse.payload;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.databind.ObjectMapper;

/**
 * A copy of a mapper whose own {@code copy()} method cannot be used. Jackson refuses to
 * copy a subclass of a mapper or factory that does not override {@code copy()}.
 */
final class Jackson2Copy extends ObjectMapper {

	private Jackson2Copy(ObjectMapper original) {
		super(original, copyOf(original.getFactory()));
	}

	static ObjectMapper of(ObjectMapper original) {
		try {
			ObjectMapper copy = original.copy();
			return (copy != original) ? copy : new Jackson2Copy(original);
		}
		catch (IllegalStateException ex) {
			return new Jackson2Copy(original);
		}
	}

	private static JsonFactory copyOf(JsonFactory original) {
		try {
			return original.copy();
		}
		catch (IllegalStateException ex) {
			return new JsonFactoryBuilder(original).build();
		}
	}

	@Override
	public ObjectMapper copy() {
		return new Jackson2Copy(this);
	}

}
