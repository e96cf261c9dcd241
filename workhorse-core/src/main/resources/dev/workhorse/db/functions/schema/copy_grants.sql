-- Gives the application's roles the same select, insert, update and delete privileges on a new table or view that they
-- have on job_run. Only roles that may insert into job_run count, so read-only roles get nothing. Call the function in
-- the change set that creates the table.
-- Locks no job data.
-- This is a stored function because each grant is dynamic SQL.
create function workhorse.copy_grants(new_table text) returns void
language plpgsql
as $$
declare
  granted record;
begin
  for granted in
    with acl as (
      select entry.grantee, entry.privilege_type
      from pg_class, aclexplode(coalesce(relacl, acldefault('r', relowner))) as entry
      where pg_class.oid = to_regclass('${schema}.job_run')
    )
    select privilege_type, case grantee when 0 then 'public' else quote_ident(pg_get_userbyid(grantee)) end as role
    from acl
    where privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
      and grantee in (select grantee from acl where privilege_type = 'INSERT')
  loop
    execute format('grant %s on ${schema}.%I to %s', granted.privilege_type, new_table, granted.role);
  end loop;
end
$$;
