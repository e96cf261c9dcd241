package dev.workhorse.failures;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/**
 * Another system on local ports, where every call fails. The status 599 is unknown to
 * clients, and comes with a rare charset.
 */
final class Provider implements AutoCloseable {

	static final String BODY = """
			{"title":"Zahlung über dem Limit","detail":"Try a smaller amount","limit":500}""";

	private final HttpServer server;

	/** Listens, but never answers. */
	private final ServerSocket silent;

	/** Reserves a port without listening on it. */
	private final Socket closed = new Socket();

	Provider() {
		try {
			InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
			this.closed.bind(anyPort);
			this.silent = new ServerSocket(0, 50, anyPort.getAddress());
			this.server = HttpServer.create(anyPort, 0);
			this.server.createContext("/", this::answer);
			this.server.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void answer(HttpExchange exchange) throws IOException {
		int status = Integer.parseInt(exchange.getRequestURI().getPath().substring(1));
		boolean latin = status == 599;
		byte[] body = BODY.getBytes((latin) ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
		exchange.getResponseHeaders()
			.add("Content-Type", "application/problem+json" + ((latin) ? ";charset=ISO-8859-1" : ""));
		exchange.getResponseHeaders().add("Request-Id", "r-17");
		if (status == 503) {
			exchange.getResponseHeaders().add("Retry-After", "120");
		}
		exchange.sendResponseHeaders(status, body.length);
		exchange.getResponseBody().write(body);
		exchange.close();
	}

	String answering(int status) {
		return url(this.server.getAddress().getPort()) + status;
	}

	String silent() {
		return url(this.silent.getLocalPort());
	}

	String refusing() {
		return url(this.closed.getLocalPort());
	}

	private static String url(int port) {
		return "http://" + InetAddress.getLoopbackAddress().getHostAddress() + ":" + port + "/";
	}

	@Override
	public void close() throws IOException {
		this.server.stop(0);
		this.silent.close();
		this.closed.close();
	}

}
