package dev.workhorse.autoconfigure.internal.handler;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import javax.tools.ToolProvider;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compiles one bean with every kind of handler for each set of annotations.
 */
final class ProxiedHandlers {

	private static final String SOURCE = """
			package proxied;

			import dev.workhorse.autoconfigure.internal.handler.ProxiedWork;
			import dev.workhorse.autoconfigure.internal.handler.ProxiedWork.*;
			import dev.workhorse.event.DurableEventListener;
			import dev.workhorse.handler.*;
			import dev.workhorse.recurring.Recurring;
			import io.micrometer.observation.annotation.Observed;
			import jakarta.validation.constraints.NotNull;
			import org.springframework.cache.annotation.Cacheable;
			import org.springframework.context.annotation.*;
			import org.springframework.resilience.annotation.Retryable;
			import org.springframework.security.access.prepost.PreAuthorize;
			import org.springframework.transaction.annotation.Transactional;
			import org.springframework.validation.annotation.Validated;

			<class>
			public class <name> {

				private final ProxiedWork work;

				public <name>(ProxiedWork work) {
					this.work = work;
				}

				<method> @JobHandler(value = "<name>.plain", transactional = <transactional>)
				public void plain(String order) {
					this.work.plain(order);
				}

				<method> @JobHandler(value = "<name>.steps", transactional = <transactional>)
				public @NotNull String steps(String order, JobContext job) {
					return this.work.steps(order, job);
				}

				<method> @JobHandler(value = "<name>.batch", batch = 10, transactional = <transactional>)
				public void batch(java.util.List<JobItem<String>> items) {
					this.work.batch(items);
				}

				<method> @DurableEventListener(id = "<name>.listener", transactional = <transactional>)
				public void listener(Placed event, JobContext job) {
					this.work.steps(event.order(), job);
				}

				<method> @JobHandler(value = "<name>.recurring", transactional = <transactional>)
				@Recurring(every = "P300D")
				public void recurring(JobContext job) {
					this.work.steps("<name>.recurring", job);
				}

				public record Placed(String order) {
				}

			}
			""";

	private ProxiedHandlers() {
	}

	static URLClassLoader compile(List<Variant> variants, Path directory) throws IOException {
		List<String> arguments = new ArrayList<>(List.of("-proc:none", "-parameters", "-cp",
				System.getProperty("java.class.path"), "-d", directory.toString()));
		for (Variant variant : variants) {
			String source = SOURCE.replace("<name>", variant.name())
				.replace("<class>", variant.onClass())
				.replace("<method>", variant.onMethods())
				.replace("<transactional>", String.valueOf(variant.transactional()));
			arguments.add(Files.writeString(directory.resolve(variant.name() + ".java"), source).toString());
		}
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
			.isZero();
		return new URLClassLoader(new URL[] { directory.toUri().toURL() }, ProxiedHandlers.class.getClassLoader());
	}

	record Variant(String name, String onClass, String onMethods, boolean transactional) {

		@Override
		public String toString() {
			return "%s %s%s".formatted(this.onClass, this.onMethods, (this.transactional) ? " transactional" : "");
		}

	}

}
