-- Tells whether an attempt has its lease, for a write in the same transaction. Index: job_run_pk.
select workhorse.may_write_step(:job_id, :fence)
