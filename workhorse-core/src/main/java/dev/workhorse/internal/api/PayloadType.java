package dev.workhorse.internal.api;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

import dev.workhorse.EnqueueKey;
import dev.workhorse.Idempotency;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import org.jspecify.annotations.Nullable;

/**
 * Reads the job type and key from a payload class that is annotated with {@link JobType}
 * and {@link JobKey}.
 * <p>
 * Applications do not need this class. It is public so that Workhorse's packages can
 * share it.
 */
public final class PayloadType {

	private static final ClassValue<PayloadType> TYPES = new ClassValue<>() {
		@Override
		protected PayloadType computeValue(Class<?> type) {
			return new PayloadType(type);
		}
	};

	private final Class<?> type;

	private final @Nullable String jobType;

	private final @Nullable Duration ttl;

	/**
	 * The unresolved text of the annotation's ttl if it contains a placeholder or an
	 * expression, otherwise {@code null}.
	 */
	private final @Nullable String ttlWithPlaceholder;

	private final boolean keyWhileUnfinished;

	/**
	 * The unresolved text of the annotation's queue, which may contain a placeholder or
	 * an expression.
	 */
	private final String queue;

	/**
	 * The most specific types in the hierarchy that are annotated with {@link JobType}.
	 * If there are several, their annotations may disagree.
	 */
	private final List<Class<?>> nearestAnnotatedTypes;

	private final PayloadKey key;

	/**
	 * If the class is a proxy, reads the key from the proxy's own fields, as earlier
	 * releases did. Otherwise {@code null}.
	 */
	private final @Nullable PayloadKey earlierReleaseProxyKey;

	private PayloadType(Class<?> type) {
		this.type = type;
		Set<Class<?>> hierarchy = hierarchyOf(type);
		List<Class<?>> annotated = hierarchy.stream()
			.filter((each) -> each.isAnnotationPresent(JobType.class))
			.toList();
		this.nearestAnnotatedTypes = annotated.stream()
			.filter((each) -> annotated.stream().noneMatch((other) -> other != each && each.isAssignableFrom(other)))
			.toList();
		List<JobType> candidates = this.nearestAnnotatedTypes.stream()
			.map((each) -> each.getAnnotation(JobType.class))
			.distinct()
			.toList();
		JobType declared = (candidates.size() == 1) ? candidates.get(0) : null;
		this.jobType = (declared != null) ? Bounds.name("@JobType of " + type.getName(), declared.value()) : null;
		this.queue = (declared != null) ? declared.queue() : "";
		String ttl = (declared != null && !declared.ttl().isEmpty()) ? declared.ttl() : null;
		this.ttlWithPlaceholder = (ttl != null && hasPlaceholder(ttl)) ? ttl : null;
		this.ttl = (ttl != null && this.ttlWithPlaceholder == null) ? parseTtl(ttl) : null;
		this.keyWhileUnfinished = readKeyWhileUnfinished(type, candidates);
		if (this.jobType != null && hasPlaceholder(this.jobType)) {
			throw new InvalidRequestException("@JobType of " + type.getName(),
					"a name without ${ or #{ (to configure a job type, name it in @JobHandler and pass it to enqueue)",
					"'" + this.jobType + "'");
		}
		this.key = new PayloadKey(type, hierarchy);
		this.earlierReleaseProxyKey = (KeyMembers.isProxy(hierarchy)) ? new PayloadKey(type, Set.of()) : null;
	}

	private static boolean readKeyWhileUnfinished(Class<?> type, List<JobType> annotations) {
		if (annotations.stream().noneMatch(JobType::keyWhileUnfinished)) {
			return false;
		}
		for (JobType annotation : annotations) {
			if (!annotation.keyWhileUnfinished()) {
				throw new InvalidRequestException("keyWhileUnfinished of @JobType on " + type.getName(),
						"the same in all inherited annotations", "false for '" + annotation.value() + "'");
			}
			if (!annotation.ttl().isEmpty()) {
				throw new InvalidRequestException("ttl of @JobType on " + type.getName(),
						"left out with keyWhileUnfinished", annotation.ttl());
			}
		}
		return true;
	}

	private static boolean hasPlaceholder(String text) {
		return text.contains("${") || text.contains("#{");
	}

	static Set<Class<?>> hierarchyOf(Class<?> type) {
		Set<Class<?>> hierarchy = new LinkedHashSet<>();
		collectSupertypes(type, hierarchy);
		return hierarchy;
	}

	private static void collectSupertypes(@Nullable Class<?> type, Set<Class<?>> hierarchy) {
		if (type != null && hierarchy.add(type)) {
			collectSupertypes(type.getSuperclass(), hierarchy);
			for (Class<?> implemented : type.getInterfaces()) {
				collectSupertypes(implemented, hierarchy);
			}
		}
	}

	/**
	 * Inspect a payload class. The result is cached.
	 * @param type the class
	 * @return its job type and key definition
	 * @throws InvalidRequestException if the annotations of the class are invalid
	 */
	public static PayloadType of(Class<?> type) {
		return TYPES.get(type);
	}

	private Duration parseTtl(String text) {
		String field = "ttl of @JobType on " + this.type.getName();
		return Bounds.window(field, DurationText.parse(field, text));
	}

