package dev.workhorse.sample.oncall;

/**
 * A customer of the shop.
 *
 * @param id identifies her in tags and concurrency keys
 * @param email personal data, which erasing her jobs removes from them
 */
record Customer(String id, String email) {

	static Customer named(String id) {
		return new Customer(id, id + "@example.com");
	}

	String tag() {
		return "customer:" + this.id;
	}

}
