package dev.workhorse.internal.operations.query;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Arranges the jobs of a workflow in stages, and merges similar jobs into nodes until the
 * graph is small enough to draw.
 */
final class WorkflowLayout {

	private static final int MAX_STAGES = 30;

	private static final int MAX_NODES_PER_STAGE = 8;

	/**
	 * A layer is the set of jobs at one depth of the graph. Consecutive layers whose jobs
	 * have the same states are drawn as one stage if there are at least this many.
	 */
	private static final int MIN_LAYERS_TO_MERGE = 5;

	/**
	 * The properties by which the jobs of a layer are merged into nodes, from the finest
	 * grouping to the coarsest. The first grouping that yields few enough nodes is used.
	 */
	private static final List<Function<Vertex, List<?>>> GROUPING_KEYS = List.of(
			(vertex) -> Arrays.asList(vertex.type, vertex.groupId, vertex.parentId,
					(vertex.groupId != null || vertex.parentId != null) ? null : vertex.sources()),
			(vertex) -> Arrays.asList(vertex.type, vertex.groupId), (vertex) -> Arrays.asList(vertex.type),
			(vertex) -> Arrays.asList(vertex.groupId, vertex.parentId), (vertex) -> List.of());

	private final Map<UUID, Vertex> verticesById = new TreeMap<>();

	private final List<StoredEdge> edges = new ArrayList<>();

	void add(Vertex vertex) {
		this.verticesById.put(vertex.id, vertex);
	}

	void addEdge(UUID from, UUID to, String kind) {
		this.edges.add(new StoredEdge(from, to, kind));
	}

	/**
	 * Compute the nodes of the graph, ordered by stage. Call this method only once.
	 */
	List<MergedNode> computeNodes() {
		List<List<List<Vertex>>> stages = groupLayersIntoStages(sortIntoLayers());
		int size = (stages.size() + MAX_STAGES - 1) / MAX_STAGES;
		List<MergedNode> folds = new ArrayList<>();
		for (int from = 0; from < stages.size(); from += size) {
			List<List<Vertex>> layers = stages.subList(from, Math.min(stages.size(), from + size))
				.stream()
				.flatMap(List::stream)
				.toList();
			List<Vertex> stage = layers.stream().flatMap(List::stream).toList();
			for (List<Vertex> node : (layers.size() > 1) ? List.of(stage) : groupLayerIntoNodes(stage)) {
				folds.add(new MergedNode(from / size, layers.size(), node));
			}
		}
		return folds;
	}

	// Sorts the jobs into layers with Kahn's algorithm, so that each job comes after all
	// jobs that have an edge to it.
	private List<List<Vertex>> sortIntoLayers() {
		Map<Vertex, List<Vertex>> followers = linkVerticesToFollowers();
		Map<Vertex, Integer> open = new LinkedHashMap<>();
		this.verticesById.values().forEach((vertex) -> open.put(vertex, vertex.incoming.size()));
		Deque<Vertex> next = new ArrayDeque<>(
				open.keySet().stream().filter((vertex) -> vertex.incoming.isEmpty()).toList());
		next.forEach(open::remove);
		while (!next.isEmpty() || !open.isEmpty()) {
			// If no job is free of incoming edges, the graph has a cycle, so pick any
			// job. A cycle arises when a newer job replaces the very job that it depends
			// on.
			Vertex vertex = (next.isEmpty()) ? open.keySet().iterator().next() : next.remove();
			open.remove(vertex);
			for (Vertex follower : followers.getOrDefault(vertex, List.of())) {
				if (open.containsKey(follower)) {
					follower.layer = Math.max(follower.layer, vertex.layer + 1);
					if (open.merge(follower, -1, Integer::sum) == 0) {
						open.remove(follower);
						next.add(follower);
					}
				}
			}
		}
		// Move each job without incoming edges to the layer just before the earliest job
		// that it has an edge to. This keeps jobs that were enqueued as one group
		// together in the drawing.
		followers.forEach((vertex, later) -> {
			if (vertex.incoming.isEmpty()) {
				vertex.layer = later.stream().mapToInt((follower) -> follower.layer).min().orElseThrow() - 1;
			}
		});
		return List.copyOf(this.verticesById.values()
			.stream()
			.collect(Collectors.groupingBy((vertex) -> vertex.layer, TreeMap::new, Collectors.toList()))
			.values());
	}

