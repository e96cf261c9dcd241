package dev.workhorse;

/**
 * The fields in which requests can differ, in the order of hashing.
 */
public enum JobField {

	/** The concurrency key. */
	CONCURRENCY_KEY("concurrencyKey"),

	/** The time after which no attempt starts. */
	DEADLINE("deadline"),

	/** How long to wait before the first attempt. */
	DELAY("delay"),

	/** How long one attempt may take. */
	EXECUTION_TIMEOUT("executionTimeout"),

	/** The number of attempts. */
	MAX_ATTEMPTS("maxAttempts"),

	/** The mode of the key. */
	MODE("mode"),

	/** The payload of the handler. */
	PAYLOAD("payload"),

	/** The priority; higher ones run first. */
	PRIORITY("priority"),

	/** The queue. */
	QUEUE("queue"),

	/** The delay between attempts. */
	RETRY_POLICY("retryPolicy"),

	/** The requested run time. */
	RUN_AT("runAt"),

	/** The labels. */
	TAGS("tags"),

	/** How long an idempotency key is held. */
	TTL("ttl"),

	/** The job type. */
	TYPE("type"),

	/** How long a throttled or debounced key is held. */
	WINDOW("window"),

	/** The jobs that must succeed first. */
	AFTER("after"),

	/** The jobs that must end first. */
	AFTER_END("afterEnd"),

	/** The members of a group. */
	MEMBERS("members");

	private final String label;

	JobField(String label) {
		this.label = label;
	}

	/**
	 * The name that is shown in a conflict and stored.
	 * @return the name
	 */
	public String label() {
		return this.label;
	}

}
