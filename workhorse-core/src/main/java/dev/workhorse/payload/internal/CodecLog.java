package dev.workhorse.payload.internal;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.payload.PayloadCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each message of a payload codec only once, instead of for every job that it
 * applies to.
 */
public final class CodecLog {

	private static final Logger logger = LoggerFactory.getLogger(PayloadCodec.class);

	private final Set<List<Object>> loggedMessageKeys = ConcurrentHashMap.newKeySet();

	/**
	 * Log a message, unless it has been logged with the same first argument.
	 */
	public void logOnce(String format, Object... arguments) {
		logOncePerSubject(arguments[0], format, arguments);
	}

	public void logOncePerSubject(Object subject, String format, Object... arguments) {
		if (this.loggedMessageKeys.add(List.of(format, subject))) {
			logger.info(format, arguments);
		}
	}

}
