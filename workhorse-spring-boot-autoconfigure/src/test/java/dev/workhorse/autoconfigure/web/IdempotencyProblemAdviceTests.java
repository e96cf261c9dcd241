package dev.workhorse.autoconfigure.web;

import org.junit.jupiter.api.Test;

import org.springframework.http.ProblemDetail;
import org.springframework.mock.web.MockHttpServletRequest;

import static org.assertj.core.api.Assertions.assertThat;

class IdempotencyProblemAdviceTests {

	@Test
	void instanceIsThePathAsTheClientSentIt() {
		assertThat(problemAt("/shops/north%20end/orders").getInstance()).hasToString("/shops/north%20end/orders");
	}

	@Test
	void pathThatIsNotAUriIsStillAnswered() {
		ProblemDetail problem = problemAt("/shops/north|south/orders");
		assertThat(problem.getStatus()).isEqualTo(400);
		assertThat(problem.getInstance()).isNull();
	}

	private static ProblemDetail problemAt(String path) {
		return new IdempotencyProblemAdvice()
			.handleUnusableKey(new IdempotencyKeyException(IdempotencyKeyProblem.MISSING),
					new MockHttpServletRequest("POST", path))
			.getBody();
	}

}
