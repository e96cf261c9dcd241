package dev.workhorse.internal.changelog;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/**
 * Loads a second copy of the application's Liquibase classes, and of
 * {@link LiquibaseUpdate}, which calls them. The copy sees no Liquibase extensions,
 * system properties or environment variables. The class files are read as resources of
 * the parent loader, so this also works inside an executable jar.
 */
final class LiquibaseClassLoader extends ClassLoader {

	static final String UPDATE_CLASS_NAME = LiquibaseClassLoader.class.getPackageName() + ".LiquibaseUpdate";

	private static final String SERVICE_FILE_PREFIX = "META-INF/services/liquibase.";

	/**
	 * The service file that registers Liquibase's readers of system properties and
	 * environment variables.
	 */
	private static final String CONFIGURATION_PROVIDERS_FILE = SERVICE_FILE_PREFIX
			+ "configuration.ConfigurationValueProvider";

	private static final String CORE_CLASS = "liquibase/Liquibase.class";

	LiquibaseClassLoader(ClassLoader parent) {
		super("workhorse-liquibase", parent);
	}

	@Override
	protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
		if (!name.startsWith("liquibase.") && !name.startsWith(UPDATE_CLASS_NAME)) {
			return super.loadClass(name, resolve);
		}
		synchronized (getClassLoadingLock(name)) {
			Class<?> loaded = findLoadedClass(name);
			return (loaded != null) ? loaded : defineCopyOfClass(name);
		}
	}

	private Class<?> defineCopyOfClass(String name) throws ClassNotFoundException {
		try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
			if (file == null) {
				throw new ClassNotFoundException(name);
			}
			byte[] bytes = file.readAllBytes();
			return defineClass(name, bytes, 0, bytes.length);
		}
		catch (IOException ex) {
			throw new ClassNotFoundException(name, ex);
		}
	}

	@Override
	public Enumeration<URL> getResources(String name) throws IOException {
		if (name.equals(CONFIGURATION_PROVIDERS_FILE)) {
			return Collections.emptyEnumeration();
		}
		List<URL> found = Collections.list(super.getResources(name));
		if (name.startsWith(SERVICE_FILE_PREFIX)) {
			String core = String.valueOf(getResource(CORE_CLASS)).replace(CORE_CLASS, name);
			found.removeIf((url) -> !url.toString().equals(core));
		}
		return Collections.enumeration(found);
	}

}
