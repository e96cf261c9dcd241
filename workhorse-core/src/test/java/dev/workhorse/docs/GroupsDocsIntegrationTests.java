package dev.workhorse.docs;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.DOCS)
class GroupsDocsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Workhorse node = database.builder()
		.manual()
		.handler(HandlerDefinition.of("invoice.render", Integer.class, (number, job) -> number + ".pdf"))
		.handler(HandlerDefinition.of("invoice.mail", Integer.class, (number, job) -> null))
		.build();

	@Test
	void queryForARollbackListsBlockedDependentsUntilTheyHaveRun() {
		String page = Docs.page("../CHANGELOG.md");
		String held = page.split("### Roll back to 0.2.0", 2)[1].split("```(sql)?", 3)[1];
		Queue queue = this.node.queue();
		UUID pdf = queue.enqueue("invoice.render", 4712);
		UUID mail = queue.enqueue("invoice.mail", 4712, EnqueueOptions.defaults().after(pdf));
		assertThat(database.jdbc().queryForList(held)).extracting((job) -> job.get("job_id")).containsExactly(mail);
		runDue();
		assertThat(database.jdbc().queryForList(held)).isEmpty();
	}

	private List<UUID> runDue() {
		this.node.start();
		List<UUID> ran = Stream.generate(this.node::runNext)
			.takeWhile(Optional::isPresent)
			.map((run) -> run.orElseThrow().jobId())
			.toList();
		this.node.stop(Duration.ZERO);
		return ran;
	}

}
