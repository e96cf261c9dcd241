package dev.workhorse.boot3;

import java.net.URI;
import java.util.function.Consumer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.boot3.shop.Shop;

import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/**
 * Calls a running {@link Shop} over HTTP. A status of 400 or more throws.
 */
final class Node {

	private final String address;

	private final RestClient http = RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory()).build();

	Node(ApplicationContext context) {
		this(context.getEnvironment().getProperty(Shop.PORT));
	}

	Node(String port) {
		this.address = "http://127.0.0.1:" + port;
	}

	ResponseEntity<String> get(String path, MediaType accepted) {
		return this.http.get().uri(uri(path)).accept(accepted).retrieve().toEntity(String.class);
	}

	String text(String path) {
		return get(path, MediaType.ALL).getBody();
	}

	JsonNode actuator(String path) {
		return this.http.get()
			.uri(uri("/actuator/" + path))
			.accept(MediaType.APPLICATION_JSON)
			.retrieve()
			.body(JsonNode.class);
	}

	String post(String path) {
		return this.http.post().uri(uri(path)).retrieve().body(String.class);
	}

	String post(String path, String json) {
		return post(path, json, (headers) -> {
		});
	}

	String post(String path, String json, Consumer<HttpHeaders> headers) {
		return this.http.post()
			.uri(uri(path))
			.contentType(MediaType.APPLICATION_JSON)
			.headers(headers)
			.body(json)
			.retrieve()
			.body(String.class);
	}

	private URI uri(String path) {
		return URI.create(this.address + path);
	}

}
