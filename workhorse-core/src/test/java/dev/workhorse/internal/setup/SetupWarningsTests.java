package dev.workhorse.internal.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.internal.setup.SetupWarnings.Entry;
import dev.workhorse.internal.worker.Logs;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SetupWarnings}.
 */
class SetupWarningsTests {

	@AutoClose
	private final Logs logs = new Logs();

	private final SetupWarnings warnings = new SetupWarnings();

	@Test
	void referencePageHasARowForEachName() throws IOException {
		List<String> rows = Files.readAllLines(Path.of("../docs/reference/warnings.md"))
			.stream()
			.filter((line) -> line.startsWith("| `"))
			.map((line) -> line.split("`", -1)[1])
			.toList();
		assertThat(rows).isEqualTo(Stream.of(SetupWarning.values()).map(SetupWarning::label).sorted().toList());
	}

	@Test
	void warningIsLoggedAndListedOnceForEachSubject() {
		this.warnings.reportOnce(SetupWarning.DROPPED_CONTEXT, "Order", "Order loses {}", "total");
		this.warnings.reportOnce(SetupWarning.DROPPED_CONTEXT, "Order", "Order loses {}", "tax");
		assertThat(this.logs.warnings()).containsExactly("Order loses total");
		assertThat(this.warnings.list()).containsExactly(new Entry("dropped-context", "Order loses total"));
	}

	@Test
	void dataOfAJobAndExceptionsAreOnlyLogged() {
		this.warnings.report(SetupWarning.MISPLACED_WRITE, "Step '{}' of {}", SetupWarnings.logOnly("mail-ada"),
				"order", new IllegalStateException("ada"));
		assertThat(this.logs.warnings()).containsExactly("Step 'mail-ada' of order");
		assertThat(this.warnings.list()).extracting(Entry::text).containsExactly("Step '...' of order");
	}

	@Test
	void logAndListAreBounded() {
		for (int i = 0; i < 2 * SetupWarnings.MAX_SUBJECTS_PER_KIND; i++) {
			this.warnings.report(SetupWarning.DROPPED_CONTEXT, "{} {}", i, "x".repeat(5_000));
		}
		assertThat(this.logs.warnings()).hasSize(SetupWarnings.MAX_SUBJECTS_PER_KIND);
		assertThat(this.warnings.list()).extracting(Entry::text)
			.hasSize(SetupWarnings.MAX_LISTED_PER_KIND + 1)
			.allMatch((text) -> text.length() <= SetupWarnings.MAX_TEXT_LENGTH)
			.endsWith("The log has 95 more.");
	}

	@Test
	void sharedWarningIsListedOnlyByTheNodesThatExisted() {
		SetupWarnings.shared().report(SetupWarning.DROPPED_CONTEXT, "Order loses its total");
		assertThat(this.warnings.list()).hasSize(1);
		assertThat(new SetupWarnings().list()).isEmpty();
	}

}
