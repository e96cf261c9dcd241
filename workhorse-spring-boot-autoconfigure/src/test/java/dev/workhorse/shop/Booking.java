package dev.workhorse.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/**
 * An effect of a request or a job. Nothing keeps it from being stored twice.
 */
@Entity
class Booking {

	@Id
	@GeneratedValue(strategy = GenerationType.IDENTITY)
	Long id;

	String subject;

	String text;

	Booking() {
	}

	Booking(String subject, String text) {
		this.subject = subject;
		this.text = text;
	}

}
