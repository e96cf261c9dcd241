package dev.workhorse.production;

import org.springframework.data.jpa.repository.JpaRepository;

interface Ledger extends JpaRepository<LedgerEntry, Long> {

	default long add(String text) {
		return save(new LedgerEntry(text)).id;
	}

}
