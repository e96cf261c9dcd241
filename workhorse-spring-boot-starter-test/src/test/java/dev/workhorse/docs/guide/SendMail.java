package dev.workhorse.docs.guide;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.JobType;

// tag::payload[]
@JobType("order.mail")
record SendMail(@ConcurrencyKey String customer, long orderId, String template) {
}
// end::payload[]