	private Map<Vertex, List<Vertex>> linkVerticesToFollowers() {
		Map<Vertex, List<Vertex>> followers = new HashMap<>();
		for (StoredEdge edge : this.edges) {
			Vertex from = this.verticesById.get(edge.from());
			Vertex to = this.verticesById.get(edge.to());
			if (from != null && to != null) {
				followers.computeIfAbsent(from, (key) -> new ArrayList<>()).add(to);
				to.incoming.add(new IncomingEdge(from, edge.kind()));
				if (edge.kind().equals("member") && from.groupId == null) {
					from.groupId = to.id;
				}
				if (edge.kind().equals("child")) {
					to.parentId = from.id;
				}
			}
		}
		return followers;
	}

	// Groups the layers (the jobs at each depth of the graph) into the stages that are
	// drawn. A long sequence of layers with the same job states becomes a single stage.
	private static List<List<List<Vertex>>> groupLayersIntoStages(List<List<Vertex>> layers) {
		List<List<List<Vertex>>> stages = new ArrayList<>();
		for (int from = 0; from < layers.size();) {
			int to = from + 1;
			while (to < layers.size() && states(layers.get(to)).equals(states(layers.get(from)))) {
				to++;
			}
			if (to - from >= MIN_LAYERS_TO_MERGE) {
				stages.add(layers.subList(from, to));
			}
			else {
				layers.subList(from, to).forEach((layer) -> stages.add(List.of(layer)));
			}
			from = to;
		}
		return stages;
	}

	private static Set<String> states(List<Vertex> layer) {
		return layer.stream().map((vertex) -> vertex.state).collect(Collectors.toSet());
	}

	private static List<List<Vertex>> groupLayerIntoNodes(List<Vertex> layer) {
		// Keep jobs with the same predecessor together, which avoids most edge crossings.
		List<Vertex> ordered = layer.stream()
			.sorted(Comparator
				.comparing((Vertex vertex) -> vertex.sources().stream().min(UUID::compareTo).orElse(vertex.id)))
			.toList();
		return GROUPING_KEYS.stream()
			.map((groupingKey) -> List.copyOf(ordered.stream()
				.collect(Collectors.groupingBy(groupingKey, LinkedHashMap::new, Collectors.toList()))
				.values()))
			.filter((nodes) -> nodes.size() <= MAX_NODES_PER_STAGE)
			.findFirst()
			.orElseThrow();
	}

	/**
	 * One or more jobs with the same type, state and neighbors, identified by the id of
	 * the oldest.
	 */
	static final class Vertex {

		final UUID id;

		final @Nullable String type;

		final String state;

		final long jobs;

		final boolean hasStart;

		final List<IncomingEdge> incoming = new ArrayList<>();

		@Nullable UUID groupId;

		@Nullable UUID parentId;

		private int layer;

		Vertex(UUID id, @Nullable String type, String state, long jobs, boolean hasStart) {
			this.id = id;
			this.type = type;
			this.state = state;
			this.jobs = jobs;
			this.hasStart = hasStart;
		}

		private Set<UUID> sources() {
			return this.incoming.stream().map((edge) -> edge.from().id).collect(Collectors.toSet());
		}

	}

	/**
	 * An edge that leads to a vertex.
	 *
	 * @param from the prerequisite or parent
	 * @param kind the kind of link, or {@code child}
	 */
	record IncomingEdge(Vertex from, String kind) {

	}

	/**
	 * A node of the drawn graph, into which one or more vertices are merged.
	 *
	 * @param stage the index of the node's stage, which is its position from the start of
	 * the workflow
	 * @param steps how many consecutive levels of jobs (layers) that stage represents
	 * @param vertices its jobs, in the order of their layers
	 */
	record MergedNode(int stage, int steps, List<Vertex> vertices) {

		<T> @Nullable T common(Function<Vertex, @Nullable T> property) {
			T first = property.apply(this.vertices.get(0));
			return (this.vertices.stream().allMatch((vertex) -> Objects.equals(first, property.apply(vertex)))) ? first
					: null;
		}

	}

	private record StoredEdge(UUID from, UUID to, String kind) {

	}

}
