/**
 * The racing test. In each {@code Round}, several {@code Caller} threads draw calls
 * against two nodes with real workers. The {@code History} records the calls, the runs of
 * handlers and, through triggers, every committed change of a job. Once all jobs have
 * ended, each {@code Feature} checks its rules on that history: nothing ran twice, early,
 * out of order or after its cancellation, nothing waits for ever, counts are true, and
 * the server logged no deadlock. Calls use each isolation level, and half of the rounds
 * run under an old snapshot.
 * <p>
 * To add a feature, write one class like {@code Pauses} and list it in
 * {@code Feature.all()}.
 * <p>
 * A rule must hold for every interleaving. All times come from one machine's clock, and
 * prove only this much:
 * <ul>
 * <li>A change is invisible to others before its {@code at}. It may stay so for long.
 * <li>The changes of a call are visible after its {@code end}.
 * <li>A transaction sees what was visible at its {@code transactionStart}.
 * </ul>
 */
@NullMarked
package dev.workhorse.racing;

import org.jspecify.annotations.NullMarked;
