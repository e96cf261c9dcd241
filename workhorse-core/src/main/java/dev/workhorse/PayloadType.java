package dev.workhorse;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reads the type and the key of jobs off their payload's class, where it is annotated
 * with {@link JobType} and {@link JobKey}.
 * <p>
 * Applications do not need this class. It is public so that the packages of Workhorse can
 * share it.
 */
public final class PayloadType {

	private static final Set<Class<?>> KEY_TYPES = Set.of(String.class, Character.class, Boolean.class, Byte.class,
			Short.class, Integer.class, Long.class, BigInteger.class, UUID.class);

	private static final ClassValue<PayloadType> TYPES = new ClassValue<>() {
		@Override
		protected PayloadType computeValue(Class<?> type) {
			return new PayloadType(type);
		}
	};

	private final Class<?> type;

	private final @Nullable String jobType;

	private final @Nullable Duration ttl;

	/** The readers of the key's parts, by the names of the properties. */
	private final SortedMap<String, KeyPart> key = new TreeMap<>();

	private PayloadType(Class<?> type) {
		this.type = type;
		JobType declared = type.getAnnotation(JobType.class);
		this.jobType = (declared != null) ? Bounds.name("@JobType of " + type.getName(), declared.value()) : null;
		this.ttl = (declared != null && !declared.ttl().isEmpty()) ? ttl(declared.ttl()) : null;
		ReflectionUtils.doWithFields(type, (field) -> add(field, field.getType()));
		ReflectionUtils.doWithMethods(type, (method) -> add(method, method.getReturnType()),
				(method) -> !method.isBridge());
	}

	/**
	 * Read the class of a payload. It is read once.
	 * @param type the class
	 * @return what it says
	 * @throws InvalidRequestException if it cannot be used as it is annotated
	 */
	public static PayloadType of(Class<?> type) {
		return TYPES.get(type);
	}

	private Duration ttl(String text) {
		String field = "ttl of @JobType on " + this.type.getName();
		try {
			return Bounds.window(field, Duration.parse(text));
		}
		catch (DateTimeParseException ex) {
			throw new InvalidRequestException(field, "an ISO-8601 duration such as P90D", "'" + text + "'");
		}
	}

	private <M extends AccessibleObject & Member & AnnotatedElement> void add(M member, Class<?> valueType) {
		if (!member.isAnnotationPresent(JobKey.class)) {
			return;
		}
		String place = "@JobKey on %s.%s".formatted(this.type.getName(), member.getName());
		if (member instanceof Method method && method.getParameterCount() > 0) {
			throw new InvalidRequestException(place, "a method without parameters", method.toString());
		}
		if (!isKeyType(ClassUtils.resolvePrimitiveIfNecessary(valueType))) {
			throw new InvalidRequestException(place,
					"a string, integer, boolean, enum, UUID or java.time value, which is written in one way only",
					valueType.getName());
		}
		member.setAccessible(true);
		// a record component is a field and a method, which say the same
		this.key.put(property(member), new KeyPart(place, member));
	}

	private static boolean isKeyType(Class<?> type) {
		return KEY_TYPES.contains(type) || type.isEnum() || type.getPackageName().equals("java.time");
	}

	private static String property(Member member) {
		String name = member.getName();
		boolean getter = member instanceof Method && name.length() > 3 && name.startsWith("get")
				&& Character.isUpperCase(name.charAt(3));
		return (getter) ? Character.toLowerCase(name.charAt(3)) + name.substring(4) : name;
	}

	/**
	 * The job type.
	 * @return the type, {@code null} if the class names none
	 */
	public @Nullable String jobType() {
		return this.jobType;
	}

	/**
	 * The job type of a payload that is enqueued without one.
	 * @return the type
	 * @throws InvalidRequestException if the class names none
	 */
	public String requireJobType() {
		if (this.jobType == null) {
			throw new InvalidRequestException("type", "given, or named by @JobType on the payload's class",
					this.type.getName() + " without @JobType");
		}
		return this.jobType;
	}

	/**
	 * The key of a payload, in the scope of its job type.
	 * @param type the job type
	 * @param payload an instance of the class
	 * @return the key and its ttl, {@code null} if the class marks none
	 */
	@Nullable Idempotency idempotency(String type, Object payload) {
		String key = key(payload);
		if (key == null) {
			return null;
		}
		Idempotency idempotency = Idempotency.key(key).scope(type);
		return (this.ttl != null) ? idempotency.ttl(this.ttl) : idempotency;
	}

	/**
	 * The key of a payload.
	 * @param payload an instance of the class
	 * @return the text of a single part, several as a JSON array; {@code null} if the
	 * class marks none
	 * @throws InvalidRequestException if a part is {@code null}
	 */
	public @Nullable String key(Object payload) {
		if (this.key.isEmpty()) {
			return null;
		}
		Collection<KeyPart> parts = this.key.values();
		if (parts.size() == 1) {
			return parts.iterator().next().read(payload);
		}
		ArrayNode texts = JsonNodeFactory.instance.arrayNode();
		parts.forEach((part) -> texts.add(part.read(payload)));
		return texts.toString();
	}

	/**
	 * One part of a key.
	 *
	 * @param place where it is declared, for messages
	 * @param member the field or method that has it
	 */
	private record KeyPart(String place, Member member) {

		String read(Object payload) {
			Object value = (this.member instanceof Field field) ? ReflectionUtils.getField(field, payload)
					: ReflectionUtils.invokeMethod((Method) this.member, payload);
			if (value == null) {
				throw new InvalidRequestException(this.place, "set, or left out with withoutKey()", "null");
			}
			return (value instanceof Enum<?> constant) ? constant.name() : value.toString();
		}

	}

}
