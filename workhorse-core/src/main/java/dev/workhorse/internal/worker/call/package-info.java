/**
 * Calls handlers for one attempt or a batch. A call passes through these classes, in this
 * order:
 * <ol>
 * <li>{@code AttemptRunner} turns claimed jobs into attempts.</li>
 * <li>{@code CallSupervisor} controls the sequence: it begins the attempts, starts the
 * timeout, makes the call, and reports and records the results.</li>
 * <li>{@code HandlerInvoker} reads the payload, invokes the handler, and turns its return
 * value or exception into a result.</li>
 * <li>{@code CurrentCall} tells the code on the handler's thread about its attempt.</li>
 * <li>In Spring, {@code AdvisedCall} follows the call through the bean's proxies.</li>
 * </ol>
 */
@NullMarked
package dev.workhorse.internal.worker.call;

import org.jspecify.annotations.NullMarked;
