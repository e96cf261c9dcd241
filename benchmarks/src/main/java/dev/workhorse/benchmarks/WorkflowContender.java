package dev.workhorse.benchmarks;

/**
 * Runs workflows of empty tasks. Each method starts one and returns when its end is
 * stored.
 */
interface WorkflowContender extends AutoCloseable {

	/** One workflow that stores the value of each step. */
	void steps(int count);

	/** Tasks, each of which starts when the one before has succeeded. */
	void chain(int length);

	/** Tasks that run concurrently, and a continuation after all of them. */
	void fanOut(int width);

	@Override
	void close();

}
