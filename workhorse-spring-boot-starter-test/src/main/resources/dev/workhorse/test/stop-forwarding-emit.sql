-- Removes what forward-emit.sql has created, unless another test context or a real job store has taken it over.
do $$
begin
  if (select prosrc from pg_proc where oid = to_regprocedure('${production}.emit(text, jsonb, boolean)'))
    like '% ${schema}.emit(%'
  then
    drop function ${production}.emit(text, jsonb, boolean);
    if obj_description(to_regnamespace('${production}'), 'pg_namespace') = 'Created by a test of Workhorse'
      and not exists (select from pg_depend where refobjid = to_regnamespace('${production}'))
    then
      drop schema ${production};
    end if;
  end if;
end
$$
