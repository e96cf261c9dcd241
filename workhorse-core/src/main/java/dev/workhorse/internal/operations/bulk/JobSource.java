package dev.workhorse.internal.operations.bulk;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The jobs that an action is asked for.
 */
@FunctionalInterface
interface JobSource {

	void forEachPage(Consumer<List<UUID>> action);

}
