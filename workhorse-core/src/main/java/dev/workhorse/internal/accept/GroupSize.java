package dev.workhorse.internal.accept;

import java.util.stream.Stream;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.json.BoundedJson;
import dev.workhorse.internal.json.HeapShare;

/**
 * Adds up the payload sizes of a group while its members are serialized, and refuses the
 * group before it fills the heap. Heap use is counted separately, because Java stores a
 * whole string at two bytes per character once it has one character outside Latin-1.
 */
final class GroupSize {

	private int memberCount;

	private long payloadUtf8Bytes;

	private long heapBytes;

	private boolean remainingPayloadsChecked;

	void add(String payload) {
		this.memberCount++;
		this.payloadUtf8Bytes += BoundedJson.utf8Length(payload);
		this.heapBytes += (long) payload.length() * ((isLatin1(payload)) ? 1 : 2);
		if (this.payloadUtf8Bytes > HeapShare.MAX_GROUP_PAYLOAD_BYTES) {
			throw tooLarge("%,d bytes of payloads".formatted(HeapShare.MAX_GROUP_PAYLOAD_BYTES), this.payloadUtf8Bytes);
		}
		if (this.heapBytes > HeapShare.MAX_GROUP_HEAP_BYTES) {
			throw tooLarge(
					"%,d bytes of payloads on this heap, where a payload with a character outside Latin-1 "
						.formatted(HeapShare.MAX_GROUP_HEAP_BYTES) + "takes two bytes for each character",
					this.heapBytes);
		}
	}

	/**
	 * Whether to check the size of the group's remaining payloads ahead of time, without
	 * keeping their JSON. This is needed if many payloads take two bytes per character in
	 * memory: together with the caller's own copy of the group, they could fill the heap
	 * before the size limit is reached.
	 */
	boolean shouldCheckRemainingPayloads() {
		return !this.remainingPayloadsChecked
				&& this.heapBytes - this.payloadUtf8Bytes > HeapShare.MAX_GROUP_HEAP_BYTES / 8;
	}

	/**
	 * Add up the sizes of the members that are not read yet, and throw now if the whole
	 * group would exceed a size limit.
	 */
	void checkRemainingPayloads(Stream<String> payloads) {
		GroupSize whole = new GroupSize();
		whole.memberCount = this.memberCount;
		whole.payloadUtf8Bytes = this.payloadUtf8Bytes;
		whole.heapBytes = this.heapBytes;
		payloads.forEach(whole::add);
		this.remainingPayloadsChecked = true;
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
				"%,d bytes in the first %,d".formatted(found, this.memberCount));
	}

}
