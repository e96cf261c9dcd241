--liquibase formatted sql

--changeset workhorse:3-job-secret-tag
alter table ${schema}.job add column secret_tag bytea;
comment on column ${schema}.job.secret_tag is 'Identifies the secret that its key was hashed with; null for a key that an earlier release stored.';

--changeset workhorse:3-event-secret-tag
alter table ${schema}.event add column secret_tag bytea;
comment on column ${schema}.event.secret_tag is 'Identifies the secret that its key was hashed with; null for a signal, and for a key that an earlier release stored.';

--changeset workhorse:3-key-secret-known-tags
alter table ${schema}.key_secret add column known_tags bytea[];
comment on column ${schema}.key_secret.known_tags is 'The tags of the current secret and of those that it replaced. A node does not start if it finds a key with another tag; null turns that check off.';

--changeset workhorse:3-key-secret-upgraded
alter table ${schema}.key_secret add column upgraded boolean not null default true;
comment on column ${schema}.key_secret.upgraded is 'Whether an earlier release has used the schema. Only then are keys also looked up in their older forms.';

--changeset workhorse:3-key-secret-origin
update ${schema}.key_secret
set known_tags = case when length(check_value) > 0 then array[substring(check_value for 4)] else '{}' end,
    upgraded = check_value is not null or exists (select from ${schema}.job) or exists (select from ${schema}.event);
