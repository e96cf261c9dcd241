<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
	xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>dev.workhorse</groupId>
		<artifactId>workhorse-parent</artifactId>
		<version>0.14.0-SNAPSHOT</version>
		<relativePath>../../pom.xml</relativePath>
	</parent>

	<artifactId>workhorse-citus</artifactId>
	<name>Workhorse Citus</name>
	<description>Experimental: job stores in schemas that Citus distributes</description>

	<properties>
		<internal>false</internal>
		<api.doclint>all/protected</api.doclint>
		<!-- Crash tests must have the cluster to themselves -->
		<forkCount>1</forkCount>
		<skipTests>${compatibility.skip}</skipTests>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.workhorse</groupId>
			<artifactId>workhorse-core</artifactId>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<!-- The suites run tests of the core, which publishes no test jar -->
					<additionalClasspathElements>
						<element>${project.basedir}/../target/test-classes</element>
					</additionalClasspathElements>
				</configuration>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<id>tests</id>
			<activation>
				<property>
					<name>maven.test.skip</name>
					<value>!true</value>
				</property>
			</activation>
			<dependencies>
				<dependency>
					<groupId>dev.workhorse</groupId>
					<artifactId>workhorse-test-support</artifactId>
					<scope>test</scope>
				</dependency>
				<dependency>
					<groupId>ch.qos.logback</groupId>
					<artifactId>logback-classic</artifactId>
					<scope>test</scope>
				</dependency>
				<dependency>
					<groupId>com.zaxxer</groupId>
					<artifactId>HikariCP</artifactId>
					<scope>test</scope>
				</dependency>
				<dependency>
					<groupId>org.assertj</groupId>
					<artifactId>assertj-core</artifactId>
					<scope>test</scope>
				</dependency>
				<dependency>
					<groupId>org.junit.jupiter</groupId>
					<artifactId>junit-jupiter</artifactId>
					<scope>test</scope>
				</dependency>
				<dependency>
					<groupId>org.junit.platform</groupId>
					<artifactId>junit-platform-suite</artifactId>
					<scope>test</scope>
				</dependency>
			</dependencies>
		</profile>
	</profiles>

</project>
