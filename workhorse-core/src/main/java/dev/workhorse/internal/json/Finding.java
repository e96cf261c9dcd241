package dev.workhorse.internal.json;

import org.jspecify.annotations.Nullable;

/**
 * The result of reading one form of JSON back.
 *
 * @param fidelity how well the form carries the value
 * @param member the class and name of a member that changes, {@code null} for none
 * @param cure how to keep that member from changing
 */
record Finding(Fidelity fidelity, @Nullable String member, String cure) {

	static Finding of(Fidelity fidelity) {
		return new Finding(fidelity, null, "");
	}

	static Finding changed(String member) {
		return new Finding(Fidelity.CHANGED, member,
				"If the reader needs it, give it a getter or @JsonProperty (without WRITE_ONLY or READ_ONLY), declare "
						+ "a subclass with @JsonTypeInfo, and keep code that masks, rounds or converts away from it. "
						+ "Otherwise mark it @JsonIgnore, or give it the keyword transient");
	}

	static Finding reordered(String member) {
		return new Finding(Fidelity.CHANGED, member, "Its declared type promises an order that is not stored. Use a "
				+ "List if the order matters, and otherwise declare a Map or a Set");
	}

	static Finding changedTree(String member) {
		return new Finding(Fidelity.CHANGED, member,
				"A JsonNode reads its decimals as doubles. Use a Map, or a class with BigDecimal members");
	}

	static Finding failedResult(Object owner) {
		return new Finding(Fidelity.CHANGED, "A failed Result in " + owner.getClass().getSimpleName(),
				KotlinFailures.ADVICE);
	}

}
