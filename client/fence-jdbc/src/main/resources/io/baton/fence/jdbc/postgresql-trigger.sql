CREATE OR REPLACE FUNCTION baton_fence_claim() RETURNS trigger LANGUAGE plpgsql AS '
BEGIN
  PERFORM pg_advisory_xact_lock(hashtextextended(''baton_fence:'' || OLD.resource, TG_RELID::bigint));
  RETURN NEW;
END';

CREATE TRIGGER baton_fence_claim BEFORE UPDATE ON baton_fence
  FOR EACH ROW WHEN (NEW.epoch > OLD.epoch) EXECUTE FUNCTION baton_fence_claim();
