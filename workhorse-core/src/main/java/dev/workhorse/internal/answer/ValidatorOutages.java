package dev.workhorse.internal.answer;

import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import dev.workhorse.handler.RetryLaterException;

/**
 * Recognizes when a validator or deserializer fails because something that it needs is
 * unavailable. The signal must then be kept, because it may pass at the next attempt.
 */
final class ValidatorOutages {

	/**
	 * The exception classes that indicate an outage. They are listed by name, because
	 * some may not be on the class path.
	 */
	private static final Set<String> OUTAGE_EXCEPTION_NAMES = Set.of("java.io.InterruptedIOException",
			"java.lang.InterruptedException", "java.net.SocketException", "java.net.UnknownHostException",
			"java.net.http.HttpTimeoutException", "java.sql.SQLRecoverableException", "java.sql.SQLTransientException",
			"java.util.concurrent.TimeoutException", "org.springframework.beans.factory.BeanCreationException",
			"org.springframework.dao.DataAccessResourceFailureException",
			"org.springframework.dao.RecoverableDataAccessException",
			"org.springframework.dao.TransientDataAccessException",
			"org.springframework.transaction.TransactionException",
			"org.springframework.web.client.HttpServerErrorException",
			"org.springframework.web.client.ResourceAccessException", RetryLaterException.class.getName());

	private static final int MAX_CAUSE_CHAIN_LENGTH = 20;

	private ValidatorOutages() {
	}

	static boolean isOutage(Throwable failure) {
		return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.limit(MAX_CAUSE_CHAIN_LENGTH)
			.flatMap((cause) -> Stream.<Class<?>>iterate(cause.getClass(), Objects::nonNull, Class::getSuperclass))
			.anyMatch((type) -> OUTAGE_EXCEPTION_NAMES.contains(type.getName()));
	}

}
