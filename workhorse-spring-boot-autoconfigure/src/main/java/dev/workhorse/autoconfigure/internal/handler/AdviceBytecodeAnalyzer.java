package dev.workhorse.autoconfigure.internal.handler;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.workhorse.handler.SuspendExecution;
import org.jspecify.annotations.Nullable;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;

/**
 * Reads the bytecode of an AOP advice to guess whether it lets a {@link SuspendExecution}
 * pass. It follows the join point from the advice method to the call of
 * {@code proceed()}, and looks for catches of {@code Throwable} or {@code Error} on the
 * way.
 */
final class AdviceBytecodeAnalyzer extends ClassVisitor {

	/** The types of join points. They are given by name, because AspectJ is optional. */
	private static final Set<String> JOIN_POINT_TYPE_NAMES = Set.of("org/aspectj/lang/ProceedingJoinPoint",
			"org/aopalliance/intercept/MethodInvocation");

	private static final String INTERCEPTOR_INVOKE_SIGNATURE = "invoke(Lorg/aopalliance/intercept/MethodInvocation;)Ljava/lang/Object;";

	private static final String SUSPEND_EXECUTION = Type.getInternalName(SuspendExecution.class);

	/**
	 * Compilers translate try-with-resources and Kotlin's {@code use} into catches of
	 * {@code Throwable}. This maps the method that such generated code calls to the
	 * number of catch blocks that were generated with it.
	 */
	private static final Map<String, Integer> GENERATED_CATCHES_BY_CALL = Map.of("addSuppressed", 2, "closeFinally", 1);

	private final Class<?> advice;

	private final String analyzedClassName;

	private final Map<String, MethodBody> methodsBySignature = new HashMap<>();

	private final List<Call> interceptorLambdas = new ArrayList<>();

	private @Nullable String superName;

	private AdviceBytecodeAnalyzer(Class<?> advice, String name) {
		super(SpringAsmInfo.ASM_VERSION);
		this.advice = advice;
		this.analyzedClassName = name;
		try (InputStream bytes = new ClassPathResource(name + ".class", advice.getClassLoader()).getInputStream()) {
			ClassReader reader = new ClassReader(bytes);
			reader.accept(this, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
			this.superName = reader.getSuperName();
		}
		catch (IOException | IllegalArgumentException ex) {
			this.methodsBySignature.clear();
		}
	}

	/**
	 * Guess whether an aspect's method lets a {@link SuspendExecution} pass without
	 * treating it as a failure.
	 */
	static boolean letsWaitsPass(Method aspect) {
		return new AdviceBytecodeAnalyzer(aspect.getDeclaringClass(), Type.getInternalName(aspect.getDeclaringClass()))
			.letsWaitsPassIn(aspect.getName() + Type.getMethodDescriptor(aspect));
	}

	/**
	 * Guess whether a method interceptor lets a {@link SuspendExecution} pass without
	 * treating it as a failure.
	 */
	static boolean letsWaitsPass(Class<?> interceptor, String declaringClass) {
		AdviceBytecodeAnalyzer code = new AdviceBytecodeAnalyzer(interceptor, declaringClass.replace('.', '/'));
		// A lambda's class does not reveal which lambda of the declaring class it is, so
		// check all interceptor lambdas of that class.
		return (ClassUtils.isLambdaClass(interceptor))
				? code.joinPointUseInCalls(code.interceptorLambdas, Set.of()) == JoinPointUse.PASSES
				: code.letsWaitsPassIn(INTERCEPTOR_INVOKE_SIGNATURE);
	}

	/**
	 * Guess whether the advice method with this signature lets a {@link SuspendExecution}
	 * pass without treating it as a failure.
	 */
	private boolean letsWaitsPassIn(String method) {
		// The class counts as harmless (classIsPlain) if it calls proceed() itself, hands
		// the join point to no other class or callback, and catches neither Throwable nor
		// Error. This check ignores every catch
		// in a method that has a try-with-resources, which compiles to a catch of
		// Throwable.
		boolean classIsPlain = anyMethodMatches((body) -> body.proceeds) && !anyMethodMatches(
				(body) -> body.passesJoinPointElsewhere() || (body.catchesErrors() && !body.triesWithResources));
		return classIsPlain || anyMethodMatches((body) -> body.usesSuspendExecution)
				|| (this.methodsBySignature.containsKey(method)
						&& joinPointUseInMethod(method, Set.of()) == JoinPointUse.PASSES);
	}

	private boolean anyMethodMatches(Predicate<MethodBody> condition) {
		return this.methodsBySignature.values().stream().anyMatch(condition);
	}

	private JoinPointUse joinPointUseInCalls(List<Call> calls, Set<Call> callers) {
		JoinPointUse use = JoinPointUse.ONLY_READS;
		for (Call call : calls) {
			Set<Call> path = new HashSet<>(callers);
			if (path.add(call)) {
				JoinPointUse inCall = new AdviceBytecodeAnalyzer(this.advice, call.owner())
					.joinPointUseInMethod(call.method(), path);
				use = use.or((call.isCallback()) ? inCall.caught() : inCall);
			}
		}
		return use;
	}

	private JoinPointUse joinPointUseInMethod(String method, Set<Call> path) {
		// An object that receives the join point in its constructor may be a callback.
		// Assume that any of its methods is called, and that the unknown caller may catch
		// the SuspendExecution that proceed() throws.
		if (method.startsWith("<init>")) {
			return this.methodsBySignature.values()
				.stream()
				.map((body) -> body.use(path))
				.reduce(JoinPointUse.ONLY_READS, JoinPointUse::or)
				.caught();
		}
		MethodBody body = this.methodsBySignature.get(method);
		if (body != null) {
			return body.use(path);
		}
		if (this.superName != null) {
			return new AdviceBytecodeAnalyzer(this.advice, this.superName).joinPointUseInMethod(method, path);
		}
		// The bytecode of the method that receives the join point is not available. If
		// the method returns Object, assume that it calls proceed(), and that it may
		// catch errors.
		return (method.endsWith(")Ljava/lang/Object;")) ? JoinPointUse.MAY_CATCH : JoinPointUse.ONLY_READS;
	}

	@Override
	public @Nullable MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
			String @Nullable [] exceptions) {
		return (Modifier.isAbstract(access)) ? null
				: this.methodsBySignature.computeIfAbsent(name + descriptor, (key) -> new MethodBody());
	}

