package dev.workhorse.boot3;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.AccessTarget.MethodCallTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

import org.springframework.boot.autoconfigure.AutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Workhorse is compiled against the newest Spring Boot. These tests find each class and
 * member that it uses and that an older line or one of its libraries lacks, also in code
 * that no test runs.
 */
class LinkageTests {

	/** Starts of the names of classes that a condition keeps from loading on 3.5. */
	private static final List<String> BOOT_4_ONLY = List.of(
			"dev.workhorse.autoconfigure.health.WorkhorseHealthContributorAutoConfiguration",
			"dev.workhorse.autoconfigure.health.WorkhorseHealthIndicator",
			"dev.workhorse.autoconfigure.internal.storeddata.Jackson3",
			"dev.workhorse.autoconfigure.internal.payload.Jackson3",
			"dev.workhorse.autoconfigure.internal.payload.PayloadCodecConfigurations$Jackson3");

	private static Stream<JavaAnnotation<?>> annotations(JavaClass type) {
		return Stream.concat(type.getAnnotations().stream(),
				type.getMembers().stream().flatMap((member) -> member.getAnnotations().stream()));
	}

	private static Stream<String> unknownAttributes(JavaAnnotation<?> annotation) {
		return annotation.getProperties()
			.keySet()
			.stream()
			.filter((name) -> annotation.getRawType().tryGetMethod(name).isEmpty())
			.map((name) -> name + " in " + annotation.getDescription());
	}

	// A call of an inherited method names our class as its owner.
	private static boolean hasLibraryMembers(JavaClass type) {
		return type.getAllClassesSelfIsAssignableTo().stream().anyMatch(LinkageTests::isLibrary);
	}

	// Since JDK 18, javac names an interface as the owner of equals and the like.
	private static boolean isOfObject(JavaAccess<?> access) {
		return access.getTarget() instanceof MethodCallTarget method && Stream.of(Object.class.getMethods())
			.anyMatch((own) -> own.getName().equals(method.getName())
					&& own.getParameterCount() == method.getParameterTypes().size());
	}

	private static boolean isLibrary(JavaClass type) {
		String name = type.getName();
		return !type.isPrimitive() && !type.isArray() && !name.startsWith("java.")
				&& !name.startsWith("dev.workhorse.");
	}

	private static boolean isBoot4Only(JavaClass type) {
		return BOOT_4_ONLY.stream().anyMatch(type.getName()::startsWith);
	}

	@Nested
	class OnBoot35 extends Checks {

		OnBoot35() {
			super(BootLine.BOOT_3_5, LinkageTests::isBoot4Only);
		}

		@Test
		void classesForBoot4AreNotCalled() {
			assertThat(
					accesses().filter((access) -> isBoot4Only(access.getTargetOwner())).map(JavaAccess::getDescription))
				.isEmpty();
		}

	}

	@Nested
	class OnBoot40 extends Checks {

		OnBoot40() {
			super(BootLine.BOOT_4_0, (type) -> false);
		}

	}

	@Nested
	class OnBoot41 extends Checks {

		OnBoot41() {
			super(BootLine.BOOT_4_1, (type) -> false);
		}

	}

	@TestInstance(Lifecycle.PER_CLASS)
	abstract static class Checks {

		private final BootLine line;

		private final List<JavaClass> classes;

		Checks(BootLine line, Predicate<JavaClass> neverLoaded) {
			this.line = line;
			this.classes = line.importWorkhorse().stream().filter(neverLoaded.negate()).toList();
		}

		@Test
		void librariesAreThoseOfTheLine() {
			assertThat(this.classes.stream()
				.flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
				.map(Dependency::getTargetClass)
				.filter((type) -> type.isEquivalentTo(AutoConfiguration.class))
				.map((type) -> type.getSource().orElseThrow().getUri().toString())).isNotEmpty()
				.allMatch((uri) -> uri.contains("/spring-boot-autoconfigure-" + this.line.version() + "."));
		}

		@Test
		void allPublishedModulesAreChecked() {
			assertThat(this.classes).map(JavaClass::getPackageName)
				.contains("dev.workhorse", "dev.workhorse.autoconfigure", "dev.workhorse.citus", "dev.workhorse.test");
		}

		@Test
		void everyClassExists() {
			assertThat(this.classes.stream()
				.flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
				.filter((dependency) -> !exists(dependency.getTargetClass().getBaseComponentType()))
				.map(Dependency::getDescription)).isEmpty();
		}

		@Test
		void everyMethodAndFieldExists() {
			assertThat(accesses().filter((access) -> hasLibraryMembers(access.getTargetOwner()))
				.filter((access) -> access.getTarget().resolveMember().isEmpty() && !isOfObject(access))
				.map(JavaAccess::getDescription)).isEmpty();
		}

		@Test
		void everyAttributeOfAnAnnotationExists() {
			assertThat(
					this.classes.stream().flatMap(LinkageTests::annotations).flatMap(LinkageTests::unknownAttributes))
				.isEmpty();
		}

		// Spring 7 may have a default for a method that is abstract in 6.2.
		@Test
		void everyAbstractMethodIsImplemented() {
			assertThat(this.classes.stream()
				.filter((type) -> !type.getModifiers().contains(JavaModifier.ABSTRACT) && !type.isInterface())
				.filter(LinkageTests::hasLibraryMembers)
				.flatMap((type) -> Stream.of(this.line.load(type.getName()).getMethods())
					.filter((method) -> Modifier.isAbstract(method.getModifiers()))
					.map((method) -> type.getName() + " lacks " + method)))
				.isEmpty();
		}

		Stream<JavaAccess<?>> accesses() {
			return this.classes.stream().flatMap((type) -> type.getAccessesFromSelf().stream());
		}

		private boolean exists(JavaClass type) {
			return !isLibrary(type) || this.line.has(type.getName());
		}

	}

}
