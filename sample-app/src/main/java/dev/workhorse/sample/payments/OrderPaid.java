package dev.workhorse.sample.payments;

import java.math.BigDecimal;

/**
 * An order was paid. Published once for each order, however often the provider reports
 * it.
 *
 * @param orderId the order that was paid
 * @param amount how much was paid
 */
record OrderPaid(String orderId, BigDecimal amount) {

}
