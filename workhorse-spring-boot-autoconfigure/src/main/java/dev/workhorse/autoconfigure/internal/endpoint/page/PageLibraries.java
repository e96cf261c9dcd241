package dev.workhorse.autoconfigure.internal.endpoint.page;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Assembles Preact and htm, each with its licence, into one script. It uses their UMD
 * builds, because their modules need an inline import map, which a strict content
 * security policy forbids.
 */
public final class PageLibraries {

	/** The file name under which the operator page loads the script. */
	public static final String SCRIPT_FILE_NAME = "libraries.js";

	/** The media type of the script. */
	public static final String CONTENT_TYPE = "text/javascript;charset=UTF-8";

	private final SingletonSupplier<byte[]> script = SingletonSupplier.of(PageLibraries::assembleScript);

	public byte[] script() {
		return this.script.obtain();
	}

	public String etag() {
		return WorkhorsePage.etag(new ByteArrayResource(script()));
	}

	private static byte[] assembleScript() {
		String preact = "META-INF/resources/webjars/preact/" + version("org.webjars.npm/preact");
		String htm = "META-INF/resources/_static/htm/" + version("org.mvnpm/htm");
		// The UMD builds expect 'this' to be the global object, but it is undefined in a
		// module, so wrap them in a function call.
		return String
			.join("\n", "(function () {", "/*! Preact", read(preact + "/LICENSE"), "*/",
					read(preact + "/dist/preact.umd.js"), read(preact + "/hooks/dist/hooks.umd.js"), "/*! htm",
					read(htm + "/LICENSE"), "*/", read(htm + "/dist/htm.umd.js"), "}).call(globalThis);")
			.replaceAll("(?m)^//# sourceMappingURL=.*$", "")
			.getBytes(StandardCharsets.UTF_8);
	}

	// Read the version from the jar, because the application's dependency management may
	// have chosen another one.
	private static String version(String artifact) {
		try {
			return PropertiesLoaderUtils.loadProperties(resource("META-INF/maven/" + artifact + "/pom.properties"))
				.getProperty("version");
		}
		catch (IOException ex) {
			throw missingLibraryException(ex);
		}
	}

	private static String read(String path) {
		try {
			return resource(path).getContentAsString(StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw missingLibraryException(ex);
		}
	}

	private static Resource resource(String path) {
		return new ClassPathResource(path, PageLibraries.class.getClassLoader());
	}

	private static UncheckedIOException missingLibraryException(IOException cause) {
		return new UncheckedIOException(
				"The Workhorse page needs org.webjars.npm:preact 10 and org.mvnpm:htm 3 on the class path", cause);
	}

}
