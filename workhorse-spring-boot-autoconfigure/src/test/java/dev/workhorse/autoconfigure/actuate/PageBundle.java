package dev.workhorse.autoconfigure.actuate;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.workhorse.autoconfigure.internal.endpoint.page.WorkhorsePage;

/**
 * Joins the page's modules into one script. Each becomes a function, whose exports a test
 * finds in {@code pageModules['bulk.js']}. The modules must not import each other in a
 * circle.
 */
final class PageBundle {

	private static final Pattern IMPORT = Pattern.compile("^import (?:\\* as )?(\\w+|\\{[^}]*}) from '\\./([^']+)';",
			Pattern.MULTILINE);

	private static final Pattern EXPORT = Pattern
		.compile("^export (?:const |class |(?:async )?function )?(?:\\{([^}]*)}|(\\w+))", Pattern.MULTILINE);

	private static final String LIBRARIES = "import './libraries.js';";

	/** Each module comes after those that it imports. */
	private final Map<String, String> functions = new LinkedHashMap<>();

	private PageBundle() {
	}

	static String of(String entryPoint) {
		PageBundle bundle = new PageBundle();
		bundle.add(entryPoint);
		return LIBRARIES + "\nglobalThis.pageModules = {};\n" + String.join("\n", bundle.functions.values());
	}

	private void add(String module) {
		if (this.functions.containsKey(module)) {
			return;
		}
		String source = read(module);
		IMPORT.matcher(source).results().forEach((found) -> add(found.group(2)));
		String body = IMPORT.matcher(source)
			.replaceAll(PageBundle::asDeclaration)
			.replace(LIBRARIES, "")
			.replaceAll("(?m)^export ", "");
		String exports = EXPORT.matcher(source)
			.results()
			.map((found) -> (found.group(1) != null) ? found.group(1) : found.group(2))
			.filter((names) -> !names.isEmpty())
			.collect(Collectors.joining(", "));
		this.functions.put(module, "pageModules['" + module + "'] = await (async () => {\n" + body + "\nreturn { "
				+ exports + " };\n})();");
	}

	private static String asDeclaration(MatchResult imported) {
		return "const %s = pageModules['%s'];".formatted(imported.group(1).replace(" as ", ": "), imported.group(2));
	}

	private static String read(String module) {
		try {
			return WorkhorsePage.STATIC_FILES_DIRECTORY.createRelative(module)
				.getContentAsString(StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
