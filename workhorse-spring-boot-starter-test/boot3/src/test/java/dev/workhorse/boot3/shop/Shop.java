package dev.workhorse.boot3.shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * An application that runs unchanged on Spring Boot 3.5 and 4.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class Shop {

	public static final String PORT = "local.server.port";

	public static ConfigurableApplicationContext start(String... args) {
		return SpringApplication.run(Shop.class, args);
	}

	public static void main(String[] args) {
		System.out.println(PORT + "=" + start(args).getEnvironment().getProperty(PORT));
	}

}
