package dev.workhorse.autoconfigure.web;

import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.ServletRequestBindingException;

/**
 * A request without a usable {@code Idempotency-Key}, which Spring MVC answers with 400.
 */
final class IdempotencyKeyException extends ServletRequestBindingException {

	private final IdempotencyKeyProblem problem;

	IdempotencyKeyException(IdempotencyKeyProblem problem) {
		super(problem.title());
		this.problem = problem;
	}

	@Override
	public ProblemDetail getBody() {
		return this.problem.detail();
	}

}