	/**
	 * The ttl of the class's {@link JobType}, declared or inherited.
	 * @param placeholders resolves placeholders and expressions
	 * @return the ttl, {@code null} for the configured default
	 */
	public @Nullable Duration keyTtl(UnaryOperator<String> placeholders) {
		if (this.ttlWithPlaceholder == null) {
			return this.ttl;
		}
		String text = placeholders.apply(this.ttlWithPlaceholder);
		try {
			return (!text.isEmpty()) ? parseTtl(text) : null;
		}
		catch (InvalidRequestException ex) {
			throw withSource(ex, this.ttlWithPlaceholder);
		}
	}

	private static InvalidRequestException withSource(InvalidRequestException ex, String written) {
		return new InvalidRequestException(ex.field(), ex.bound(), "%s (from \"%s\")".formatted(ex.found(), written));
	}

	/**
	 * Whether the class's {@link JobType}, declared or inherited, holds the key only
	 * while the job is unfinished.
	 * @return the value of {@link JobType#keyWhileUnfinished()}
	 */
	public boolean isKeyWhileUnfinished() {
		return this.keyWhileUnfinished;
	}

	/**
	 * The queue of the class's {@link JobType}, declared or inherited.
	 * @param placeholders resolves placeholders and expressions
	 * @return the queue, {@code null} if the class names none
	 */
	public @Nullable String queue(UnaryOperator<String> placeholders) {
		String field = "queue of @JobType on " + this.type.getName();
		String name = this.queue;
		if (hasPlaceholder(name)) {
			try {
				name = placeholders.apply(name);
			}
			catch (InvalidRequestException ex) {
				throw new InvalidRequestException(field, ex.bound(), ex.found());
			}
			if (hasPlaceholder(name)) {
				throw new InvalidRequestException(field, "resolvable", "'" + this.queue + "'");
			}
		}
		try {
			return (!name.isEmpty()) ? Bounds.name(field, name) : null;
		}
		catch (InvalidRequestException ex) {
			throw (hasPlaceholder(this.queue)) ? withSource(ex, this.queue) : ex;
		}
	}

	/**
	 * The job type.
	 * @return the type, {@code null} if the class names none
	 */
	public @Nullable String jobType() {
		return this.jobType;
	}

	/**
	 * Return the job type for a request that does not name one itself.
	 * @return the type
	 * @throws InvalidRequestException if the class names none
	 */
	public String requireJobType() {
		if (this.jobType == null) {
			throw new InvalidRequestException("type", "given, or named by @JobType on the payload's class",
					this.type.getName() + ((this.nearestAnnotatedTypes.isEmpty()) ? " without @JobType"
							: ", which inherits different ones from " + this.nearestAnnotatedTypes));
		}
		return this.jobType;
	}

	/**
	 * The key of a payload, in the scope of its job type.
	 * @param type the job type
	 * @param payload an instance of the class
	 * @return the key and its ttl, {@code null} if the class declares none
	 */
	public @Nullable Idempotency idempotency(String type, Object payload) {
		String key = this.key.readValid(payload);
		// The constructor cannot check this, because an annotated supertype may leave the
		// key to its subclasses.
		if (key == null && this.keyWhileUnfinished) {
			throw new InvalidRequestException("@JobKey of " + this.type.getName(), "declared for keyWhileUnfinished",
					"missing");
		}
		if (key == null) {
			return null;
		}
		Idempotency idempotency = Idempotency.key(key).scope(type);
		// Set the ttl explicitly only if the payload's own class declares it. An
		// inherited ttl is applied later as a default, which is ignored when repeated
		// requests are compared. Earlier releases ignored an inherited ttl, so
		// including it would turn repeats of their requests into conflicts.
		return (this.ttl != null && this.nearestAnnotatedTypes.contains(this.type)) ? idempotency.ttl(this.ttl)
				: idempotency;
	}

	/**
	 * The key of a payload.
	 * @param payload an instance of the class
	 * @return the text of a single part, several as a JSON array; {@code null} if the
	 * class declares none
	 * @throws InvalidRequestException if a part is {@code null}
	 */
	public @Nullable String key(Object payload) {
		return this.key.read(payload);
	}

	/**
	 * Return the key that earlier releases computed for a payload that is a proxy. Those
	 * releases read the proxy's own fields instead of calling its getters.
	 * @param key the current key of the payload
	 * @param payload an instance of the class
	 * @return the key, {@code null} if those releases computed the same key or none
	 */
	public @Nullable EnqueueKey earlierKey(EnqueueKey key, Object payload) {
		try {
			String value = (this.earlierReleaseProxyKey != null) ? this.earlierReleaseProxyKey.read(payload) : null;
			return (value != null && !value.equals(key.value())) ? new EnqueueKey(key.scope(), value, key.owner())
					: null;
		}
		catch (InvalidRequestException ex) {
			// The proxy's own fields give no valid key. Earlier releases of Workhorse
			// read those fields, so they refused this payload and stored no key for it.
			return null;
		}
	}

	/**
	 * Check the {@link ConcurrencyKey} of a payload class.
	 * @param type the class
	 * @return whether it has such a member
	 * @throws InvalidRequestException if the annotation is used wrongly
	 */
	public static boolean declaresConcurrencyKey(Class<?> type) {
		return PayloadConcurrencyKey.of(type).isDeclared();
	}

	/**
	 * Read the {@link ConcurrencyKey} of a payload.
	 * @param payload the payload
	 * @return the key, {@code null} if the payload has none
	 * @throws InvalidRequestException if the annotation or the value is invalid
	 */
	public static @Nullable String concurrencyKey(@Nullable Object payload) {
		return (payload != null) ? PayloadConcurrencyKey.of(payload.getClass()).read(payload) : null;
	}

}
