/**
 * Work for an operator: an outage that heals, a refund to approve, a shipment that is
 * stuck, and jobs to pause, slow down or move. Each job has its customer as concurrency
 * key, so that you can find and erase her data.
 */
@NullMarked
package dev.workhorse.sample.oncall;

import org.jspecify.annotations.NullMarked;
