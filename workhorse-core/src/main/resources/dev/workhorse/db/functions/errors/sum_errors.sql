-- Merges values of type_history.errors, each a JSON object that maps error names to counts. The ten most frequent
-- errors keep their names, and the others are added up under the empty name. Returns null if there are no errors.
-- Locks nothing.
-- This is a stored function because the statements that store, compact and read the history must all keep ten names.
create function workhorse.sum_errors(parts jsonb[]) returns jsonb
language sql immutable strict
as $$
  select jsonb_object_agg(kept.name, kept.times)
  from (
    select case when ranked.place <= 10 then ranked.name else '' end as name, sum(ranked.times) as times
    from (
      select
        error.key as name, sum(cast(error.value as bigint)) as times,
        row_number() over (order by error.key = '', sum(cast(error.value as bigint)) desc, error.key) as place
      from unnest(parts) as part (errors)
      cross join lateral jsonb_each_text(part.errors) as error
      group by error.key
    ) as ranked
    group by 1
  ) as kept
$$;
