<?xml version="1.0"?>
<!DOCTYPE module PUBLIC
		"-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
		"https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="com.puppycrawl.tools.checkstyle.Checker">
	<module name="com.puppycrawl.tools.checkstyle.filters.SuppressionFilter">
		<property name="file" value="${checkstyle.suppressions.file}"/>
	</module>

	<!-- Spring's rules, imports in its order included, but for the three below -->
	<module name="io.spring.javaformat.checkstyle.SpringChecks">
		<property name="headerType" value="none"/>
		<property name="avoidStaticImportExcludes"
			value="com.tngtech.archunit.lang.syntax.ArchRuleDefinition.*, com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.*, org.assertj.core.api.InstanceOfAssertFactories.*"/>
		<property name="excludes"
			value="com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocTypeCheck, com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocMethodCheck, io.spring.javaformat.checkstyle.check.SpringJavadocCheck"/>
	</module>

	<module name="com.puppycrawl.tools.checkstyle.TreeWalker">
		<!-- The history knows the authors: no @author, and no @since before there is a second release -->
		<module name="com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocTypeCheck">
			<property name="scope" value="package"/>
		</module>
		<!-- One sentence may say it all; tags that are there must be right -->
		<module name="com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocMethodCheck">
			<property name="allowMissingParamTags" value="true"/>
			<property name="allowMissingReturnTag" value="true"/>
		</module>
		<module name="io.spring.javaformat.checkstyle.check.SpringJavadocCheck">
			<property name="requireSinceTag" value="false"/>
		</module>
		<module name="com.puppycrawl.tools.checkstyle.checks.javadoc.MissingJavadocTypeCheck">
			<property name="id" value="typeJavadoc"/>
			<property name="scope" value="package"/>
			<property name="skipAnnotations" value=""/>
		</module>
		<module name="com.puppycrawl.tools.checkstyle.checks.regexp.RegexpSinglelineJavaCheck">
			<property name="format" value="^\s*\*\s*@author"/>
			<property name="message" value="No @author: the history knows."/>
		</module>
	</module>
</module>
