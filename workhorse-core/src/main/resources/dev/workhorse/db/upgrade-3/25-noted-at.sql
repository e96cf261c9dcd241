--liquibase formatted sql

-- Under an old snapshot, polls read these two tables from a time on. A volatile default would rewrite them.
--changeset workhorse:3-link-notice-noted-at
alter table ${schema}.link_notice add column noted_at timestamptz not null default '-infinity';
comment on column ${schema}.link_notice.noted_at is 'When it was added; -infinity if that was before schema version 3.';

--changeset workhorse:3-link-notice-noted-at-default
alter table ${schema}.link_notice alter column noted_at set default ${schema}.clock();

--changeset workhorse:3-link-notice-noted-idx runInTransaction:false
drop index concurrently if exists ${schema}.link_notice_noted_idx;
create index concurrently link_notice_noted_idx on ${schema}.link_notice (noted_at, id);

--changeset workhorse:3-follow-up-noted-at
alter table ${schema}.follow_up add column noted_at timestamptz not null default '-infinity';
comment on column ${schema}.follow_up.noted_at is 'When it was added; -infinity if that was before schema version 3.';

--changeset workhorse:3-follow-up-noted-at-default
alter table ${schema}.follow_up alter column noted_at set default ${schema}.clock();

--changeset workhorse:3-follow-up-noted-idx runInTransaction:false
drop index concurrently if exists ${schema}.follow_up_noted_idx;
create index concurrently follow_up_noted_idx on ${schema}.follow_up (noted_at, id);
