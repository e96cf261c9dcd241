package dev.workhorse.autoconfigure.internal.endpoint.page;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Map;
import java.util.Objects;

import dev.workhorse.autoconfigure.internal.endpoint.route.AnonymousAccess;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteTable;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.util.DigestUtils;
import org.springframework.web.util.HtmlUtils;

/**
 * The page that a browser gets at the address of the endpoint. Its scripts and styles are
 * served below that address, and its data comes from the endpoint itself.
 */
public final class WorkhorsePage {

	/** The scripts and styles of the page. */
	public static final Resource FILES = new ClassPathResource("dev/workhorse/autoconfigure/actuate/page/",
			WorkhorsePage.class.getClassLoader());

	/** Before the endpoint itself, whose mapping has the order -100. */
	public static final int MAPPING_ORDER = -101;

	private final String html = text(FILES);

	private final String application;

	private final boolean actions;

	private final boolean stores;

	private final AnonymousAccess anonymous;

	/**
	 * Create the page.
	 * @param application names the application that it belongs to
	 * @param actions whether the endpoint may change something
	 */
	public WorkhorsePage(String application, boolean actions, boolean stores, AnonymousAccess anonymous) {
		this.anonymous = anonymous;
		this.stores = stores;
		this.application = application;
		this.actions = actions;
	}

	/**
	 * Make the page for somebody.
	 * @param endpoints knows the address of the endpoint
	 * @param who who looks at it, {@code null} if the request does not say
	 */
	public String html(PathMappedEndpoints endpoints, @Nullable Principal who) {
		String address = String.valueOf(endpoints.getRootPath(RouteTable.ENDPOINT));
		Map<String, String> values = Map.of("application", this.application, "actions", Boolean.toString(this.actions),
				"stores", Boolean.toString(this.stores), "who",
				(who != null) ? Objects.toString(who.getName(), "") : "", "anonymous-read",
				Objects.toString(this.anonymous.lastRead(), ""), "anonymous-write",
				Objects.toString(this.anonymous.lastWrite(), ""),
				// the browser resolves it against the folder that the address lies in
				"files", address.substring(address.lastIndexOf('/') + 1) + "/page");
		String html = this.html;
		for (Map.Entry<String, String> value : values.entrySet()) {
			html = html.replace("{" + value.getKey() + "}", HtmlUtils.htmlEscape(value.getValue()));
		}
		return html;
	}

	/**
	 * Find where files of the page are served.
	 * @param endpoints knows the address of the endpoint
	 * @param name the name of a file, or a pattern
	 */
	public static String path(PathMappedEndpoints endpoints, String name) {
		return endpoints.getPath(RouteTable.ENDPOINT) + "/page/" + name;
	}

	/**
	 * Tells versions of a file apart. Its time would not: that is the time of the jar,
	 * which some builds of images fix.
	 */
	public static String etag(Resource file) {
		try {
			return "\"" + DigestUtils.md5DigestAsHex(file.getContentAsByteArray()) + "\"";
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String text(Resource files) {
		try {
			return files.createRelative("index.html").getContentAsString(StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
