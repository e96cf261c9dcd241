package dev.workhorse.docs.billing;

/**
 * Leads to a mail server.
 */
interface Mails {

	void remind(long billId, String customer);

}
