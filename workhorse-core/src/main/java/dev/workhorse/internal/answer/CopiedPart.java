package dev.workhorse.internal.answer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * A value in the payload of a copy, in three versions: as the operator has sent it, as
 * the original job has stored it, and as the class writes it after reading the sent JSON.
 * Each version may be missing. Recursion uses loops, since streams would overflow the
 * stack in a deeply nested payload.
 */
final class CopiedPart {

	private static final Pattern SEPARATOR = Pattern.compile("[_.-]");

	private final JsonNode sent;

	private final JsonNode stored;

	private final JsonNode written;

	/**
	 * The members or items by their path segment, such as {@code .city} or {@code [0]}.
	 */
	private final Map<String, CopiedPart> children = new HashMap<>();

	/**
	 * Create a part.
	 * @param writtenBefore what the class writes after reading the stored JSON
	 */
	CopiedPart(JsonNode sent, JsonNode stored, JsonNode written, JsonNode writtenBefore) {
		this.sent = sent;
		this.written = written;
		// In another subtype, no member means what it did, so all of them count as edits.
		this.stored = (isReadAsAnotherClass(stored, writtenBefore)) ? MissingNode.getInstance() : stored;
		if (sent.isObject()) {
			addMembers(writtenBefore);
		}
		else if (sent.isArray()) {
			addItems(writtenBefore);
		}
	}

	/**
	 * Whether an edit has changed which of the unedited members the class writes.
	 */
	private boolean isReadAsAnotherClass(JsonNode stored, JsonNode writtenBefore) {
		return this.written.isObject() && writtenBefore.isObject()
				&& memberNames(this.written, writtenBefore).stream()
					.filter((name) -> this.written.has(name) != writtenBefore.has(name))
					.anyMatch((name) -> ExactJson.isSame(this.sent.path(name), stored.path(name)))
				&& !ExactJson.isSame(this.sent, stored);
	}

	static Set<String> memberNames(JsonNode... objects) {
		Set<String> names = new HashSet<>();
		Stream.of(objects).forEach((object) -> object.fieldNames().forEachRemaining(names::add));
		return names;
	}

	private void addMembers(JsonNode writtenBefore) {
		for (String name : memberNames(this.sent, this.stored, this.written)) {
			this.children.put("." + name, new CopiedPart(this.sent.path(name), this.stored.path(name),
					this.written.path(name), writtenBefore.path(name)));
		}
	}

	// An item keeps its counterparts when it moves, as after the removal of an earlier
	// one.
	private void addItems(JsonNode writtenBefore) {
		Set<JsonNode> storedItems = new HashSet<>(ValueRule.elements(this.stored).toList());
		Set<JsonNode> writtenItems = new HashSet<>(ValueRule.elements(this.written).toList());
		for (int i = 0; i < this.sent.size(); i++) {
			JsonNode item = this.sent.get(i);
			this.children.put("[" + i + "]",
					new CopiedPart(item, (storedItems.contains(item)) ? item : this.stored.path(i),
							(writtenItems.contains(item)) ? item : this.written.path(i), writtenBefore.path(i)));
		}
	}

	JsonNode sent() {
		return this.sent;
	}

	JsonNode written() {
		return this.written;
	}

	boolean isUnedited() {
		return ExactJson.isSame(this.sent, this.stored);
	}

	/**
	 * Whether the class has read every edit in this part exactly as it was sent.
	 */
	boolean keepsEdits() {
		if (isUnedited() || ExactJson.isSame(this.sent, this.written)) {
			return true;
		}
		if (this.sent.isNumber() && this.written.isNumber()) {
			return this.sent.decimalValue().compareTo(this.written.decimalValue()) == 0;
		}
		if (this.sent.isMissingNode()) {
			return this.written.isNull();
		}
		boolean sameShape = (this.sent.isObject() && this.written.isObject())
				|| (this.sent.isArray() && this.written.isArray() && this.sent.size() == this.written.size());
		for (CopiedPart child : this.children.values()) {
			if (!child.keepsEdits()) {
				return false;
			}
		}
		return sameShape && !lacksMemberOfNewObject();
	}

	// The class may have put a zero in place of a number that the operator has forgotten.
	private boolean lacksMemberOfNewObject() {
		return !this.stored.isObject() && this.children.values()
			.stream()
			.anyMatch((member) -> member.sent.isMissingNode() && !member.written.isNull());
	}

