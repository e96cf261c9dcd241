package dev.workhorse.internal.operations.bulk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * The arguments that a bulk action keeps in the JSON of {@code bulk_action.criteria},
 * because that table cannot gain columns.
 *
 * @param inQueue the queue that was searched, {@code null} for any. The action skips a
 * job that has left it.
 * @param toQueue the target of a move
 * @param toPriority the target of a change of priority
 */
record ActionArguments(@Nullable String inQueue, @Nullable String toQueue, @Nullable Integer toPriority) {

	static ActionArguments read(JsonNode criteria) {
		return new ActionArguments(criteria.path("inQueue").textValue(), criteria.path("toQueue").textValue(),
				(criteria.has("toPriority")) ? criteria.get("toPriority").intValue() : null);
	}

	String toJson() {
		ObjectNode stored = JsonNodeFactory.instance.objectNode();
		if (this.inQueue != null) {
			stored.put("inQueue", this.inQueue);
		}
		if (this.toQueue != null) {
			stored.put("toQueue", this.toQueue);
		}
		if (this.toPriority != null) {
			stored.put("toPriority", this.toPriority);
		}
		return stored.toString();
	}

}
