<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC
		"-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN"
		"https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
	<!-- A test's name and its methods' names say what it is about -->
	<suppress files="[\\/]src[\\/]test[\\/]" checks="JavadocPackage|JavadocVariable|JavadocType|JavadocMethod|SpringHideUtilityClassConstructor"/>
	<suppress files="[\\/]src[\\/]test[\\/]" id="typeJavadoc"/>
	<!-- Test programs that are compiled against old releases -->
	<suppress files="[\\/]\.ci[\\/]" checks="JavadocPackage|JavadocType"/>
	<!-- A standard tag since Java 9, which Checkstyle does not know -->
	<suppress checks="JavadocType" message="'hidden'"/>
	<!-- Written by annotation processors -->
	<suppress files="[\\/]target[\\/]generated" checks=".*"/>
	<!-- The examples of the pages read as users would write them -->
	<suppress files="[\\/]src[\\/]test[\\/]java[\\/]dev[\\/]workhorse[\\/]docs[\\/]" checks="InnerTypeLast|SpringMethodVisibility"/>
</suppressions>
