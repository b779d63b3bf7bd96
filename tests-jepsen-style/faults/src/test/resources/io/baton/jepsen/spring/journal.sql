-- The trial adds this to the example's schema. The application does not use it.

-- A row for each transaction that changes a balance, and one that marks the start of each step.
-- Sequences do not roll back, so a gap in the ids is a transaction that did not commit.
create table journal (
  id     bigserial primary key,
  xid    xid         not null default pg_current_xact_id()::xid,
  began  timestamptz not null default now(),
  writer text        not null,
  work   text        not null
);

-- Also makes the work slow, inside JDBC calls that an interrupt does not end: a job over 60 accounts takes 60 s.
create function record_write() returns trigger language plpgsql as $$
declare
  work text := split_part(new.id, '-', 1);
begin
  insert into journal (writer, work) values (current_setting('trial.writer'), work);
  perform pg_sleep(case work when 'job' then 1 else 0.01 end);
  return null;
end $$;

create trigger record_write after update on account for each row execute function record_write();
