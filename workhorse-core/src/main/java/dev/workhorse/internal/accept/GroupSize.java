package dev.workhorse.internal.accept;

import java.util.stream.Stream;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.json.BoundedJson;
import dev.workhorse.internal.json.HeapShare;

/**
 * Adds up the payloads of a group while it is read, and refuses it before it fills the
 * heap. One character outside Latin-1 makes Java hold a whole payload at two bytes for
 * each character.
 */
final class GroupSize {

	private int members;

	private long bytes;

	private long heapBytes;

	private boolean restChecked;

	void add(String payload) {
		this.members++;
		this.bytes += BoundedJson.utf8Length(payload);
		this.heapBytes += (long) payload.length() * ((isLatin1(payload)) ? 1 : 2);
		if (this.bytes > HeapShare.GROUP) {
			throw tooLarge("%,d bytes of payloads".formatted(HeapShare.GROUP), this.bytes);
		}
		if (this.heapBytes > HeapShare.GROUP_IN_HEAP) {
			throw tooLarge("%,d bytes of payloads on this heap, where a payload with a character outside Latin-1 "
				.formatted(HeapShare.GROUP_IN_HEAP) + "takes two bytes for each character", this.heapBytes);
		}
	}

	/**
	 * Whether to measure the other members before keeping them. The caller's own copy of
	 * such a group may leave no room to reach the bound.
	 */
	boolean shouldMeasureRest() {
		return !this.restChecked && this.heapBytes - this.bytes > HeapShare.GROUP_IN_HEAP / 8;
	}

	/**
	 * Refuse the group now if its remaining payloads would exceed a bound.
	 */
	void checkRest(Stream<String> payloads) {
		GroupSize whole = new GroupSize();
		whole.members = this.members;
		whole.bytes = this.bytes;
		whole.heapBytes = this.heapBytes;
		payloads.forEach(whole::add);
		this.restChecked = true;
	}

	private static boolean isLatin1(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (text.charAt(i) > 0xFF) {
				return false;
			}
		}
		return true;
	}

	private InvalidRequestException tooLarge(String bound, long found) {
		return new InvalidRequestException("members", "split into groups of at most " + bound,
				"%,d bytes in the first %,d".formatted(found, this.members));
	}

}
