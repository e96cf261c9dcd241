package dev.workhorse.internal.operations.start;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.internal.api.JobField;
import dev.workhorse.internal.job.RunOptions;
import dev.workhorse.internal.observation.TraceContext;
import dev.workhorse.internal.sql.SqlValues;
import org.jspecify.annotations.Nullable;

/**
 * The values that a copy takes from its original. Attempts, retry policy and timeout are
 * {@code null} unless the original's request set them, so that the handler's settings
 * apply to the copy as they did to the original.
 *
 * @param queue the queue
 * @param concurrencyKey the concurrency key
 * @param tags the tags
 * @param context the values that interceptors have stored, such as a tenant
 * @param priority the priority
 * @param maxAttempts the max number of attempts
 * @param retryPolicy the delay between attempts
 * @param executionTimeout how long one attempt may take
 */
public record Inheritance(String queue, @Nullable String concurrencyKey, List<String> tags, Map<String, String> context,
		int priority, @Nullable Integer maxAttempts, @Nullable RetryPolicy retryPolicy,
		@Nullable Duration executionTimeout) {

	static Inheritance read(ResultSet row) throws SQLException {
		RunOptions options = RunOptions.parse(row.getString("options"));
		return new Inheritance(row.getString("queue"), row.getString("concurrency_key"), SqlValues.texts(row, "tags"),
				TraceContext.read(row.getString("trace_context")), row.getInt("priority"),
				(options.isGiven(JobField.MAX_ATTEMPTS)) ? options.maxAttempts() : null,
				(options.isGiven(JobField.RETRY_POLICY)) ? options.retryPolicy() : null, options.executionTimeout());
	}

	EnqueueOptions.Schedulable addTo(EnqueueOptions.Schedulable options, boolean keepOptions) {
		EnqueueOptions.Schedulable copied = options.queue(this.queue);
		if (!this.tags.isEmpty()) {
			copied = copied.tags(this.tags.toArray(String[]::new));
		}
		return (keepOptions) ? addKeptOptionsTo(copied) : copied;
	}

	private EnqueueOptions.Schedulable addKeptOptionsTo(EnqueueOptions.Schedulable options) {
		EnqueueOptions.Schedulable copied = options.priority(this.priority);
		if (this.maxAttempts != null) {
			copied = copied.maxAttempts(this.maxAttempts);
		}
		if (this.retryPolicy != null) {
			copied = copied.retryPolicy(this.retryPolicy);
		}
		return (this.executionTimeout != null) ? copied.executionTimeout(this.executionTimeout) : copied;
	}

}
