package dev.workhorse.operations;

import java.util.List;
import java.util.UUID;

/**
 * The result of {@link Jobs#retry}. Do not implement this interface: later versions may
 * add methods.
 */
public interface Retry {

	/**
	 * Return the jobs that this call retried: the dead letter, and the parents and
	 * children that were retried with it.
	 * @return the job ids, empty for a {@linkplain #isRepeat() repeat}
	 */
	List<UUID> jobIds();

	/**
	 * Return whether an earlier call with the same request id already retried the job.
	 * @return {@code true} if this call changed nothing
	 */
	boolean isRepeat();

}
