import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * The unit of the gate's cost. Like a test, it loads classes, compiles, allocates and
 * follows pointers. Do not change it, or no earlier figure can be compared.
 */
public final class FixedWorkload {

	private static final int WORDS = 200_000;

	private FixedWorkload() {
	}

	public static void main(String[] args) {
		Random random = new Random(1);
		Map<String, Integer> counts = new TreeMap<>();
		for (int i = 0; i < WORDS; i++) {
			counts.merge("word-%x".formatted(random.nextInt(WORDS)), 1, Integer::sum);
		}
		System.out.println(counts.size());
	}

}
