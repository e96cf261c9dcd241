package dev.workhorse;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClass.Predicates;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.testsupport.Kind;
import org.jspecify.annotations.NullMarked;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

/**
 * What may see what. The API packages are what applications compile against;
 * {@code internal} holds the parts, which {@code runtime} assembles.
 */
@AnalyzeClasses(packages = "dev.workhorse", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag(Kind.LINT)
class ArchitectureTests {

	private static final String[] API = { "dev.workhorse", "dev.workhorse.conductor..", "dev.workhorse.handler..",
			"dev.workhorse.operations..", "dev.workhorse.payload..", "dev.workhorse.observation..",
			"dev.workhorse.workflow.." };

	/**
	 * It assembles its parts as {@code runtime} does, but was released in an API package.
	 */
	private static final DescribedPredicate<JavaClass> DEFAULT_CODEC = Predicates
		.belongToAnyOf(Jackson2PayloadCodec.class);

	/** All code may report a set-up warning. */
	private static final DescribedPredicate<JavaClass> INTERNALS = Predicates
		.resideInAPackage("dev.workhorse.internal..")
		.and(Predicates.resideOutsideOfPackage("dev.workhorse.internal.setup"));

	@ArchTest
	static final ArchRule packagesHaveNoCycles = slices().matching("dev.(**)")
		.should()
		.beFreeOfCycles()
		.ignoreDependency(DEFAULT_CODEC,
				Predicates.resideInAnyPackage("dev.workhorse.payload.internal", "dev.workhorse.internal.legacy"))
		.allowEmptyShould(true);

	@ArchTest
	static final ArchRule apiDoesNotSeeInternals = noClasses().that()
		.resideInAnyPackage(API)
		.and(DescribedPredicate.not(DEFAULT_CODEC))
		.should()
		.dependOnClassesThat(INTERNALS)
		.because("applications must be able to compile against the API without the parts behind it")
		.allowEmptyShould(true);

	@ArchTest
	static final ArchRule onlyInternalsAndTheAssemblerSeeInternals = classes().that(INTERNALS)
		.should()
		.onlyHaveDependentClassesThat(
				Predicates.resideInAnyPackage("dev.workhorse.internal..", "dev.workhorse.runtime..").or(DEFAULT_CODEC))
		.allowEmptyShould(true);

	@ArchTest
	static final ArchRule workerDoesNotSeeEnqueue = noClasses().that()
		.resideInAPackage("dev.workhorse.internal.worker..")
		.should()
		.dependOnClassesThat()
		.resideInAPackage("dev.workhorse.internal.accept..")
		.because("what accepting and running jobs share belongs in another package")
		.allowEmptyShould(true);

	@ArchTest
	static final ArchRule enqueueDoesNotSeeWorker = noClasses().that()
		.resideInAPackage("dev.workhorse.internal.accept..")
		.should()
		.dependOnClassesThat()
		.resideInAPackage("dev.workhorse.internal.worker..")
		.because("what accepting and running jobs share belongs in another package")
		.allowEmptyShould(true);

	@ArchTest
	static final ArchRule onlyEntryPointsSeeOperations = classes().that()
		.resideInAPackage("dev.workhorse.internal.operations..")
		.should()
		.onlyHaveDependentClassesThat()
		.resideInAnyPackage("dev.workhorse.internal.operations..", "dev.workhorse.internal.workflow..",
				"dev.workhorse.runtime..")
		.because(
				"accepting and running jobs must not depend on the operator's tools; move shared code to a package below both");

	@ArchTest
	static final ArchRule coreDoesNotKnowBoot = noClasses().should()
		.dependOnClassesThat()
		.resideInAPackage("org.springframework.boot..")
		.because("only the auto-configuration knows Spring Boot")
		.allowEmptyShould(true);

	@ArchTest
	static final ArchRule packagesAreNullMarked = classes().should(resideInNullMarkedPackage()).allowEmptyShould(true);

	private static ArchCondition<JavaClass> resideInNullMarkedPackage() {
		return new ArchCondition<>("reside in a package whose package-info.java says @NullMarked") {

			@Override
			public void check(JavaClass item, ConditionEvents events) {
				boolean marked = item.getPackage()
					.tryGetPackageInfo()
					.map((info) -> info.isAnnotatedWith(NullMarked.class))
					.orElse(false);
				events.add(new SimpleConditionEvent(item, marked,
						"No package-info.java with @NullMarked in the package of " + item.getName()));
			}

		};
	}

}
