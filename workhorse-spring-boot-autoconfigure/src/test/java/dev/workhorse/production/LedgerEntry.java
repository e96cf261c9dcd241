package dev.workhorse.production;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/**
 * A row in a tenant's schema. Nothing keeps it from being stored twice.
 */
@Entity(name = "ledger")
class LedgerEntry {

	static final String TABLES = """
			create schema acme;
			create schema globex;
			create table public.ledger (id bigserial primary key, text text);
			create table acme.ledger (like public.ledger including all);
			create table globex.ledger (like public.ledger including all);
			create view public.all_ledgers (entry) as
			  select 'public ' || text from public.ledger
			  union all select 'acme ' || text from acme.ledger
			  union all select 'globex ' || text from globex.ledger;
			""";

	@Id
	@GeneratedValue(strategy = GenerationType.IDENTITY)
	Long id;

	String text;

	LedgerEntry() {
	}

	LedgerEntry(String text) {
		this.text = text;
	}

}
