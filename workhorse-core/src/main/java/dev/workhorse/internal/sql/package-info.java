/**
 * SQL statements as resources, and their parameters and results.
 * <p>
 * {@code job_run} changes faster than PostgreSQL analyzes it, so plans must not depend on
 * estimates. {@code BatchCostIntegrationTests} counts the rows read, including with plans
 * made for empty tables.
 * <ul>
 * <li>Look up each row of a batch with {@code cross join lateral}, and pass its values on
 * instead of joining again.
 * <li>Find rows again by {@code ctid} alone, and a running job by {@code worker is not
 * null}. A condition on {@code state} attracts a partial index; {@code concat(state)}
 * hides it from the planner.
 * <li>In a lookup by id, hide any condition that implies that of a partial index. If the
 * index was empty at the last analyze, the planner would read all of it ({@code
 * StaleStatisticsGrowthIntegrationTests}).
 * <li>Inside {@code or}, {@code case} or a select list, use a scalar subquery. For {@code
 * exists}, PostgreSQL 18 reads the whole table.
 * <li>Materialize lookups before joining them to the table that they change. A large
 * statement that joins a table instead needs {@code plannedAnew()}.
 * <li>Run recursive queries and large selections through {@code
 * CallerTransaction.writeMany} or {@code queryMany}, which turn JIT off. PostgreSQL would
 * spend seconds compiling them. The embedded PostgreSQL has no JIT, so only a packaged
 * server shows this.
 * <li>The starter's worker connections disable sequential and bitmap scans and force
 * generic plans, since planning costs more than a small claim.
 * <li>The application's pool lacks these settings, so PostgreSQL plans many statements at
 * each call, above all those with arrays. Give such a statement {@code
 * withGenericPlan()}, run it through {@code SchemaJdbc.withGenericPlans()}, or put the
 * settings on the stored function ({@code ApplicationPlansIntegrationTests}).
 * </ul>
 */
@NullMarked
package dev.workhorse.internal.sql;

import org.jspecify.annotations.NullMarked;
