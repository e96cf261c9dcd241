package dev.workhorse.internal.accept;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

import dev.workhorse.Bounds;
import dev.workhorse.internal.json.HeapShare;

/**
 * Splits a group that exceeds the bounds of a batch. Slices follow the order in which
 * keys are locked, so together they behave as one batch.
 */
final class RequestSlices {

	private static final byte[] NO_KEY = {};

	private RequestSlices() {
	}

	static List<List<JobRequest>> of(List<JobRequest> requests) {
		if (requests.size() == 1 || (requests.size() <= Bounds.MAX_BATCH
				&& requests.stream().mapToLong(RequestSlices::length).sum() <= HeapShare.CALL)) {
			return List.of(requests);
		}
		List<JobRequest> sorted = new ArrayList<>(requests);
		sorted.sort(Comparator.comparing(RequestSlices::keyHash, Arrays::compareUnsigned));
		List<List<JobRequest>> slices = new ArrayList<>();
		int start = 0;
		long length = 0;
		for (int end = 1; end <= sorted.size(); end++) {
			length += length(sorted.get(end - 1));
			if (end == sorted.size() || end - start == Bounds.MAX_BATCH || length >= HeapShare.STATEMENT) {
				slices.add(sorted.subList(start, end));
				start = end;
				length = 0;
			}
		}
		return slices;
	}

	private static long length(JobRequest request) {
		return request.definition().payload().length();
	}

	private static byte[] keyHash(JobRequest request) {
		return (request.key() != null) ? request.key().digest().bytes() : NO_KEY;
	}

}