	/**
	 * Return the sent JSON, with each edited value as the class writes it, if it does.
	 */
	JsonNode withEditsAsWritten() {
		// A number stays as typed. Java writes 20000000.0 as 2.0E7, which is stored as an
		// integer.
		if (isUnedited() || this.written.isMissingNode() || (this.sent.isNumber() && this.written.isNumber())) {
			return this.sent;
		}
		if (this.sent instanceof ObjectNode object && this.written.isObject()) {
			ObjectNode merged = object.objectNode();
			for (Map.Entry<String, JsonNode> member : object.properties()) {
				merged.set(member.getKey(), new Place(this, "." + member.getKey()).part().withEditsAsWritten());
			}
			return merged;
		}
		if (this.sent instanceof ArrayNode list && this.written.isArray() && this.written.size() == list.size()) {
			ArrayNode merged = list.arrayNode();
			for (int i = 0; i < list.size(); i++) {
				merged.add(new Place(this, "[" + i + "]").part().withEditsAsWritten());
			}
			return merged;
		}
		return this.written;
	}

	/**
	 * Whether the class would change or omit a value that the copy takes from its
	 * original, or lose the edit of such a value.
	 */
	boolean losesStoredValue() {
		if (this.sent.isMissingNode()) {
			return false;
		}
		return (isUnedited()) ? !ExactJson.includes(this.written, this.sent)
				: hasValue(this.stored) && (this.written.isMissingNode() || becomesInteger());
	}

	private boolean becomesInteger() {
		return this.sent.decimalValue().scale() > 0 && this.written.isNumber()
				&& this.written.decimalValue().scale() <= 0;
	}

	/**
	 * Whether the operator has added a member that the class does not write, such as a
	 * password.
	 */
	boolean addsUnwrittenMember() {
		return this.written.isObject() && this.children.values()
			.stream()
			.anyMatch((member) -> hasValue(member.sent) && !hasValue(member.stored) && member.written.isMissingNode());
	}

	private static boolean hasValue(JsonNode node) {
		return !node.isMissingNode() && !node.isNull();
	}

	/**
	 * Return this part and all parts in it.
	 */
	Stream<CopiedPart> withDescendants() {
		List<CopiedPart> parts = new ArrayList<>(List.of(this));
		for (int i = 0; i < parts.size(); i++) {
			parts.addAll(parts.get(i).children.values());
		}
		return parts.stream();
	}

	@Nullable Place find(PayloadException failure) {
		String path = failure.path();
		return find((path.isEmpty() || this.sent.isArray()) ? path : "." + path);
	}

	/**
	 * Find the place of a path such as {@code .lines[0].amount}. Names may contain dots.
	 */
	@Nullable Place find(String path) {
		for (int end = 1; end < path.length(); end++) {
			boolean endsSegment = path.charAt(end) == '.' || path.charAt(end) == '[';
			CopiedPart child = (endsSegment) ? this.children.get(path.substring(0, end)) : null;
			Place place = (child != null) ? child.find(path.substring(end)) : null;
			if (place != null) {
				return place;
			}
		}
		return (this.children.containsKey(path) || path.lastIndexOf('.') == 0) ? new Place(this, path) : null;
	}

	/**
	 * The place of a member or an item.
	 *
	 * @param owner the object or list
	 * @param segment the last segment of the path
	 */
	record Place(CopiedPart owner, String segment) {

		CopiedPart part() {
			JsonNode missing = MissingNode.getInstance();
			return this.owner.children.getOrDefault(this.segment, new CopiedPart(missing, missing, missing, missing));
		}

		String memberName() {
			return this.segment.substring(1);
		}

		/**
		 * Whether the original has the same value here, or lacks it, too.
		 */
		boolean isUnedited() {
			return this.owner.stored.isContainerNode() && part().isUnedited();
		}

		boolean keepsEdits() {
			return isUnedited() || (!part().sent.isMissingNode() && part().keepsEdits());
		}

		boolean isStored() {
			return !part().stored.isMissingNode();
		}

		/**
		 * Whether the class writes this member, in any spelling that the codecs read.
		 */
		boolean isWritten() {
			String letters = SEPARATOR.matcher(memberName()).replaceAll("");
			return this.owner.written.has(memberName()) || this.owner.written.properties()
				.stream()
				.anyMatch((member) -> SEPARATOR.matcher(member.getKey()).replaceAll("").equalsIgnoreCase(letters));
		}

	}

}
