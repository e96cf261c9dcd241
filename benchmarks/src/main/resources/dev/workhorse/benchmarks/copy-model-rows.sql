-- Defines a procedure that replaces the rows of the model job in one table with those of the jobs in the table "copy".
-- It reads the columns from the catalog, so that the copies follow the schema. Times move with the job, and what must
-- be unique is derived from the copy's number.
create procedure pg_temp.copy_model_rows(target regclass)
language plpgsql
as $procedure$
declare
  names text;
  expressions text;
begin
  select
    string_agg(quote_ident(attname), ', '),
    string_agg(case
      when attname = 'payload' then $$model.payload || jsonb_build_object('number', copy.number)$$
      when attname = 'concurrency_key' then $$model.concurrency_key || copy.number % 5000$$
      when attname = 'key_hash' then $$substr(sha256(uuid_send(copy.id)), 1, length(model.key_hash))$$
      when attname = 'occurrence' then $$model.occurrence || jsonb_build_object(
        'name', 'report-' || copy.number, 'planned', date_trunc('second', copy.accepted_at)
      )$$
      when atttypid = 'uuid'::regtype then format('case model.%1$I when copy.model_id then copy.id else model.%1$I end', attname)
      when atttypid = 'timestamptz'::regtype then format('model.%I + copy.shift', attname)
      else format('model.%I', attname)
    end, ', ')
  into names, expressions
  from pg_attribute
  where attrelid = target and attnum > 0 and not attisdropped and attgenerated = '' and attidentity = '';

  execute format('create temporary table model as table %s', target);
  analyze model;
  execute format('truncate %s', target);
  execute format('insert into %s (%s) select %s from copy cross join model', target, names, expressions);
  drop table model;
end
$procedure$
