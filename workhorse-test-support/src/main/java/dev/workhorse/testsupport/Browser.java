package dev.workhorse.testsupport;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.io.ClassPathResource;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One tab of a Chromium without a window, driven over its DevTools protocol.
 */
public final class Browser implements AutoCloseable {

	/** The headless shell is Chromium without its user interface, and needs less CPU. */
	private static final List<String> NAMES = List.of("chromium-headless-shell", "chromium", "chromium-browser",
			"google-chrome", "chrome");

	/** Each look at a page lays it out, so a wait looks less often than at a database. */
	private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

	private static final ObjectMapper json = new ObjectMapper();

	private static @Nullable Browser shared;

	private final Path profile;

	private final Process process;

	private final WebSocket socket;

	private final AtomicInteger calls = new AtomicInteger();

	private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();

	private final List<String> complaints = new CopyOnWriteArrayList<>();

	/**
	 * Start a browser of its own, which the caller closes.
	 */
	public Browser() throws Exception {
		this.profile = Files.createTempDirectory("browser");
		List<String> command = List.of(executable().orElseThrow(), "--headless=new", "--no-sandbox", "--disable-gpu",
				"--no-first-run", "--remote-debugging-port=0", "--user-data-dir=" + this.profile,
				// Otherwise each page starts a process, which compiles the scripts again.
				"--disable-site-isolation-trials", "--disable-features=RenderDocument,BackForwardCache",
				"--enable-features=NetworkServiceInProcess2",
				// A page ends before the optimizing compilers pay off.
				"--js-flags=--max-opt=1 --min-semi-space-size=32 --no-flush-bytecode", "about:blank");
		this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
		this.socket = HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(tab(), new Answers()).join();
		for (String domain : List.of("Page", "Runtime", "Log")) {
			call(domain + ".enable", Map.of());
		}
	}

	/**
	 * Whether there is a browser. In a build that says {@code CI=true} there has to be.
	 */
	public static boolean isPresent() {
		return executable().isPresent() || Boolean.parseBoolean(System.getenv("CI"));
	}

	/**
	 * The browser that the tests of this JVM share. Do not close it.
	 */
	public static synchronized Browser shared() throws Exception {
		if (shared == null) {
			shared = new Browser();
			Runtime.getRuntime().addShutdownHook(new Thread(shared::close));
		}
		return shared;
	}

	private static Optional<String> executable() {
		List<String> folders = List.of(System.getenv("PATH").split(File.pathSeparator, -1));
		return NAMES.stream()
			.flatMap((name) -> folders.stream().map((folder) -> Path.of(folder, name)))
			.filter(Files::isExecutable)
			.map(Path::toString)
			.findFirst();
	}

