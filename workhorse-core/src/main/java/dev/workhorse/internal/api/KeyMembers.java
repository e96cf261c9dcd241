package dev.workhorse.internal.api;

import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobKey;
import org.jspecify.annotations.Nullable;

import org.springframework.core.GenericTypeResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Finds the members of a payload class that have {@link JobKey} or
 * {@link ConcurrencyKey}, and converts their values to text. Do not change which members
 * are used, their order, or that conversion: keys that are already stored would no longer
 * match.
 */
final class KeyMembers {

	private static final Set<Class<?>> SUPPORTED_KEY_TYPES = Set.of(String.class, Character.class, Boolean.class,
			Byte.class, Short.class, Integer.class, Long.class, BigInteger.class, UUID.class);

	/**
	 * Interfaces of generated subclasses that delegate calls and leave their own fields
	 * empty.
	 */
	private static final Set<String> PROXY_INTERFACES = Set.of("org.hibernate.proxy.HibernateProxy",
			"org.springframework.aop.SpringProxy");

	private final Class<? extends Annotation> annotation;

	private final Class<?> type;

	/** The annotated members, sorted by property name. */
	private final SortedMap<String, KeyPart> parts = new TreeMap<>();

	private final List<String> ignoredMethods;

	KeyMembers(Class<? extends Annotation> annotation, Class<?> type, Set<Class<?>> supertypes) {
		this.annotation = annotation;
		this.type = type;
		boolean proxy = isProxy(supertypes);
		ReflectionUtils.doWithFields(type, (field) -> addField(field, proxy),
				(field) -> field.isAnnotationPresent(annotation));
		ReflectionUtils.doWithMethods(type, this::addMethod, this::isAnnotated);
		List<Method> inherited = supertypes.stream()
			.filter(Class::isInterface)
			.flatMap((supertype) -> Arrays.stream(supertype.getDeclaredMethods()))
			.filter((method) -> isAnnotated(method) && !this.parts.containsKey(property(method)))
			.toList();
		if (this.parts.isEmpty()) {
			this.ignoredMethods = List.of();
			inherited.forEach(this::addMethod);
		}
		else {
			this.ignoredMethods = inherited.stream().map(Method::getName).toList();
		}
	}

	static boolean isProxy(Set<Class<?>> supertypes) {
		return supertypes.stream().map(Class::getName).anyMatch(PROXY_INTERFACES::contains);
	}

	/**
	 * Return the annotated members, sorted by property name.
	 */
	List<KeyPart> parts() {
		return List.copyOf(this.parts.values());
	}

	/**
	 * Return the names of the annotated interface methods that are no parts, because the
	 * class has annotated members of its own.
	 */
	List<String> ignoredMethods() {
		return this.ignoredMethods;
	}

	private boolean isAnnotated(Method method) {
		return !method.isBridge() && method.isAnnotationPresent(this.annotation);
	}

	private void addField(Field field, boolean proxy) {
		if (proxy && !Modifier.isStatic(field.getModifiers())) {
			addKeyPart(field.getName(), getter(field), field.getType());
		}
		else {
			addKeyPart(field.getName(), field, field.getType());
		}
	}

	/**
	 * Find the members of subclasses that take the place of a field: fields that hide it,
	 * and the getters of Kotlin's {@code override val}.
	 */
	private List<Member> overridesOf(Field field) {
		Class<?> declaring = field.getDeclaringClass();
		List<Member> overrides = new ArrayList<>();
		if (declaring == this.type) {
			return overrides;
		}
		ReflectionUtils.doWithFields(this.type, (other) -> overrides.add(accessible(other)),
				(other) -> isBelow(other, declaring) && other.getName().equals(field.getName())
						&& isKeyType(ClassUtils.resolvePrimitiveIfNecessary(other.getType())));
		if (KotlinDetector.isKotlinType(declaring)) {
			ReflectionUtils.doWithMethods(this.type, (method) -> overrides.add(accessible(method)),
					(method) -> isBelow(method, declaring) && method.getParameterCount() == 0
							&& property(method).equals(field.getName()));
		}
		return overrides;
	}

