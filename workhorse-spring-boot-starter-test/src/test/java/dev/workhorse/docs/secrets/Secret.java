package dev.workhorse.docs.secrets;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

@SuppressWarnings("DoNotCallSuggester")
// tag::secret[]
record Secret(String value) {

	// Jackson calls these two methods only if its mapper lacks the module
	@JsonValue
	String refuseToWrite() {
		throw new IllegalStateException("Add SecretModule to this mapper");
	}

	@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
	static Secret refuseToRead(String stored) {
		throw new IllegalStateException("Add SecretModule to this mapper");
	}

	@Override
	public String toString() {
		return "***";
	}

}
// end::secret[]
