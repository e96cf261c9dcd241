--liquibase formatted sql

-- Nodes of schema version 10 still name these columns and this table, so only the next version can drop them.

--changeset workhorse:11-live-lingering-handler
create or replace view ${schema}.live_lingering_handler as
select lingering_handler.*
from ${schema}.lingering_handler
where lingering_handler.cause <> 'released'
  and (select true from ${schema}.worker where worker.id = lingering_handler.worker);

--changeset workhorse:11-unused-worker-columns
alter table ${schema}.worker alter column obeys_key_limits set default true;
comment on column ${schema}.worker.obeys_key_limits is 'Only for nodes of schema version 10, which do not start beside a worker that has null here.';
comment on column ${schema}.worker.parks_jobs is 'Unused. Nodes of schema version 10 still write it.';
comment on column ${schema}.worker.reports_returns is 'Unused. Nodes of schema version 10 still write it.';
comment on column ${schema}.recurring_job.zone is 'The time zone. With a fixed delay, a start or an end, a remark follows after a space, which only nodes of schema version 10 compare.';

-- Its rows have concurrency keys, which no clean-up or erasure would remove any more.
--changeset workhorse:11-unused-start-rate
delete from ${schema}.start_rate;
comment on table ${schema}.start_rate is 'Unused and empty. Nodes of schema version 10 still read it.';
