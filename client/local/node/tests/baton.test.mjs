// Runs as the command of the only member of a group. LocalClientsIT starts it.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import * as baton from "../baton.mjs";

const wait = 60_000;
const nothing = () => {};

test("the role is exclusive unless it is shared", async () => {
  const second = () => baton.active(nothing, { wait: 0 });
  await baton.active(() => assert.rejects(second, baton.Refused));
  const shared = { shared: true, wait };
  assert.equal(await baton.active(() => baton.active(({ slot }) => slot, shared), shared), 0);
});

test("a busy lock is refused", async () => {
  const second = () => baton.lock("js/a+b", nothing, { wait: 0 });
  await baton.lock("js/a+b", () => assert.rejects(second, { code: "lock-busy" }));
});

test("a due time runs once", async () => {
  const due = new Date();
  assert.deepEqual(await baton.once("js-succeeds", { due }, (run) => run.due), due);
  await assert.rejects(baton.once("js-succeeds", { due }, nothing), baton.Refused);
});

test("an exception fails the run", async () => {
  const work = () => Promise.reject(new RangeError("out of paper"));
  await assert.rejects(baton.once("js-fails", { due: new Date() }, work), RangeError);
});

test("the caller learns that a run did not count", async () => {
  const run = baton.once("js-revoked", { due: new Date() }, ({ signal }) => {
    console.log("revoke js-revoked"); // LocalClientsIT releases the lock as an operator.
    return once(signal, "abort");
  });
  await assert.rejects(run, baton.Lost);
});

test("heartbeats keep a grant", async () => {
  await baton.lock("js-long", ({ signal }) => sleep(3000, null, { signal }), { heartbeat: 2000 });
});

test("an abort at any moment leaks nothing", async () => {
  const work = (/** @type {baton.Grant} */ { signal }) => sleep(wait, null, { signal });
  const aborted = { name: /AbortError|TimeoutError/ };
  for (let i = 0; i < 50; i++) {
    const options = () => ({ signal: AbortSignal.timeout(i % 10) });
    await assert.rejects(baton.lock("js-aborted", work, options()), aborted);
    await assert.rejects(baton.active(work, options()), aborted);
  }
  const waiting = () => baton.lock("js-aborted", work, { signal: AbortSignal.timeout(200) });
  await baton.lock("js-aborted", () => assert.rejects(waiting, aborted), { wait });
  await baton.active(nothing, { wait });
});

test("a watch shows the reported readiness", async () => {
  await baton.setReady(false, "cache is cold");
  let expected = "unhealthy";
  for await (const { members } of baton.watch()) {
    if (members[0]?.readiness !== expected) continue;
    if (expected === "ready") break;
    expected = "ready";
    await baton.setReady(true);
  }
  assert.equal(expected, "ready");
});

test("local mode is explicit", async () => {
  process.env.BATON_SOCKET = "";
  await assert.rejects(baton.whileActive(nothing), /BATON_LOCAL=1/);
  process.env.BATON_LOCAL = "1";
  assert.equal(await baton.once("a", { every: 60_000 }, ({ due }) => Number(due) % 60_000), 0);
  assert.equal((await baton.watch().next()).value?.role, "active");
});