	private static boolean isBelow(Member member, Class<?> superclass) {
		return !Modifier.isStatic(member.getModifiers()) && !member.getDeclaringClass().isAssignableFrom(superclass);
	}

	private static <M extends AccessibleObject & Member> M accessible(M member) {
		member.setAccessible(true);
		return member;
	}

	private Method getter(Field field) {
		String capitalized = StringUtils.capitalize(field.getName());
		for (String name : List.of("get" + capitalized, "is" + capitalized, field.getName())) {
			Method method = ReflectionUtils.findMethod(this.type, name);
			// Only a getter that the proxy overrides delegates to the real object.
			if (method != null && method.getDeclaringClass() == this.type
					&& ClassUtils.isAssignable(method.getReturnType(), field.getType())) {
				return method;
			}
		}
		throw new InvalidRequestException(describeAnnotatedMember(field),
				"readable through a getter that is not final, because the payload is a proxy", "a field without one");
	}

	private void addMethod(Method method) {
		if (method.getParameterCount() > 0) {
			throw new InvalidRequestException(describeAnnotatedMember(method), "a method without parameters",
					method.toString());
		}
		Class<?> valueType = GenericTypeResolver.resolveReturnType(method, this.type);
		// Skip a generic return type in an abstract class. The type is checked in each
		// subclass, where it is known.
		if (!(Modifier.isAbstract(this.type.getModifiers()) && method.getGenericReturnType() instanceof TypeVariable)) {
			addKeyPart(property(method), method, valueType);
		}
	}

	private <M extends AccessibleObject & Member> void addKeyPart(String property, M member, Class<?> valueType) {
		if (!isKeyType(ClassUtils.resolvePrimitiveIfNecessary(valueType))) {
			throw new InvalidRequestException(describeAnnotatedMember(member),
					"a string, integer, boolean, enum, UUID or java.time value", valueType.getName());
		}
		List<Member> overrides = (member instanceof Field field) ? overridesOf(field) : List.of();
		// A record component is found both as a field and as a method; the map keeps it
		// once.
		this.parts.put(property, new KeyPart(describeAnnotatedMember(member), accessible(member), overrides));
	}

	private String describeAnnotatedMember(Member member) {
		return "@%s on %s.%s".formatted(this.annotation.getSimpleName(), this.type.getName(), member.getName());
	}

	private static boolean isKeyType(Class<?> type) {
		return SUPPORTED_KEY_TYPES.contains(type) || type.isEnum() || type.getPackageName().equals("java.time");
	}

	private static String property(Member member) {
		String name = member.getName();
		boolean getter = member instanceof Method && name.length() > 3 && name.startsWith("get")
				&& Character.isUpperCase(name.charAt(3));
		return (getter) ? Character.toLowerCase(name.charAt(3)) + name.substring(4) : name;
	}

	/**
	 * One annotated member, which supplies a key or a part of it.
	 *
	 * @param location the class and name of the member, for error messages
	 * @param member the field or method that supplies the value
	 * @param overrides the members of subclasses that take the place of that field
	 */
	record KeyPart(String location, Member member, List<Member> overrides) {

		/**
		 * Read the value. If a subclass has another one, the payload is refused, because
		 * stored keys were made from the field.
		 */
		@Nullable String read(Object payload) {
			String text = read(this.member, payload);
			for (Member override : this.overrides) {
				String other = read(override, payload);
				if (text != null && other != null && !text.equals(other)) {
					throw new InvalidRequestException(this.location,
							"one value (annotate the getter instead of the field; in Kotlin, with @get:)",
							"another in " + override.getDeclaringClass().getName() + "." + override.getName());
				}
				text = (text != null) ? text : other;
			}
			return text;
		}

		private static @Nullable String read(Member member, Object payload) {
			Object value = (member instanceof Field field) ? ReflectionUtils.getField(field, payload)
					: ReflectionUtils.invokeMethod((Method) member, payload);
			if (value == null) {
				return null;
			}
			return (value instanceof Enum<?> constant) ? constant.name() : value.toString();
		}

	}

}
