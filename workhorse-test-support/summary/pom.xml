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

	<artifactId>workhorse-build-summary</artifactId>
	<packaging>pom</packaging>
	<name>Workhorse Build Summary</name>
	<description>Ends a build with its costliest test classes and what it left out; not published</description>

	<dependencies>
		<dependency>
			<groupId>dev.workhorse</groupId>
			<artifactId>workhorse-test-support</artifactId>
		</dependency>

		<!-- These make this module the last one of a parallel build -->
		<dependency>
			<groupId>dev.workhorse</groupId>
			<artifactId>sample-app</artifactId>
			<version>${project.version}</version>
			<type>pom</type>
			<scope>test</scope>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>dev.workhorse</groupId>
			<artifactId>workhorse-benchmarks</artifactId>
			<version>${project.version}</version>
			<type>pom</type>
			<scope>test</scope>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>dev.workhorse</groupId>
			<artifactId>workhorse-citus</artifactId>
			<version>${project.version}</version>
			<type>pom</type>
			<scope>test</scope>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>dev.workhorse</groupId>
			<artifactId>workhorse-boot3-tests</artifactId>
			<version>${project.version}</version>
			<type>pom</type>
			<scope>test</scope>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>dev.workhorse</groupId>
			<artifactId>workhorse-library-tests</artifactId>
			<version>${project.version}</version>
			<type>pom</type>
			<scope>test</scope>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.codehaus.mojo</groupId>
				<artifactId>exec-maven-plugin</artifactId>
				<executions>
					<execution>
						<id>summary</id>
						<phase>verify</phase>
						<goals>
							<goal>exec</goal>
						</goals>
						<configuration combine.self="override">
							<skip>${skipTests}</skip>
							<executable>${java.home}/bin/java</executable>
							<arguments>
								<argument>-classpath</argument>
								<classpath/>
								<argument>dev.workhorse.testsupport.BuildSummary</argument>
								<argument>${maven.multiModuleProjectDirectory}</argument>
								<argument>${maven.build.timestamp}</argument>
								<argument>groups=${groups}</argument>
							</arguments>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

</project>
