<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
	xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.workhorse</groupId>
		<artifactId>workhorse-boot4-class-path</artifactId>
		<version>0.14.0-SNAPSHOT</version>
	</parent>

	<artifactId>workhorse-boot40-class-path</artifactId>
	<packaging>pom</packaging>
	<name>Workhorse Spring Boot 4.0 Class Path</name>
	<description>The libraries of Spring Boot 4.0 that the jars are checked against; not published</description>

	<properties>
		<spring-boot.version>${spring-boot40.version}</spring-boot.version>
	</properties>

</project>
