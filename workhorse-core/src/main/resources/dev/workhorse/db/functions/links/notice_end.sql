-- Triggers cover every statement that ends or removes a job, including those of nodes of schema version 1.
create function workhorse.notice_end() returns trigger
language plpgsql
as $$
begin
  insert into workhorse.link_notice (job_id) values (old.job_id);
  return null;
end
$$;
