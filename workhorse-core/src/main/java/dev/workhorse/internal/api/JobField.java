package dev.workhorse.internal.api;

/**
 * The fields of a request that are compared to tell a repeat from a conflict. The
 * constants are declared in the order in which the fields are hashed.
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

	/** The maximum number of attempts. */
	MAX_ATTEMPTS("maxAttempts"),

	/** How the key is used: for idempotency, debounce or throttle. */
	MODE("mode"),

	/**
	 * The payload that is passed to the job's handler.
	 */
	PAYLOAD("payload"),

	/** The priority; higher ones run first. */
	PRIORITY("priority"),

	/** The queue. */
	QUEUE("queue"),

	/** The delay between attempts. */
	RETRY_POLICY("retryPolicy"),

	/** The requested run time. */
	RUN_AT("runAt"),

	/** The tags of the job. */
	TAGS("tags"),

	/** The time to live of an idempotency key. */
	TTL("ttl"),

	/** The job type. */
	TYPE("type"),

	/** The length of a throttle or debounce window. */
	WINDOW("window"),

	/** The jobs that must succeed first. */
	AFTER("after"),

	/** The jobs that must end first. */
	AFTER_END("afterEnd"),

	/**
	 * The member jobs of a group, which is a set of jobs that are enqueued together with
	 * a callback job.
	 */
	MEMBERS("members");

	private final String label;

	JobField(String label) {
		this.label = label;
	}

	/**
	 * The name of the field as it is stored, and as a conflict reports it.
	 * @return the name
	 */
	public String label() {
		return this.label;
	}

}
