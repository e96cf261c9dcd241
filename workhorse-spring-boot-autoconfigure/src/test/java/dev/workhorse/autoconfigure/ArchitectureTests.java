package dev.workhorse.autoconfigure;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass.Predicates;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.workhorse.internal.loop.HandlerInterrupts;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.transaction.ConnectionReserve;
import dev.workhorse.internal.transaction.OperatorCalls;
import dev.workhorse.testsupport.Kind;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

@AnalyzeClasses(packages = "dev.workhorse.autoconfigure", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag(Kind.LINT)
class ArchitectureTests {

	private static final String INTERNAL_PREFIX = "dev.workhorse.internal.";

	/**
	 * The core's internal packages that the starter uses, each with the reason.
	 */
	private static final Map<String, String> INTERNAL_PACKAGES = Map.ofEntries(
			Map.entry("api", "properties, annotations and requests have the bounds and criteria of the API"),
			Map.entry("handler", "@Transactional follows the rules for a handler's transaction"),
			Map.entry("loop", "threads are created in one way, and the pool's watchdog interrupts handlers"),
			Map.entry("operations.attention", "the page, health and meters read findings"),
			Map.entry("operations.bulk", "the page counts the jobs of a bulk action in short requests"),
			Map.entry("operations.capacity", "the page shows the slots and limits of queues"),
			Map.entry("operations.reports", "Internals is the entry point to the parts of a Workhorse"),
			Map.entry("operations.shares", "the page shows which types and keys have most of the jobs"),
			Map.entry("operations.start", "the page starts and copies jobs"),
			Map.entry("operations.workload", "the page shows what nodes work on, and what an abort would reach"),
			Map.entry("search", "the page names the job of a key, and the customer of each hit"),
			Map.entry("setup", "the starter adds set-up warnings, and sets up the worker's connections"),
			Map.entry("sql",
					"the worker's pool keeps the core's time limits, and the endpoint recognizes lost connections"),
			Map.entry("storeddata", "Jackson 3 reads the same spellings of stored JSON as Jackson 2"),
			Map.entry("transaction", "the endpoint, health and meters use the spare connections"),
			Map.entry("validation", "@Valid lists its violations as the core does"),
			Map.entry("view", "the page and the meters read more than the API offers"));

	@ArchTest
	static final ArchRule starterRunsNoLoopsOrTransactionsOfTheCore = noClasses().should()
		.dependOnClassesThat(Predicates.resideInAnyPackage(INTERNAL_PREFIX + "loop", INTERNAL_PREFIX + "transaction")
			.and(DescribedPredicate.not(Predicates.belongToAnyOf(SharedThreads.class, HandlerInterrupts.class,
					OperatorCalls.class, ConnectionReserve.class))));

	@ArchTest
	static final ArchRule packagesHaveNoCycles = slices().matching("dev.workhorse.(**)").should().beFreeOfCycles();

	@ArchTest
	static void starterUsesExactlyTheListedInternalPackages(JavaClasses classes) {
		Set<String> used = classes.stream()
			.flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
			.map((dependency) -> dependency.getTargetClass().getPackageName())
			.filter((name) -> name.startsWith(INTERNAL_PREFIX))
			.map((name) -> name.substring(INTERNAL_PREFIX.length()))
			.collect(Collectors.toSet());
		assertThat(used).as("internal packages; prefer the API, which applications without Spring Boot have, too")
			.containsExactlyInAnyOrderElementsOf(INTERNAL_PACKAGES.keySet());
	}

}
