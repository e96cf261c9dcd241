package dev.workhorse.shop;

import org.springframework.data.jpa.repository.JpaRepository;

interface Bookings extends JpaRepository<Booking, Long> {

	default String add(String subject, String text) {
		return save(new Booking(subject, text)).text;
	}

}
