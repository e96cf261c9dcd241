package dev.workhorse.docs;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.zip.CRC32;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.runtime.Workhorse;

class SpreadJobs {

	private final Workhorse workhorse;

	SpreadJobs(Workhorse workhorse) {
		this.workhorse = workhorse;
	}

	UUID send(Newsletter mail) {
		return this.workhorse.inStore("mail", () -> this.workhorse.queue().enqueue(mail));
	}

	// tag::hash[]
	UUID track(Scan scan) {
		return this.workhorse.inStore(storeOf(scan.parcel()), () -> this.workhorse.queue().enqueue(scan));
	}

	// Never change the hash, the number or the names: they say where each key is.
	static String storeOf(String parcel) {
		CRC32 hash = new CRC32();
		hash.update(parcel.getBytes(StandardCharsets.UTF_8));
		return "scans" + (hash.getValue() % 4);
	}

	@JobType(value = "parcel.scan", queue = "scans")
	record Scan(@JobKey String id, String parcel) {
	}
	// end::hash[]

	@JobType(value = "newsletter.send", queue = "mail")
	record Newsletter(@JobKey long issue, @JobKey long reader) {
	}

}
