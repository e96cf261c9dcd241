package dev.workhorse.failures;

import java.io.Serializable;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import jakarta.validation.constraints.Size;

@Entity
class Seat implements Serializable {

	private static final long serialVersionUID = 1L;

	@Id
	long id;

	@Size(max = 8, message = "is too long")
	String guest;

	@Version
	Long version;

	Seat() {
	}

	Seat(long id, String guest, Long version) {
		this.id = id;
		this.guest = guest;
		this.version = version;
	}

}
