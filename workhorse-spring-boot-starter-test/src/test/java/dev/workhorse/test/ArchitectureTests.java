package dev.workhorse.test;

import com.tngtech.archunit.core.domain.JavaClass.Predicates;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.workhorse.testsupport.Kind;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

@AnalyzeClasses(packages = "dev.workhorse.test", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag(Kind.LINT)
class ArchitectureTests {

	@ArchTest
	static final ArchRule testerRunsJobsOnlyThroughTheApi = noClasses().should()
		.dependOnClassesThat(Predicates.resideInAPackage("dev.workhorse.internal..")
			.and(Predicates.resideOutsideOfPackages("dev.workhorse.internal.api", "dev.workhorse.internal.crash",
					"dev.workhorse.internal.operations.reports", "dev.workhorse.internal.view")))
		.because("jobs in tests run as they do in production");

}
