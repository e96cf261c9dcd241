package dev.workhorse.internal.job;

import java.util.ArrayList;
import java.util.List;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.json.BoundedJson;
import dev.workhorse.internal.json.HeapShare;

/**
 * Adds up the payload sizes of a batch while its requests are serialized, and refuses the
 * batch before it fills the heap.
 */
final class BatchSize {

	private static final int MAX_BYTES_PER_CHAR = 3;

	private final List<String> payloads = new ArrayList<>();

	private long characters;

	private int measuredPayloads;

	private long bytes;

	void add(String payload) {
		this.payloads.add(payload);
		this.characters += payload.length();
		// Skip counting UTF-8 bytes while even the worst case is within the limit. A
		// single payload is always allowed.
		if (this.characters * MAX_BYTES_PER_CHAR <= HeapShare.MAX_API_CALL_BYTES || this.payloads.size() == 1) {
			return;
		}
		while (this.measuredPayloads < this.payloads.size()) {
			this.bytes += BoundedJson.utf8Length(this.payloads.get(this.measuredPayloads++));
		}
		if (this.bytes > HeapShare.MAX_API_CALL_BYTES) {
			throw new InvalidRequestException("requests",
					"split into batches of at most %,d bytes of payloads on this heap"
						.formatted(HeapShare.MAX_API_CALL_BYTES),
					"%,d bytes in the first %,d".formatted(this.bytes, this.measuredPayloads));
		}
	}

}
