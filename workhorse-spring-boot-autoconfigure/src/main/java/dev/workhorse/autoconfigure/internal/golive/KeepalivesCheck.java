package dev.workhorse.autoconfigure.internal.golive;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * PostgreSQL notices a vanished client within ten minutes.
 */
final class KeepalivesCheck extends Check {

	private static final long MAX_SECONDS = 600;

	KeepalivesCheck() {
		super("keepalives", "See that the program which this node connects to sends TCP keepalives. In PgBouncer, "
				+ "set tcp_keepidle = 20, tcp_keepintvl = 10 and tcp_keepcnt = 3.");
	}

	@Override
	Finding run(Facts facts) {
		Database database = facts.database();
		if (database.isPooled()) {
			return unknown("A pooler is in between, so PostgreSQL's keepalives do not reach this node.");
		}
		// For the default of 0, PostgreSQL shows the socket's value if it can read that.
		Setting idle = database.setting("tcp_keepalives_idle");
		Setting interval = database.setting("tcp_keepalives_interval");
		Setting count = database.setting("tcp_keepalives_count");
		if (Stream.of(idle, interval, count).anyMatch((setting) -> setting.number() <= 0)) {
			return unknown("PostgreSQL does not tell the keepalives of this connection.");
		}
		long seconds = idle.number() + (long) interval.number() * count.number();
		if (seconds <= MAX_SECONDS) {
			return Finding.met("PostgreSQL notices a vanished client after %d s.".formatted(seconds));
		}
		Map<Setting, String> values = new LinkedHashMap<>();
		values.put(idle, "20");
		values.put(interval, "10");
		values.put(count, "3");
		values.put(database.setting("tcp_user_timeout"), "50000");
		return Finding.open("The open transactions of a vanished node keep their locks for %d minutes."
			.formatted(Duration.ofSeconds(seconds).toMinutes()), Setting.changeForSessions(values));
	}

}