	private static boolean takesJoinPoint(String descriptor) {
		return Stream.of(Type.getArgumentTypes(descriptor))
			.map(Type::getInternalName)
			.anyMatch(JOIN_POINT_TYPE_NAMES::contains);
	}

	/**
	 * How code uses a join point: it only reads it, proceeds and lets errors pass, or
	 * proceeds and may catch errors. When code uses it in several ways, the constant that
	 * is declared last here applies.
	 */
	private enum JoinPointUse {

		ONLY_READS, PASSES, MAY_CATCH;

		JoinPointUse or(JoinPointUse other) {
			return (compareTo(other) > 0) ? this : other;
		}

		JoinPointUse caught() {
			return (this == PASSES) ? MAY_CATCH : this;
		}

	}

	/**
	 * A method or lambda to which the analyzed code passes the AOP join point.
	 */
	private record Call(String owner, String method, boolean isCallback) {
	}

	private final class MethodBody extends MethodVisitor {

		private final List<Call> calls = new ArrayList<>();

		private final Set<Label> errorHandlers = new HashSet<>();

		private boolean proceeds;

		private boolean usesSuspendExecution;

		private boolean triesWithResources;

		/**
		 * If the last visited instruction called {@code addSuppressed} or
		 * {@code closeFinally}, the number of catch blocks that the compiler generates
		 * around such a call to close a resource; otherwise 0. It is added to
		 * {@code generatedCatches} only if the next instruction is a throw.
		 */
		private int generatedCatchesOfLastCall;

		private int generatedCatches;

		MethodBody() {
			super(SpringAsmInfo.ASM_VERSION);
		}

		JoinPointUse use(Set<Call> path) {
			JoinPointUse use = joinPointUseInCalls(this.calls, path)
				.or((this.proceeds) ? JoinPointUse.PASSES : JoinPointUse.ONLY_READS);
			return (catchesErrors() && !this.usesSuspendExecution) ? use.caught() : use;
		}

		boolean catchesErrors() {
			return this.errorHandlers.size() > this.generatedCatches;
		}

		boolean passesJoinPointElsewhere() {
			return this.calls.stream()
				.anyMatch((call) -> call.isCallback()
						|| !call.owner().equals(AdviceBytecodeAnalyzer.this.analyzedClassName));
		}

		@Override
		public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
			if ("java/lang/Throwable".equals(type) || "java/lang/Error".equals(type)) {
				this.errorHandlers.add(handler);
			}
			this.usesSuspendExecution |= SUSPEND_EXECUTION.equals(type);
		}

		@Override
		public void visitTypeInsn(int opcode, String type) {
			this.usesSuspendExecution |= SUSPEND_EXECUTION.equals(type);
		}

		@Override
		public void visitInsn(int opcode) {
			this.generatedCatches += (opcode == Opcodes.ATHROW) ? this.generatedCatchesOfLastCall : 0;
			this.generatedCatchesOfLastCall = 0;
		}

		@Override
		public void visitJumpInsn(int opcode, Label label) {
			this.generatedCatchesOfLastCall = 0;
		}

		@Override
		public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
			this.proceeds |= JOIN_POINT_TYPE_NAMES.contains(owner) && name.equals("proceed");
			this.triesWithResources |= name.equals("addSuppressed");
			this.generatedCatchesOfLastCall = GENERATED_CATCHES_BY_CALL.getOrDefault(name, 0);
			if (takesJoinPoint(descriptor)) {
				this.calls.add(new Call(owner, name + descriptor, false));
			}
		}

		@Override
		public void visitInvokeDynamicInsn(String name, String descriptor, Handle factory, Object... arguments) {
			if (arguments.length > 1 && arguments[1] instanceof Handle lambda) {
				String method = lambda.getName() + lambda.getDesc();
				if (takesJoinPoint(descriptor)) {
					this.calls.add(new Call(lambda.getOwner(), method, true));
				}
				if (INTERCEPTOR_INVOKE_SIGNATURE.equals(name + arguments[0])) {
					AdviceBytecodeAnalyzer.this.interceptorLambdas.add(new Call(lambda.getOwner(), method, false));
				}
			}
		}

	}

}
