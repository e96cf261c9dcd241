package dev.workhorse.autoconfigure;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass.Predicates;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.workhorse.internal.loop.HandlerInterrupts;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.operations.attention.Advice;
import dev.workhorse.internal.operations.attention.Backlog;
import dev.workhorse.internal.operations.attention.Culprit;
import dev.workhorse.internal.operations.attention.LateCause;
import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.internal.operations.query.FailingTypes;
import dev.workhorse.internal.operations.reports.StoreReports;
import dev.workhorse.internal.transaction.ConnectionReserve;
import dev.workhorse.internal.transaction.OperatorCalls;
import dev.workhorse.testsupport.Kind;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

@AnalyzeClasses(packages = "dev.workhorse.autoconfigure", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag(Kind.LINT)
class ArchitectureTests {

	@ArchTest
	static final ArchRule wiringSeesTheApiOnly = noClasses().should()
		.dependOnClassesThat(Predicates.resideInAPackage("dev.workhorse.internal..")
			.and(Predicates.resideOutsideOfPackages("dev.workhorse.internal.handler",
					"dev.workhorse.internal.validation", "dev.workhorse.internal.legacy",
					"dev.workhorse.internal.setup", "dev.workhorse.internal.operations.capacity",
					"dev.workhorse.internal.operations.start", "dev.workhorse.internal.operations.shares",
					"dev.workhorse.internal.operations.workload"))
			.and(DescribedPredicate.not(Predicates.belongToAnyOf(SharedThreads.class, HandlerInterrupts.class,
					OperatorCalls.class, ConnectionReserve.class, FailingTypes.class, StoreReports.class, Advice.class,
					NextStep.class, Culprit.class, Backlog.class, LateCause.class))))
		.because(
				"what the starter can do, an application without Spring Boot must be able to do; only the rules for a handler's transaction are shared with @Transactional, the list of violations with @Valid, the spellings of stored JSON with Jackson 3, the set-up warnings, the slots of queues, the shares of jobs and the culprits of issues with the page, the interrupts of handlers with the watchdog, the facts about failing types with the meters, the spare connections with the endpoint, and the way to create a thread");

	@ArchTest
	static final ArchRule packagesHaveNoCycles = slices().matching("dev.workhorse.(**)").should().beFreeOfCycles();

}
