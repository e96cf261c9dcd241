package dev.workhorse.sample.oncall;

/**
 * A failure that you have asked for. It has no stack trace, so that real failures stand
 * out in the log.
 */
final class StagedFailure extends RuntimeException {

	StagedFailure(String message) {
		super(message, null, false, false);
	}

}
