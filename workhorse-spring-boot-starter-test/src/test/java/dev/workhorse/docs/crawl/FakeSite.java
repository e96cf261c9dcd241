package dev.workhorse.docs.crawl;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.test.CrashPoint;

/**
 * The pages of a web site, with their links. Any other page is missing.
 */
class FakeSite {

	final Map<String, List<String>> pages = new ConcurrentHashMap<>();

	List<String> linksOn(String page) {
		CrashPoint.reach("before the download");
		List<String> links = this.pages.get(page);
		if (links == null) {
			throw new IllegalStateException("404 for " + page);
		}
		return links;
	}

}
