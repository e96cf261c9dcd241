import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Copies the compiled tests of a release, and replaces the internal names that have
 * changed since. Without that, one renamed method in a shared fixture can end hundreds of
 * tests before they have checked anything.
 * <p>
 * The arguments are the list of names, the directory of the original classes, and the
 * directory to write to. A line of the list is {@code old.Class new.Class} or
 * {@code old.Class#oldMember newMember}, without the prefix {@code dev.workhorse}. For a
 * member, name the class through which the test uses it. A static method that has become
 * a getter of {@code Internals} is {@code old.Class#oldMethod getter()}. A method with a
 * new last parameter is {@code old.Class#method method+its.Type#CONSTANT}.
 */
public final class Relink extends Remapper {

	private static final String INTERNALS = binaryName("internal.operations.reports.Internals");

	private final Map<String, String> newNames = new HashMap<>();

	private Relink(List<String> lines) {
		for (String line : lines) {
			if (!line.startsWith("#")) {
				String[] names = line.split(" ");
				this.newNames.put(binaryName(names[0]), (line.contains("#")) ? names[1] : binaryName(names[1]));
			}
		}
	}

	public static void main(String[] args) throws IOException {
		Relink relink = new Relink(Files.readAllLines(Path.of(args[0])));
		Path originals = Path.of(args[1]);
		try (Stream<Path> files = Files.walk(originals)) {
			for (Path file : files.filter((each) -> each.toString().endsWith(".class")).toList()) {
				Files.write(Path.of(args[2]).resolve(originals.relativize(file)),
						relink.rewrite(Files.readAllBytes(file)));
			}
		}
	}

	private static String binaryName(String name) {
		return "dev/workhorse/" + name.replace('.', '/');
	}

	private byte[] rewrite(byte[] original) {
		ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
		new ClassReader(original).accept(new ClassRemapper(writer, this) {

			@Override
			protected MethodVisitor createMethodRemapper(MethodVisitor next) {
				return super.createMethodRemapper(adaptingCalls(next));
			}

		}, 0);
		return writer.toByteArray();
	}

	private static MethodVisitor adaptingCalls(MethodVisitor next) {
		return new MethodVisitor(Opcodes.ASM9, next) {

			@Override
			public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean onInterface) {
				if (name.endsWith("()")) {
					super.visitMethodInsn(opcode, INTERNALS, "of", "(Ljava/lang/Object;)L" + INTERNALS + ";", false);
					super.visitMethodInsn(Opcodes.INVOKEVIRTUAL, INTERNALS, name.replace("()", ""),
							Type.getMethodDescriptor(Type.getReturnType(descriptor)), false);
				}
				else if (name.contains("+")) {
					String[] parts = name.split("[+#]");
					String type = binaryName(parts[1]);
					super.visitFieldInsn(Opcodes.GETSTATIC, type, parts[2], "L" + type + ";");
					super.visitMethodInsn(opcode, owner, parts[0], descriptor.replace(")", "L" + type + ";)"),
							onInterface);
				}
				else {
					super.visitMethodInsn(opcode, owner, name, descriptor, onInterface);
				}
			}

		};
	}

	@Override
	public String map(String type) {
		return this.newNames.getOrDefault(type, type);
	}

	@Override
	public String mapMethodName(String owner, String name, String descriptor) {
		return this.newNames.getOrDefault(owner + "#" + name, name);
	}

	@Override
	public String mapFieldName(String owner, String name, String descriptor) {
		return mapMethodName(owner, name, descriptor);
	}

	/**
	 * Rename the method of a functional interface where a lambda implements it.
	 */
	@Override
	public String mapInvokeDynamicMethodName(String name, String descriptor) {
		return mapMethodName(Type.getReturnType(descriptor).getInternalName(), name, descriptor);
	}

}