	private URI tab() throws IOException, InterruptedException {
		BufferedReader output = this.process.inputReader();
		String line = output.lines()
			.filter((each) -> each.startsWith("DevTools listening on "))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("Chromium ended before it listened"));
		URI list = URI
			.create("http://" + URI.create(line.substring(line.indexOf("ws:"))).getAuthority() + "/json/list");
		String tabs = HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(list).build(), HttpResponse.BodyHandlers.ofString())
			.body();
		return URI.create(json.readTree(tabs).at("/0/webSocketDebuggerUrl").asText());
	}

	/**
	 * Send a command of the DevTools protocol, and return its result.
	 */
	public JsonNode call(String method, Map<String, Object> parameters) throws Exception {
		int id = this.calls.incrementAndGet();
		CompletableFuture<JsonNode> answer = new CompletableFuture<>();
		this.answers.put(id, answer);
		this.socket.sendText(json.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true)
			.join();
		return answer.get(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
	}

	/**
	 * Go to an address, without waiting for its content.
	 */
	public void open(String address) throws Exception {
		call("Page.navigate", Map.of("url", address));
	}

	/**
	 * Run a script in the page.
	 * @return its value, that of the promise if it is one
	 */
	public JsonNode run(String script) throws Exception {
		JsonNode answer = call("Runtime.evaluate",
				Map.of("expression", script, "returnByValue", true, "awaitPromise", true));
		if (answer.has("exceptionDetails")) {
			throw new IllegalStateException(script + ": " + answer.path("exceptionDetails"));
		}
		return answer.at("/result/value");
	}

	/**
	 * Wait until the text of the page contains something.
	 */
	public String awaitText(String text) {
		// The page shows clocks, so its text always seems to make progress.
		return await("the page to say '" + text + "'").atMost(Polling.TIMEOUT.multipliedBy(2))
			.failFast(
					() -> assertThat(this.complaints).noneMatch((complaint) -> complaint.contains("exceptionDetails")))
			.until(this::text, (shown) -> shown.contains(text));
	}

	private static ConditionFactory await(String description) {
		return Polling.await(description).pollInterval(POLL_INTERVAL);
	}

	/**
	 * Return the visible text of the page.
	 */
	public String text() {
		try {
			return run("document.body ? document.body.innerText : ''").asText();
		}
		catch (Exception ex) {
			// the page is being replaced
			return "";
		}
	}

	/**
	 * Click the first visible link or button whose text begins so. An open dialog covers
	 * the others. A link to a job needs its whole short id, which may begin with any
	 * number.
	 */
	public void click(String text) throws Exception {
		await("a button '" + text + "'").until(() -> {
			try {
				return run(
						"""
								(() => {
								  const text = %s;
								  const matches = (label) => label.startsWith(text) && (text.length >= 12 || !/^[0-9a-f]{12}/.test(label));
								  const found = [...(document.querySelector('dialog[open]') ?? document).querySelectorAll('a, button, summary')]
								    .find((element) => element.checkVisibility() && !element.disabled && matches(element.innerText.trim()));
								  found?.click();
								  return Boolean(found);
								})()"""
							.formatted(json.writeValueAsString(text)))
					.asBoolean();
			}
			catch (Exception ex) {
				return false;
			}
		}, (clicked) -> clicked);
	}

	/**
	 * Press and release a key.
	 */
	public void press(String key, int code) throws Exception {
		for (String type : List.of("keyDown", "keyUp")) {
			call("Input.dispatchKeyEvent", Map.of("type", type, "key", key, "windowsVirtualKeyCode", code, "text",
					(key.equals("Enter") && type.equals("keyDown")) ? "\r" : ""));
		}
	}

	/**
	 * Replace the text of the field with the given name.
	 */
	public void type(String field, String text) throws Exception {
		run("document.querySelector('[name=\"%s\"]').focus()".formatted(field));
		run("document.activeElement.select?.()");
		call("Input.insertText", Map.of("text", text));
	}

	/**
	 * Replace the text of the visible field whose label begins with the given text.
	 */
	public void fill(String label, String text) throws Exception {
		focus(label);
		run("document.activeElement.select()");
		call("Input.insertText", Map.of("text", text));
	}

	/**
	 * Choose an option, by its text, in the visible list whose label begins with the
	 * given text.
	 */
	public void choose(String label, String option) throws Exception {
		focus(label);
		run("""
				[...document.activeElement.options].find(({ text }) => text === %s).selected = true;
				document.activeElement.dispatchEvent(new Event('change', { bubbles: true }))"""
			.formatted(json.writeValueAsString(option)));
	}

	/**
	 * Focus the visible field whose label begins with the given text.
	 */
	public void focus(String label) throws Exception {
		String script = """
				[...(document.querySelector('dialog[open]') ?? document).querySelectorAll('label')]
				  .filter((label) => label.checkVisibility() && label.innerText.trim().startsWith(%s))
				  .some(({ control }) => (control.focus(), control === document.activeElement))"""
			.formatted(json.writeValueAsString(label));
		await("a field '" + label + "'").until(() -> run(script).asBoolean());
	}

	/**
	 * Give the open dialog a reason, and click its button.
	 */
	public void confirm(String button, String reason) throws Exception {
		fill("Reason", reason);
		click(button);
	}

	/**
	 * Wait until an action has ended.
	 * @return the message about it
	 */
	public String awaitMessage() {
		return await("the action's result").until(() -> run("document.querySelector('.message').textContent").asText(),
				(message) -> !message.isEmpty() && !message.startsWith("Working"));
	}

	/**
	 * Forget the session's cookie, as if the session had expired.
	 */
	public void endSession() throws Exception {
		call("Network.clearBrowserCookies", Map.of());
	}

	/**
	 * Keep the page from hearing that a dialog has closed, as if the next frame never
	 * came.
	 */
	public void withholdCloseEvents() throws Exception {
		run("addEventListener('close', (event) => event.stopPropagation(), { capture: true })");
	}

	/**
	 * Assert that axe-core finds nothing in the page as it is now. The test's module must
	 * have {@code axe.min.js} on its class path.
	 */
	public void assertAccessible() throws Exception {
		if (!run("'axe' in window").asBoolean()) {
			run(new ClassPathResource("axe.min.js").getContentAsString(StandardCharsets.UTF_8) + ";0");
		}
		assertThat(run("""
				axe.run({ resultTypes: ['violations'] }).then(({ violations }) => violations
				  .map(({ id, nodes: [node] }) => `${id}: ${node.html} ${node.failureSummary}`))"""))
			.as("findings of axe-core")
			.isEmpty();
	}

	/**
	 * Set the size of the window, and its colour scheme.
	 */
	public void look(int width, int height, boolean dark) throws Exception {
		call("Emulation.setDeviceMetricsOverride",
				Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 500));
		call("Emulation.setEmulatedMedia", Map.of("features",
				List.of(Map.of("name", "prefers-color-scheme", "value", (dark) ? "dark" : "light"))));
	}

	/**
	 * Save a picture in {@code target/screenshots}, if {@code -Dworkhorse.screenshots}
	 * asks for it. Rendering one takes longer than most checks.
	 */
	public void screenshot(String name) throws Exception {
		if (Boolean.getBoolean("workhorse.screenshots")) {
			picture(Files.createDirectories(Path.of("target", "screenshots")).resolve(name + ".png"));
		}
	}

	/**
	 * Save a picture of the window as a PNG file.
	 */
	public void picture(Path file) throws Exception {
		Files.write(file, Base64.getDecoder().decode(call("Page.captureScreenshot", Map.of()).path("data").asText()));
	}

	/**
	 * Errors in scripts, refused requests and violations of the content security policy
	 * since the last time.
	 */
	public List<String> takeComplaints() {
		List<String> taken = List.copyOf(this.complaints);
		this.complaints.clear();
		return taken;
	}

	@Override
	public void close() {
		// Debian's headless shell is a script that passes no signal on
		this.process.children().forEach(ProcessHandle::destroy);
		this.process.destroy();
		this.process.onExit().join();
		// its helpers live a little longer and still write there
		Polling.await("the profile being removed")
			.until(() -> FileSystemUtils.deleteRecursively(this.profile.toFile()));
	}

	private final class Answers implements WebSocket.Listener {

		private final StringBuilder text = new StringBuilder();

		@Override
		public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
			this.text.append(data);
			if (last) {
				receive(this.text.toString());
				this.text.setLength(0);
			}
			socket.request(1);
			return null;
		}

		private void receive(String message) {
			try {
				JsonNode received = json.readTree(message);
				CompletableFuture<JsonNode> answer = Browser.this.answers.remove(received.path("id").asInt());
				if (answer != null) {
					answer.complete(received.path("result"));
				}
				String method = received.path("method").asText();
				if (method.equals("Runtime.exceptionThrown") || (method.equals("Log.entryAdded")
						&& received.at("/params/entry/level").asText().equals("error"))) {
					Browser.this.complaints.add(received.path("params").toString());
				}
			}
			catch (IOException ex) {
				throw new IllegalStateException(ex);
			}
		}

	}

}
