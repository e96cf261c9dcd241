package dev.workhorse.internal.json;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

/**
 * Finds where two JSON texts differ. The result consists of JSON pointers, and contains
 * no values.
 */
public final class JsonDifference {

	private static final JsonMapper MAPPER = JsonMapper.builder(CheckedTokens.FACTORY.copy())
		.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.USE_BIG_INTEGER_FOR_INTS)
		.build();

	/**
	 * The max characters of a pointer. A longer pointer is cut back to an enclosing
	 * object, because member names can be as long as the payload.
	 */
	private static final int MAX_POINTER_LENGTH = 1_000;

	private final int maxPointers;

	private final Set<String> pointers = new LinkedHashSet<>();

	/**
	 * The member names and array indexes that lead to the values being compared.
	 */
	private final Deque<String> path = new ArrayDeque<>();

	private JsonDifference(int maxPointers) {
		this.maxPointers = maxPointers;
	}

	/**
	 * Compare two JSON texts.
	 * @param left a JSON text
	 * @param right another JSON text, in which a marker may identify arrays as sets
	 * @param maxPointers the max number of differences to report
	 * @return the pointers in the order of the member names; the empty pointer stands for
	 * the whole text
	 */
	public static List<String> between(String left, String right, int maxPointers) {
		JsonDifference difference = new JsonDifference(maxPointers);
		difference.compare(tree(left), tree(right));
		return List.copyOf(difference.pointers);
	}

	static JsonNode tree(String json) {
		try {
			return MAPPER.readTree(json);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void compare(JsonNode left, JsonNode right) {
		if (this.pointers.size() >= this.maxPointers) {
			return;
		}
		if (left.isObject() && right.isObject()) {
			TreeSet<String> names = new TreeSet<>();
			left.fieldNames().forEachRemaining(names::add);
			right.fieldNames().forEachRemaining(names::add);
			names.forEach((name) -> compare(name, left.path(name), right.path(name)));
		}
		else if (JsonEquivalence.hasSetMarker(right)) {
			// The elements of a set have no meaningful index, so report the whole set.
			if (!JsonEquivalence.matches(right, left)) {
				this.pointers.add(currentPointer());
			}
		}
		else if (left.isArray() && right.isArray()) {
			for (int i = 0; i < Math.max(left.size(), right.size()); i++) {
				compare(Integer.toString(i), left.path(i), right.path(i));
			}
		}
		else if (!sameValue(left, right)) {
			this.pointers.add(currentPointer());
		}
	}

	private void compare(String name, JsonNode left, JsonNode right) {
		this.path.addLast(name);
		compare(left, right);
		this.path.removeLast();
	}

	private String currentPointer() {
		StringBuilder pointer = new StringBuilder();
		for (String name : this.path) {
			if (pointer.length() + name.length() >= MAX_POINTER_LENGTH) {
				break;
			}
			pointer.append('/').append(name.replace("~", "~0").replace("/", "~1"));
		}
		return pointer.toString();
	}

	private static boolean sameValue(JsonNode left, JsonNode right) {
		if (left.isNumber() && right.isNumber()) {
			return left.decimalValue().compareTo(right.decimalValue()) == 0;
		}
		return left.equals(right);
	}

}
