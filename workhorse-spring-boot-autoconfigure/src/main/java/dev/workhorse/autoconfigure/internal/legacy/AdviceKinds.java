package dev.workhorse.autoconfigure.internal.legacy;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.stream.Stream;

import dev.workhorse.handler.SuspendExecution;
import org.aopalliance.aop.Advice;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.AfterReturningAdvice;
import org.springframework.aop.aspectj.AbstractAspectJAdvice;
import org.springframework.aop.aspectj.AspectJAroundAdvice;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.util.ClassUtils;

/**
 * Decides how an advice sees that a handler waits. It must not take that for a failure,
 * so it sees a return, whatever its library. But it must not take it for the job's result
 * either, so the {@link SuspendExecution} passes through an advice that is known to let
 * it pass, which skips the code after its call.
 */
public final class AdviceKinds {

	private AdviceKinds() {
	}

	/**
	 * Whether an advice lets a {@link SuspendExecution} pass without counting it.
	 */
	public static boolean letsWaitsPass(Advice advice) {
		if (advice instanceof AfterReturningAdvice || advice instanceof AbstractCacheInvoker) {
			return true;
		}
		boolean wrapsCall = advice instanceof AspectJAroundAdvice || !(advice instanceof AbstractAspectJAdvice);
		return wrapsCall && Code.of(classOf(advice)).letsWaitsPass();
	}

	/**
	 * The class with the code of an advice.
	 */
	public static Class<?> classOf(Advice advice) {
		return (advice instanceof AbstractAspectJAdvice aspect) ? aspect.getAspectJAdviceMethod().getDeclaringClass()
				: ClassUtils.getUserClass(advice);
	}

	/**
	 * Reads from its bytecode how an advice treats the call that it wraps.
	 */
	private static final class Code extends ClassVisitor {

		/** By name, because AspectJ is optional. */
		private static final Set<String> CALLS = Set.of("org/aspectj/lang/ProceedingJoinPoint",
				"org/aopalliance/intercept/MethodInvocation");

		private static final Set<String> CATCH_ALL = Set.of(Type.getInternalName(Throwable.class),
				Type.getInternalName(Error.class));

		private static final String WAIT = Type.getInternalName(SuspendExecution.class);

		private final String name;

		private boolean proceeds;

		/** Whether another class or a lambda gets the call, and so may catch anything. */
		private boolean handsOver;

		private boolean catchesErrors;

		private boolean knowsWaits;

		private Code(Class<?> type) {
			super(SpringAsmInfo.ASM_VERSION);
			this.name = Type.getInternalName(type);
		}

		static Code of(Class<?> type) {
			Code code = new Code(type);
			try (InputStream bytes = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
				if (bytes != null) {
					new ClassReader(bytes).accept(code, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
				}
				return code;
			}
			catch (IOException | IllegalArgumentException ex) {
				return new Code(type);
			}
		}

		boolean letsWaitsPass() {
			return this.knowsWaits || (this.proceeds && !this.handsOver && !this.catchesErrors);
		}

		@Override
		public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
				String @Nullable [] exceptions) {
			return new Instructions();
		}

		private static boolean takesCall(String descriptor) {
			return Stream.of(Type.getArgumentTypes(descriptor)).map(Type::getInternalName).anyMatch(CALLS::contains);
		}

		private final class Instructions extends MethodVisitor {

			private boolean catchesErrors;

			private boolean closesResource;

			Instructions() {
				super(SpringAsmInfo.ASM_VERSION);
			}

			@Override
			public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
				this.catchesErrors |= type != null && CATCH_ALL.contains(type);
				Code.this.knowsWaits |= WAIT.equals(type);
			}

			@Override
			public void visitTypeInsn(int opcode, String type) {
				Code.this.knowsWaits |= WAIT.equals(type);
			}

			@Override
			public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
				Code.this.proceeds |= CALLS.contains(owner) && name.equals("proceed");
				Code.this.handsOver |= !owner.equals(Code.this.name) && takesCall(descriptor);
				this.closesResource |= name.equals("addSuppressed");
			}

			@Override
			public void visitInvokeDynamicInsn(String name, String descriptor, Handle factory, Object... arguments) {
				Code.this.handsOver |= takesCall(descriptor) && !name.startsWith("makeConcat");
			}

			@Override
			public void visitEnd() {
				// javac writes try-with-resources as a catch of Throwable
				Code.this.catchesErrors |= this.catchesErrors && !this.closesResource;
			}

		}

	}

}
