package dev.workhorse.docs.guide;

import dev.workhorse.JobType;

// tag::payload[]
@JobType("order.mail")
record SendMail(long orderId, String template) {
}
// end::payload[]
