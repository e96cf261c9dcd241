package dev.workhorse.autoconfigure.internal.golive;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A setting of PostgreSQL, as the application's sessions have it. Its source decides how
 * to change it, because a change at a lower level would have no effect.
 *
 * @param name its name
 * @param value its value, in its base unit
 * @param source where it is set, as {@code pg_settings} says
 */
record Setting(String name, String value, String source) {

	boolean isOff() {
		return this.value.equals("off");
	}

	int number() {
		return Integer.parseInt(this.value);
	}

	/**
	 * Say how to change the setting for the application's sessions.
	 */
	Fix changeForSessions(String value) {
		return changeForSessions(Map.of(this, value));
	}

	/**
	 * Say how to change several settings for the application's sessions.
	 * @param values without units, which would need quotes in SQL and none in a URL
	 */
	static Fix changeForSessions(Map<Setting, String> values) {
		List<String> ofClient = new ArrayList<>();
		List<String> statements = new ArrayList<>();
		values.forEach((setting, value) -> {
			switch (setting.source) {
				case "client", "session" -> ofClient.add(setting.name + "=" + value);
				case "database user" ->
					statements.add("alter role session_user in database your_database set %s = '%s';"
						.formatted(setting.name, value));
				default -> statements.add("alter role session_user set %s = '%s';".formatted(setting.name, value));
			}
		});
		Stream<Fix> inApplication = ofClient.stream()
			.map((assignment) -> Fix.of("Set %s where your application sets it now: in the options of the JDBC URL, "
					+ "or in the pool's init SQL.", assignment));
		Stream<Fix> inDatabase = Stream.of(String.join(" ", statements))
			.filter((sql) -> !sql.isEmpty())
			.map((sql) -> Fix.of("Sign in as your application's database user, run %s and restart the nodes."
					+ ((sql.contains("your_database")) ? " Put your database's name in place of your_database." : ""),
					sql));
		return Stream.concat(inApplication, inDatabase).reduce(Fix::and).orElseThrow();
	}

	/**
	 * Say how to change a setting that the server reloads.
	 */
	Fix changeOnServer(String value) {
		// PostgreSQL refuses both statements in one command.
		return changeOnCommandLine(value)
			.orElseGet(() -> Fix.of("As a superuser, run %s and then run %s or change it in your provider's console.",
					alterSystem(value), "select pg_reload_conf();"));
	}

	/**
	 * Say how to change a setting that the server reads only at its start.
	 */
	Fix changeWithRestart(String value) {
		return changeOnCommandLine(value).orElseGet(
				() -> Fix.of("As a superuser, run %s and restart PostgreSQL, or change it in your provider's console.",
						alterSystem(value)));
	}

	private Optional<Fix> changeOnCommandLine(String value) {
		return (this.source.equals("command line"))
				? Optional.of(Fix.of("Set %s on PostgreSQL's command line, and restart it.", this.name + "=" + value))
				: Optional.empty();
	}

	private String alterSystem(String value) {
		return "alter system set %s = %s;".formatted(this.name, value);
	}

}
