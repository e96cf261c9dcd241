package dev.workhorse.internal.operations.reports;

import javax.sql.DataSource;

import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;

/**
 * Tests for {@link Internals}.
 */
class InternalsTests {

	private final Workhorse node = Workhorse.builder(mock(DataSource.class)).build();

	@Test
	void accessorCannotBeReplaced() {
		assertThatIllegalStateException().isThrownBy(() -> Internals.register((workhorse) -> null));
		assertThat(Internals.of(this.node).findReports()).isPresent();
	}

	@Test
	void spyHasThePartsOfItsOriginal() {
		assertThat(Internals.of(spy(this.node))).isSameAs(Internals.of(this.node));
	}

	@Test
	void mockHasNoJobStore() {
		Internals internals = Internals.of(mock(Workhorse.class));
		assertThat(internals.findReports()).isEmpty();
		assertThatRuntimeException().isThrownBy(internals::reports).withMessageContaining("no job store");
		assertThatRuntimeException().isThrownBy(internals::jobStarts).withMessageContaining("no job store");
	}

}
