/**
 * Decides how far back repeated index scans read. This keeps them fast while a long
 * transaction holds an old snapshot, which keeps vacuum from removing dead index entries.
 * <p>
 * Under an old snapshot, a job may have to wait for the next full scan in two cases. It
 * was committed more than 10 seconds after its due time. Or it has been due for that
 * long, and is then released, recovered, retried by an operator or unblocked by its
 * prerequisites. The wait grows with the number of jobs that have run since the snapshot:
 * up to 5 seconds after 100,000 jobs, and never more than a minute.
 */
@NullMarked
package dev.workhorse.internal.worker.scan;

import org.jspecify.annotations.NullMarked;
