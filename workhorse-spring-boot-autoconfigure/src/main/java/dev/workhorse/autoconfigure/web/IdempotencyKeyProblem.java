package dev.workhorse.autoconfigure.web;

import java.net.URI;

import dev.workhorse.internal.api.Labeled;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/**
 * The reasons to refuse a request because of its {@code Idempotency-Key}, and what the
 * client can do.
 */
enum IdempotencyKeyProblem implements Labeled {

	MISSING(HttpStatus.BAD_REQUEST, "Idempotency-Key is missing",
			"Send an Idempotency-Key header: a new UUID for a new request, the same one when you repeat a request."),

	MALFORMED(HttpStatus.BAD_REQUEST, "Idempotency-Key is malformed",
			"Send one key of 1 to 512 printable ASCII characters in double quotes, for example a UUID."),

	// Given by number, because Spring 6.2 and 7 have different constants for this status.
	REUSED(HttpStatus.valueOf(422), "Idempotency-Key was used for another request",
			"Send this request with a new key, or repeat the original request unchanged."),

	BUSY(HttpStatus.CONFLICT, "Idempotency-Key belongs to a request that is being processed",
			"Repeat this request unchanged, with the same key, after the delay in Retry-After.");

	private final HttpStatus status;

	private final String title;

	private final String clientInstruction;

	IdempotencyKeyProblem(HttpStatus status, String title, String clientInstruction) {
		this.status = status;
		this.title = title;
		this.clientInstruction = clientInstruction;
	}

	String title() {
		return this.title;
	}

	ProblemDetail detail() {
		ProblemDetail detail = ProblemDetail.forStatusAndDetail(this.status, this.clientInstruction);
		detail.setType(URI.create("urn:problem-type:idempotency-key-" + label()));
		detail.setTitle(this.title);
		return detail;
	}

}
