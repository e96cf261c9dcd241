import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/**
 * A Maven repository in memory that requires a login. Takes the user and the password,
 * and prints its address.
 */
public final class CompanyRepository {

	private final Map<String, byte[]> files = new HashMap<>();

	private final String authorization;

	private CompanyRepository(String login) {
		this.authorization = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
	}

	public static void main(String[] args) throws IOException {
		HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		server.createContext("/", new CompanyRepository(args[0] + ":" + args[1])::answer);
		server.start();
		System.out.println("http://127.0.0.1:" + server.getAddress().getPort() + "/releases");
	}

	private void answer(HttpExchange exchange) throws IOException {
		try (exchange) {
			String path = exchange.getRequestURI().getPath();
			byte[] body = exchange.getRequestBody().readAllBytes();
			if (!this.authorization.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
				exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"company\"");
				exchange.sendResponseHeaders(401, -1);
			}
			else if (exchange.getRequestMethod().equals("PUT")) {
				this.files.put(path, body);
				exchange.sendResponseHeaders(201, -1);
			}
			else if (this.files.containsKey(path)) {
				exchange.sendResponseHeaders(200, this.files.get(path).length);
				exchange.getResponseBody().write(this.files.get(path));
			}
			else {
				exchange.sendResponseHeaders(404, -1);
			}
		}
	}

}
