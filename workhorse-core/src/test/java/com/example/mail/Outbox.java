package com.example.mail;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Application code that waits in real libraries.
 */
public final class Outbox {

	private Outbox() {
	}

	public static Object lock(JdbcTemplate jdbc) {
		return jdbc.queryForList("select 1 from pg_advisory_xact_lock(4711)");
	}

	public static int deliver(URI server) throws IOException, InterruptedException {
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(server).build(), BodyHandlers.discarding())
			.statusCode();
	}

}
