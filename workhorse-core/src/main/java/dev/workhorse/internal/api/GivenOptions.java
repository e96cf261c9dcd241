package dev.workhorse.internal.api;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The job options that a caller has set explicitly. Options that are left at their
 * default are not included. Immutable.
 * <p>
 * Applications do not need this class. It is public so that Workhorse's packages can
 * share it.
 */
public final class GivenOptions {

	/** No option is set, so every option has its default value. */
	public static final GivenOptions NONE = new GivenOptions(new EnumMap<>(JobField.class));

	private final Map<JobField, Object> values;

	private GivenOptions(Map<JobField, Object> values) {
		this.values = values;
	}

	public GivenOptions with(JobField field, Object value) {
		Map<JobField, Object> changed = new EnumMap<>(this.values);
		changed.put(field, value);
		return new GivenOptions(changed);
	}

	/**
	 * The value of an option.
	 * @param <T> the type of the value
	 * @param field the option
	 * @param type the type of the value
	 * @return the value, or {@code null} if the caller left it out
	 */
	public <T> @Nullable T get(JobField field, Class<T> type) {
		return type.cast(this.values.get(field));
	}

	/**
	 * The prerequisites that the caller gave.
	 * @param field {@link JobField#AFTER} or {@link JobField#AFTER_END}
	 * @return the ids in the order given, empty for none
	 */
	@SuppressWarnings("unchecked")
	public List<UUID> jobIds(JobField field) {
		return (List<UUID>) this.values.getOrDefault(field, List.of());
	}

	/**
	 * The options that were given.
	 * @return the fields, in their order
	 */
	public Set<JobField> fields() {
		return Collections.unmodifiableSet(this.values.keySet());
	}

	@Override
	public String toString() {
		return PrintableText.of(this.values.toString());
	}

}
