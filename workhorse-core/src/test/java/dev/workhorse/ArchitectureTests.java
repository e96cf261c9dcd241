package dev.workhorse;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClass.Predicates;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.workhorse.docs.Docs;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.testsupport.Kind;
import org.jspecify.annotations.NullMarked;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks which packages may import which. The API packages are what applications compile
 * against; {@code internal} holds the parts, which {@code runtime} assembles.
 */
@AnalyzeClasses(packages = "dev.workhorse", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag(Kind.LINT)
class ArchitectureTests {

	private static final String INTERNAL_PREFIX = "dev.workhorse.internal.";

	private static final String[] API = { "dev.workhorse", "dev.workhorse.conductor..", "dev.workhorse.handler..",
			"dev.workhorse.operations..", "dev.workhorse.payload..", "dev.workhorse.observation..",
			"dev.workhorse.workflow.." };

	/**
	 * It assembles its parts as {@code runtime} does, but applications create it.
	 */
	private static final DescribedPredicate<JavaClass> DEFAULT_CODEC = Predicates
		.belongToAnyOf(Jackson2PayloadCodec.class);

	/** Belongs to the API's classes, which call it and which it calls. */
	private static final DescribedPredicate<JavaClass> INSIDE_OF_API = Predicates
		.resideInAPackage("dev.workhorse.internal.api");

	/** All code may report a set-up warning. */
	private static final DescribedPredicate<JavaClass> INTERNALS = Predicates
		.resideInAPackage("dev.workhorse.internal..")
		.and(Predicates.resideOutsideOfPackage("dev.workhorse.internal.setup"))
		.and(DescribedPredicate.not(INSIDE_OF_API));

	@ArchTest
	static final ArchRule packagesHaveNoCycles = slices().matching("dev.(**)")
		.should()
		.beFreeOfCycles()
		.ignoreDependency(Predicates.resideOutsideOfPackage("dev.workhorse.internal.."), INSIDE_OF_API)
		.ignoreDependency(DEFAULT_CODEC,
				Predicates.resideInAnyPackage("dev.workhorse.payload.internal", "dev.workhorse.internal.storeddata"))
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

	@ArchTest
	static void mapInTheDocsNamesEveryPackageOnce(JavaClasses classes) {
		assertThat(new PackageMap(Docs.page("architecture.md")).packages()).as("packages in docs/architecture.md")
			.containsExactlyInAnyOrderElementsOf(
					classes.stream().map(ArchitectureTests::nameOnMap).flatMap(Optional::stream).distinct().toList());
	}

	@ArchTest
	static void importsFollowTheMapInTheDocs(JavaClasses classes) {
		assertThat(importsAgainst(Docs.page("architecture.md"), classes))
			.as("imports that the map in docs/architecture.md does not allow; move the code, or change the map")
			.isEmpty();
	}

	@ArchTest
	static void mapWithTwoPackagesInTheWrongOrderIsRefused(JavaClasses classes) {
		String page = Docs.page("architecture.md")
			.replace("worker.recording, worker.attempt", "worker.attempt, worker.recording");
		assertThat(importsAgainst(page, classes)).containsExactly("worker.recording imports worker.attempt");
	}

	private static Set<String> importsAgainst(String page, JavaClasses classes) {
		Set<List<String>> imports = new HashSet<>();
		for (JavaClass importer : classes) {
			nameOnMap(importer).ifPresent((from) -> importer.getDirectDependenciesFromSelf()
				.forEach((dependency) -> nameOnMap(dependency.getTargetClass())
					.ifPresent((to) -> imports.add(List.of(from, to)))));
		}
		PackageMap map = new PackageMap(page);
		return imports.stream()
			.filter((pair) -> !map.allows(pair.get(0), pair.get(1)))
			.map((pair) -> String.join(" imports ", pair))
			.collect(Collectors.toSet());
	}

	/**
	 * The name of a class's package on the map, which leaves out the API and libraries.
	 */
	private static Optional<String> nameOnMap(JavaClass type) {
		String name = type.getPackageName();
		if (name.startsWith(INTERNAL_PREFIX)) {
			return Optional.of(name.substring(INTERNAL_PREFIX.length()));
		}
		return (name.equals("dev.workhorse.runtime")) ? Optional.of("runtime") : Optional.empty();
	}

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
