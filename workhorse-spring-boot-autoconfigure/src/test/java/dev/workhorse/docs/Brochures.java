package dev.workhorse.docs;

import java.util.List;
import java.util.UUID;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;

import org.springframework.stereotype.Component;

@Component
class Brochures {

	private final Conductor conductor;

	private final Renderer renderer;

	Brochures(Conductor conductor, Renderer renderer) {
		this.conductor = conductor;
		this.renderer = renderer;
	}

	// tag::dedupe[]
	InvokeResult submit(String orderId, List<String> pages) {
		return this.conductor.invokeWithResult("brochure.render", pages, InvokeOptions.dedupeKey(orderId));
	}

	@JobHandler("brochure.render")
	void render(List<String> pages, JobContext job) {
		for (String page : pages) {
			if (job.isSuperseded()) {
				return; // a newer job renders the corrected pages
			}
			this.renderer.render(job.jobId(), page);
		}
	}
	// end::dedupe[]

	interface Renderer {

		void render(UUID document, String page);

	}

}
