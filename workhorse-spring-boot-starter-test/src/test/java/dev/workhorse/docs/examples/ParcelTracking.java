package dev.workhorse.docs.examples;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;

import org.springframework.stereotype.Component;

@Component
class ParcelTracking {

	final Set<String> delivered = new HashSet<>();

	// tag::poll[]
	@JobHandler("parcel.track")
	void track(String parcel, JobContext job) {
		for (int round = 0; round < 100; round++) {
			if (job.effect("ask " + round, Boolean.class, () -> isDelivered(parcel))) {
				return;
			}
			job.sleep("wait " + round, Duration.ofHours(1));
		}
		throw new PermanentFailureException("The parcel has not arrived");
	}
	// end::poll[]

	private boolean isDelivered(String parcel) {
		return this.delivered.contains(parcel);
	}

}
