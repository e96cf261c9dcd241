/**
 * Testing applications with durable jobs: {@link dev.workhorse.test.JobTester} runs them,
 * and {@link dev.workhorse.test.JobsAssert} verifies what was enqueued.
 */
@NullMarked
package dev.workhorse.test;

import org.jspecify.annotations.NullMarked;
