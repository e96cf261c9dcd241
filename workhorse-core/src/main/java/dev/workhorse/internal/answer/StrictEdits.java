package dev.workhorse.internal.answer;

import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.answer.CopiedPart.Place;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Lets the codec's strict reader judge the edits in a copy, also where no schema
 * describes them, as in a subtype. That reader stops at the first member that it
 * dislikes. If that member is no mistake of the operator, it is cleared away, and the
 * reader starts again.
 */
final class StrictEdits {

	private static final int MAX_READINGS = 100;

	private final CopiedPart root;

	/** The sent JSON, without what has been cleared away. */
	private final JsonNode remaining;

	/** For each object of the sent JSON, its counterpart in {@link #remaining}. */
	private final IdentityHashMap<JsonNode, ObjectNode> remainingObjects = new IdentityHashMap<>();

	private final Set<Place> unreadMembers;

	private final Set<Place> replaced = new HashSet<>();

	StrictEdits(CopiedPart root, Set<Place> unreadMembers) {
		this.root = root;
		this.remaining = root.sent().deepCopy();
		this.unreadMembers = unreadMembers;
		pairObjects(root.sent(), this.remaining);
	}

	private void pairObjects(JsonNode sent, JsonNode copy) {
		if (copy instanceof ObjectNode object) {
			this.remainingObjects.put(sent, object);
		}
		Iterator<JsonNode> copies = copy.elements();
		for (JsonNode child : sent) {
			pairObjects(child, copies.next());
		}
	}

	@Nullable PayloadException findFailure(PayloadCodec codec, Type type) {
		for (int readings = 1;; readings++) {
			try {
				codec.readStrictly(this.remaining.toString(), type);
				return null;
			}
			catch (PayloadException ex) {
				Place place = this.root.find(ex);
				if (place == null || !isExcused(place) || readings == MAX_READINGS || !clearAwayAllLike(place)) {
					return ex;
				}
			}
		}
	}

	private boolean isExcused(Place place) {
		return place.keepsEdits() && !this.unreadMembers.contains(place);
	}

	// Treat all objects with the same members at once, or a list would take one reading
	// for each item.
	private boolean clearAwayAllLike(Place disliked) {
		Set<String> names = CopiedPart.memberNames(disliked.owner().sent());
		List<Place> places = this.root.withDescendants()
			.filter((owner) -> owner.sent().isObject() && CopiedPart.memberNames(owner.sent()).equals(names))
			.map((owner) -> new Place(owner, disliked.segment()))
			.filter(this::isExcused)
			.toList();
		ObjectNode object = this.remainingObjects.get(disliked.owner().sent());
		if (object == null) {
			return false;
		}
		// First try the value that the class writes, such as 0 for an absent number.
		boolean replaces = this.replaced.add(disliked) && !disliked.part().written().isMissingNode();
		if (!replaces && !object.has(disliked.memberName())) {
			return false;
		}
		this.replaced.addAll(places);
		places.forEach((place) -> clearAway(place, replaces));
		return true;
	}

	private void clearAway(Place place, boolean replaces) {
		ObjectNode object = Objects.requireNonNull(this.remainingObjects.get(place.owner().sent()));
		if (replaces) {
			object.set(place.memberName(), place.part().written().deepCopy());
		}
		else {
			object.remove(place.memberName());
		}
	}

}
