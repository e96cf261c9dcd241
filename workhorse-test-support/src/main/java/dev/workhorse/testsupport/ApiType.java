package dev.workhorse.testsupport;

import java.lang.annotation.Annotation;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Target;
import java.lang.reflect.Array;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * Describes a type as applications see it, one fact per line.
 */
final class ApiType {

	/** Marks a type that applications can implement, extend or use as an annotation. */
	static final String OPEN = ": is open";

	/** Marks a method or an annotation element that these applications must supply. */
	static final String REQUIRES = ": requires ";

	private static final Set<Class<?>> IMPLIED = Set.of(Object.class, Record.class, Enum.class, Annotation.class);

	private final Class<?> type;

	ApiType(Class<?> type) {
		this.type = type;
	}

	static boolean isVisible(Class<?> type) {
		return isVisible(type.getModifiers()) && !type.getPackageName().contains(".internal")
				&& !type.getSimpleName().equals("Internal")
				&& (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
	}

	private static boolean isVisible(int modifiers) {
		return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
	}

	List<String> lines() {
		String name = this.type.getName();
		List<String> lines = new ArrayList<>();
		declaration().forEach((fact) -> lines.add(name + ": " + fact));
		members().flatMap(ApiType::describe).forEach((fact) -> lines.add(name + ": " + fact));
		if (isOpen()) {
			lines.add(name + OPEN);
			required().forEach((method) -> lines.add(name + REQUIRES + signature(method)));
		}
		// a raw type and its wildcard form accept the same arguments
		return lines.stream().map((line) -> line.replaceAll("dev\\.workhorse\\.|java\\.lang\\.|<\\?>", "")).toList();
	}

	private List<String> declaration() {
		List<String> facts = new ArrayList<>();
		facts.add(this.type.toGenericString()
			.replaceAll("\\b(public|static|final|non-sealed|sealed) ", "")
			.replaceAll("abstract (@?interface|enum)", "$1")
			.replace(" " + this.type.getName(), ""));
		supertypes(this.type).filter((supertype) -> isVisible(raw(supertype)))
			.forEach((supertype) -> facts.add("is a " + supertype.getTypeName()));
		if (this.type.isRecord()) {
			facts.add("components "
					+ Arrays.stream(this.type.getRecordComponents()).map(RecordComponent::getName).toList());
		}
		Target target = this.type.getAnnotation(Target.class);
		if (target != null) {
			Arrays.stream(target.value()).forEach((element) -> facts.add("annotates " + element));
		}
		if (this.type.isAnnotationPresent(Repeatable.class)) {
			facts.add("is repeatable");
		}
		return facts;
	}

	private static Stream<Type> supertypes(Class<?> type) {
		return Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Arrays.stream(type.getGenericInterfaces()))
			.filter((supertype) -> !IMPLIED.contains(raw(supertype)))
			.flatMap((supertype) -> Stream.concat(Stream.of(supertype), supertypes(raw(supertype))));
	}

	private static Class<?> raw(Type type) {
		return ResolvableType.forType(type).toClass();
	}

	/**
	 * The members, including those inherited from our own types, so that a member can
	 * move to a supertype.
	 */
	private Stream<Member> members() {
		Stream<Member> inherited = supertypes(this.type).map(ApiType::raw)
			.filter((supertype) -> supertype.getName().startsWith("dev.workhorse."))
			.flatMap(ApiType::declared)
			.filter((member) -> !(member instanceof Method && member.getDeclaringClass().isInterface()
					&& Modifier.isStatic(member.getModifiers())));
		Stream<Member> own = Stream.concat(Arrays.stream(this.type.getDeclaredConstructors()), declared(this.type));
		return Stream.concat(own, inherited).filter(this::isPromised);
	}

	private static Stream<Member> declared(Class<?> type) {
		return Stream.concat(Arrays.stream(type.getDeclaredFields()), Arrays.stream(type.getDeclaredMethods()));
	}

	private boolean isOpen() {
		boolean constructible = Arrays.stream(this.type.getDeclaredConstructors()).anyMatch(this::isPromised);
		return !this.type.isSealed() && !Modifier.isFinal(this.type.getModifiers())
				&& (this.type.isInterface() || constructible);
	}

	private Stream<Method> required() {
		Stream<Method> nonPublic = Arrays.stream(ReflectionUtils.getUniqueDeclaredMethods(this.type))
			.filter((method) -> !Modifier.isPublic(method.getModifiers()));
		return Stream.concat(Arrays.stream(this.type.getMethods()), nonPublic)
			.filter((method) -> Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null)
			.filter((method) -> !IMPLIED.contains(method.getDeclaringClass()) && !isOfEveryObject(method));
	}

	private static String signature(Method method) {
		return Arrays.stream(method.getParameterTypes())
			.map(Class::getTypeName)
			.collect(Collectors.joining(", ", method.getName() + "(", ")"));
	}

	private boolean isPromised(Member member) {
		boolean reachable = Modifier.isPublic(member.getModifiers())
				|| (Modifier.isProtected(member.getModifiers()) && !Modifier.isFinal(this.type.getModifiers()));
		return reachable && !member.isSynthetic() && !isOfEveryObject(member);
	}

	private static boolean isOfEveryObject(Member member) {
		return member instanceof Method method && Arrays.stream(Object.class.getMethods())
			.anyMatch((each) -> each.getName().equals(method.getName())
					&& Arrays.equals(each.getParameterTypes(), method.getParameterTypes()));
	}

	private static Stream<String> describe(Member member) {
		String declaration = (member instanceof Executable executable) ? executable.toGenericString()
				: ((Field) member).toGenericString();
		String owner = member.getDeclaringClass().getName();
		String line = declaration.replaceAll("\\b(public|abstract|default|synchronized|transient|volatile) ", "")
			.replace(owner + "." + member.getName(), member.getName())
			.replace(owner + "(", "new(")
			.replaceAll(",(?! )", ", ");
		Object value = (member instanceof Method method) ? method.getDefaultValue() : null;
		return (value != null) ? Stream.of(line, line + " default " + text(value)) : Stream.of(line);
	}

	private static String text(Object value) {
		if (value.getClass().isArray()) {
			return IntStream.range(0, Array.getLength(value))
				.mapToObj((index) -> text(Array.get(value, index)))
				.collect(Collectors.joining(", ", "{", "}"));
		}
		return (value instanceof String) ? "\"" + value + "\"" : Objects.toString(value);
	}

}
