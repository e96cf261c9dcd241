package dev.workhorse.internal.recurring;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.PrintableText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored time zones that this JVM lacks. Their recurring jobs are left to nodes with
 * newer time zone data.
 */
final class UnknownZones {

	private static final Logger logger = LoggerFactory.getLogger(UnknownZones.class);

	private final Set<String> zones = ConcurrentHashMap.newKeySet();

	static @Nullable ZoneId find(String zone) {
		try {
			return ZoneId.of(zone);
		}
		catch (DateTimeException ex) {
			return null;
		}
	}

	/**
	 * Whether this node must skip a zone. Remembers it, and warns the first time.
	 */
	boolean skip(String zone) {
		boolean unknown = find(zone) == null;
		if (unknown && this.zones.add(zone)) {
			logger.warn(
					"This JVM does not know the time zone '{}', so this node skips its recurring jobs. Update the JVM",
					PrintableText.of(zone));
		}
		return unknown;
	}

	List<String> names() {
		return List.copyOf(this.zones);
	}

}
