package dev.workhorse.internal.operations.control;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Audit;

/**
 * Ends subscriptions to events.
 */
public final class SubscriptionControl {

	private static final SqlStatement END_SUBSCRIPTION = SqlStatement.load(SubscriptionControl.class,
			"end-subscription.sql");

	private final CallerTransaction transaction;

	public SubscriptionControl(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	public boolean end(String event, String type, Audit audit) {
		return this.transaction.writeAndReportIfChanged("end a subscription", END_SUBSCRIPTION,
				AuditValues.of(audit)
					.addValue("event", Bounds.name("event", event))
					.addValue("type", Bounds.name("type", type)));
	}

}
