--liquibase formatted sql

--changeset workhorse:4-event-notice-removal
create trigger notice_event_removal after delete on ${schema}.event
for each row when (old.emitted_by is not null)
execute function ${schema}.notice_event_removal();
