package dev.workhorse;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The core's part of the flowchart in {@code architecture.md}. A package may import the
 * packages that follow it in its box, and those of all boxes that arrows lead to.
 */
final class PackageMap {

	private static final Pattern CORE = Pattern.compile("subgraph core [^\\n]*\\n(.*?)\\n\\s*end\\n", Pattern.DOTALL);

	private static final Pattern BOX = Pattern.compile("(\\w+)(?:\\[\"(.*)\"])?");

	/** The packages of each box, by the box's id. */
	private final Map<String, List<String>> boxes = new HashMap<>();

	private final Map<String, List<String>> arrows = new HashMap<>();

	PackageMap(String page) {
		Matcher core = CORE.matcher(page);
		if (!core.find()) {
			throw new IllegalArgumentException("The page has no 'subgraph core'");
		}
		core.group(1).lines().forEach(this::readLine);
	}

	private void readLine(String line) {
		List<String> sources = List.of();
		for (String side : line.split("-->", -1)) {
			List<String> targets = Arrays.stream(side.split("&", -1)).map(this::readBox).toList();
			sources.forEach((source) -> this.arrows.computeIfAbsent(source, (id) -> new ArrayList<>()).addAll(targets));
			sources = targets;
		}
	}

	private String readBox(String text) {
		Matcher box = BOX.matcher(text.strip());
		if (!box.matches()) {
			throw new IllegalArgumentException("Not a box: " + text);
		}
		String id = box.group(1);
		if (box.group(2) != null) {
			this.boxes.put(id, List.of(box.group(2).split(",(?: |<br>)", -1)));
		}
		this.boxes.putIfAbsent(id, List.of(id));
		return id;
	}

	List<String> packages() {
		return this.boxes.values().stream().flatMap(List::stream).toList();
	}

	boolean allows(String importer, String imported) {
		Set<String> allowed = new LinkedHashSet<>();
		this.boxes.forEach((id, packages) -> {
			if (packages.contains(importer)) {
				allowed.addAll(packages.subList(packages.indexOf(importer), packages.size()));
				addBoxesAfter(id, allowed);
			}
		});
		return allowed.contains(imported);
	}

	private void addBoxesAfter(String id, Set<String> allowed) {
		for (String next : this.arrows.getOrDefault(id, List.of())) {
			if (allowed.addAll(this.boxes.get(next))) {
				addBoxesAfter(next, allowed);
			}
		}
	}

}
