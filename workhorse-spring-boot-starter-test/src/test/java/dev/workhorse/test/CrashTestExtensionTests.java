package dev.workhorse.test;

import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class CrashTestExtensionTests {

	@Test
	void runThatAnIdeSelectsExistsWithoutTheFirstOne() throws Exception {
		assertThat(runs("three").skip(1).map((run) -> run.getDisplayName(0))).containsExactly("crash 1", "crash 2",
				"crash 3");
	}

	@Test
	void noRunFollowsAFirstOneWhoseSetUpHasFailed() throws Exception {
		Iterator<TestTemplateInvocationContext> runs = runs("three").iterator();
		runs.next().getAdditionalExtensions();
		assertThat(runs).isExhausted();
	}

	@Test
	void negativePointIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> runs("negative")).withMessageContaining("'at'");
	}

	private static Stream<TestTemplateInvocationContext> runs(String method) throws Exception {
		ExtensionContext context = mock();
		given(context.getTestMethod()).willReturn(Optional.of(Samples.class.getDeclaredMethod(method)));
		return new CrashTestExtension().provideTestTemplateInvocationContexts(context);
	}

	interface Samples {

		@CrashTest(maxPoints = 3)
		void three();

		@CrashTest(at = -1)
		void negative();

	}

}
