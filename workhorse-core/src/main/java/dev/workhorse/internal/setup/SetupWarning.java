package dev.workhorse.internal.setup;

/**
 * The warnings about an application's set-up. Each is a fact that causes harm, and has a
 * row in {@code docs/reference/warnings.md}. Applications silence a warning by its name,
 * so a released name never changes.
 */
public enum SetupWarning {

	ANONYMOUS_ACCESS("anonymous-access"),

	BLANK_PEPPER("blank-pepper"),

	COMMIT_ON_FAILURE("commit-on-failure"),

	DATABASE_ENCODING("database-encoding"),

	DISABLED_TRIGGERS("disabled-triggers"),

	DROPPED_CONTEXT("dropped-context"),

	HIBERNATE_JSON("hibernate-json"),

	HIDDEN_HANDLER("hidden-handler"),

	IGNORED_TRANSACTION_SETTINGS("ignored-transaction-settings"),

	INHERITED_JOB_KEY("inherited-job-key"),

	JACKSON_AMBIGUITY("jackson-ambiguity"),

	LITERAL_PLACEHOLDER("literal-placeholder"),

	MISPLACED_WRITE("misplaced-write"),

	MISSED_EVENT("missed-event"),

	MISSING_STORE("missing-store"),

	PAYLOAD_LOSS("payload-loss"),

	PAYLOAD_MAPPER("payload-mapper"),

	PROPERTIES("properties"),

	REPLICA_IDENTITY("replica-identity"),

	ROW_SECURITY("row-security"),

	SHARED_DEBOUNCE_KEY("shared-debounce-key"),

	SKIPPED_MONTHS("skipped-months"),

	UNINTERCEPTED_BATCHES("unintercepted-batches"),

	UNKNOWN_TIME_ZONE("unknown-time-zone"),

	UNREAD_JSON("unread-json"),

	UNSEEN_TRANSACTION("unseen-transaction"),

	UNSUPPORTED_VERSION("unsupported-version");

	private final String label;

	SetupWarning(String label) {
		this.label = label;
	}

	public String label() {
		return this.label;
	}

	public String loggerName() {
		return "dev.workhorse.setup." + this.label;
	}

}
