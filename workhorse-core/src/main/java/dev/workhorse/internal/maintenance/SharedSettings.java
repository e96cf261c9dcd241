package dev.workhorse.internal.maintenance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Stores the settings of this node that concern the whole store: its retentions, those of
 * its handlers, and its ordered queues. Statements read them from the table
 * {@code declaration}, so they apply on every node, even while this one is down. Running
 * nodes renew their leases, and {@code end-settings.sql} says what ends them afterwards.
 */
public final class SharedSettings {

	/**
	 * The name under which {@link DueCleanUps} reports settings with an expired lease.
	 */
	static final String KIND = "settings";

	private static final Logger logger = LoggerFactory.getLogger(SharedSettings.class);

	private static final SqlStatement DECLARE_SETTINGS = SqlStatement.load(SharedSettings.class,
			"declare-settings.sql");

	private static final SqlStatement END_SETTINGS = SqlStatement.load(SharedSettings.class, "end-settings.sql");

	/** Keeps a restart from ending a setting. */
	private static final Duration LEASE_MARGIN = Duration.ofMinutes(10);

	private final SchemaJdbc jdbc;

	private final Node node;

	private final String declarer;

	private final Duration lease;

	private final Set<String> loggedLongerTimes = new HashSet<>();

	private volatile Own own;

	private boolean afterBreak = true;

	/**
	 * Create the settings for one job store.
	 * @param reviewInterval the longest time between two calls of {@link #declare}
	 */
	public SharedSettings(SchemaJdbc jdbc, Node node, Duration reviewInterval) {
		this.jdbc = jdbc;
		this.node = node;
		this.declarer = (node.application() + ((node.runsJobs()) ? " workers" : " nodes without a worker")).strip();
		this.lease = reviewInterval.plus(LEASE_MARGIN);
		this.own = new Own(retentions(), List.of(), List.of());
	}

	Node node() {
		return this.node;
	}

	private List<Setting> retentions() {
		RetentionSettings retention = this.node.retention();
		List<Setting> settings = new ArrayList<>();
		addRetention(settings, "succeeded", retention.succeeded());
		addRetention(settings, "failed", retention.failed());
		// A row of its own, because it ends when the setting is removed, while a long
		// time for closed dead letters stays.
		addRetention(settings, "open-letters", retention.failed());
		addRetention(settings, "cancelled", retention.cancelled());
		addRetention(settings, "events", retention.events());
		return settings;
	}

	private void addRetention(List<Setting> settings, String subject, @Nullable Duration time) {
		if (time != null) {
			long millis = time.toMillis();
			long day = Duration.ofDays(1).toMillis();
			String name = subject + "=" + ((millis % day != 0) ? millis + "ms" : millis / day + "d") + " of "
					+ this.declarer;
			settings.add(new Setting("retention", name,
					JsonNodeFactory.instance.objectNode().put("of", subject).put("ms", millis).toString(),
					this.declarer));
		}
	}

	/**
	 * Add what is known only at the node's start.
	 * @param orderByQueue whether each of the node's queues is ordered
	 */
	public void include(Map<String, Boolean> orderByQueue, Collection<HandlerDefinition> handlers) {
		List<Setting> settings = retentions();
		List<String> unorderedQueues = new ArrayList<>();
		List<String> plainTypes = new ArrayList<>();
		String declaredBy = (this.node.runsJobs()) ? this.declarer : "";
		orderByQueue.forEach((queue, ordered) -> {
			if (ordered) {
				settings.add(new Setting("ordered-queue", queue, "{}", declaredBy));
			}
			else {
				unorderedQueues.add(queue);
			}
		});
		for (HandlerDefinition handler : handlers) {
			// Only a node with the handler lets a job succeed, so that time is left out.
			ObjectNode times = JsonNodeFactory.instance.objectNode();
			put(times, "failed", handler.retention().failed());
			put(times, "cancelled", handler.retention().cancelled());
			if (times.isEmpty()) {
				plainTypes.add(handler.type());
			}
			else {
				settings.add(new Setting("handler-retention", handler.type(), times.toString(), declaredBy));
			}
		}
		this.own = (this.node.runsJobs()) ? new Own(settings, unorderedQueues, plainTypes)
				: new Own(settings, List.of(), List.of());
	}

	private static void put(ObjectNode times, String state, @Nullable Duration time) {
		if (time != null) {
			times.put(state, time.toMillis());
		}
	}

	/**
	 * Store the settings, or extend their leases. A node without any sends no statement.
	 */
	public synchronized void declare() {
		List<Setting> settings = this.own.settings();
		if (settings.isEmpty()) {
			return;
		}
		MapSqlParameterSource values = new MapSqlParameterSource("after_break", this.afterBreak)
			.addValue("lease_s", this.lease.toSeconds())
			.addValue("kinds", SqlArrays.of("text", settings, Setting::kind))
			.addValue("names", SqlArrays.of("text", settings, Setting::name))
			.addValue("settings", SqlArrays.of("text", settings, Setting::value))
			.addValue("declarers", SqlArrays.of("text", settings, Setting::declaredBy));
		this.afterBreak = true;
		List<String> longerTimes = this.jdbc.query(DECLARE_SETTINGS, values, (row, index) -> row.getString("name"));
		this.afterBreak = false;
		for (String name : longerTimes) {
			if (this.loggedLongerTimes.add(name)) {
				logger.info("The stored retention '{}' applies, because it is longer than this node's. "
						+ "To shorten it, set the shorter time on those nodes", PrintableText.of(name));
			}
		}
	}

	/**
	 * End the stored settings that this node has replaced, and return whether there were
	 * any. Call {@link #declare} first.
	 */
	boolean endReplaced() {
		Own current = this.own;
		return this.jdbc.update(END_SETTINGS,
				new MapSqlParameterSource("declarer", this.declarer).addValue("runs_jobs", this.node.runsJobs())
					.addValue("lease_s", this.lease.toSeconds())
					.addValue("names", SqlArrays.of("text", current.settings(), Setting::name))
					.addValue("unordered_queues", SqlArrays.text(current.unorderedQueues()))
					.addValue("plain_types", SqlArrays.text(current.plainTypes()))) > 0;
	}

	/**
	 * The node whose settings are stored.
	 *
	 * @param application the name and the active profiles of its application
	 * @param runsJobs whether it has a worker
	 * @param retention the times that it has set
	 */
	public record Node(String application, boolean runsJobs, RetentionSettings retention) {

	}

	/**
	 * The settings of this node, and those that its worker lacks.
	 *
	 * @param settings the rows to store
	 * @param unorderedQueues the queues that it works on without order
	 * @param plainTypes the job types that it runs without a retention of their own
	 */
	private record Own(List<Setting> settings, List<String> unorderedQueues, List<String> plainTypes) {

	}

	private record Setting(String kind, String name, String value, String declaredBy) {

	}

}
