package dev.workhorse.payload.internal;

import java.math.BigDecimal;

import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import org.jspecify.annotations.Nullable;

/**
 * Warns when a decimal loses digits because it is read as {@code Object} or
 * {@code Number}. The value stays a {@code Double}, since handlers cast it to one.
 */
public final class DecimalPrecisionCheck {

	/** A double holds any decimal of this many digits. */
	public static final int MAX_EXACT_DOUBLE_DIGITS = 15;

	private final SetupWarnings warnings = SetupWarnings.shared();

	public void warnIfDigitsLost(@Nullable String property, String stored, double read) {
		String place = (property != null) ? "'" + PrintableText.of(property) + "'" : "a list or single value";
		boolean exact = Double.isFinite(read) && BigDecimal.valueOf(read).compareTo(new BigDecimal(stored)) == 0;
		if (!exact) {
			this.warnings.reportOnce(SetupWarning.PAYLOAD_LOSS, place,
					"The decimal in {} loses digits, because Object and Number are read as Double. "
							+ "Declare it as BigDecimal, or enable USE_BIG_DECIMAL_FOR_FLOATS on the mapper",
					SetupWarnings.logOnly(place));
		}
	}

}
