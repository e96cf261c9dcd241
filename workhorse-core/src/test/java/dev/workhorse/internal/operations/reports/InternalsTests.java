package dev.workhorse.internal.operations.reports;

import javax.sql.DataSource;

import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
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
		assertThat(Internals.of(this.node).jobs()).isSameAs(this.node.jobs());
	}

	@Test
	void spyHasThePartsOfItsOriginal() {
		assertThat(Internals.of(spy(this.node))).isSameAs(Internals.of(this.node));
	}

	@Test
	void mockIsRefusedWithTheCure() {
		assertThatIllegalStateException().isThrownBy(() -> Internals.of(mock(Workhorse.class)))
			.withMessageContaining("workhorse.enabled=false");
	}

}
