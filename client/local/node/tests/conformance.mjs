// The Node program of ClientConformanceIT, which describes the scenarios.
import { execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { appendFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { isMainThread, parentPort, Worker, workerData } from "node:worker_threads";
import * as baton from "../baton.mjs";

const { BATON_MEMBER, WORK_LOG = "", BATCH = "", ORDERS } = process.env;

/** @param {string} kind */
const holder = (kind) => `${kind} ${randomUUID()} ${BATON_MEMBER} ${process.pid}`;

/** @param {string} who @param {string} detail */
const record = (who, detail) => appendFileSync(WORK_LOG, `${who} ${detail}\n`);

/** @param {string} mode @param {string} who @param {AbortSignal} [signal] */
async function run(mode, who, signal) {
  if (mode === "timeout") {
    await run("grandchild", who, AbortSignal.timeout(2000)).catch(() => {});
  } else if (mode === "daemon") {
    await once(spawn(BATCH, [mode, who], { stdio: "ignore" }), "exit");
  } else {
    await promisify(execFile)(BATCH, [mode, who], { signal });
  }
}

/** @param {string} who */
const thread = (who) => new Worker(new URL(import.meta.url), { workerData: who });

/** @param {string} name @param {AbortSignal} [signal] */
async function order(name, signal) {
  const file = `${ORDERS}/${name}`;
  while (!existsSync(file)) await sleep(50, null, { signal });
  const text = readFileSync(file, "utf8");
  rmSync(file);
  return text;
}

async function batch() {
  let left = Infinity;
  parentPort?.once("message", () => {
    left = 10;
  });
  while (left-- > 0) {
    record(workerData, "working");
    await sleep(100);
  }
  record(workerData, "done");
}

/** @param {AbortSignal} signal */
async function hang(signal) {
  while (!signal.aborted) await new Promise(() => {});
}

function spin() {
  return /^(a+)+$/.test(`${"a".repeat(60)}b`);
}

/** @param {baton.Grant} grant */
async function work({ signal }) {
  const who = holder("role");
  record(who, "began");
  const scenario = await order("role", signal);
  if (scenario === "sleep") {
    new Worker("setInterval(() => {}, 1000)", { eval: true }).unref(); // As a library's pool does.
    record(who, "working");
    await sleep(3_600_000, null, { signal });
  } else if (scenario === "hang" || scenario === "spin") {
    record(who, "working");
    await (scenario === "hang" ? hang(signal) : spin());
  } else if (scenario === "thread") {
    const worker = thread(who);
    signal.addEventListener("abort", () => worker.postMessage("finish"));
    await once(worker, "exit", { signal });
  } else if (scenario === "timeout") {
    await run(scenario, who);
    await sleep(3_600_000, null, { signal });
  } else {
    await run(scenario, who, signal);
  }
}

async function locks() {
  for (;;) {
    const mode = await order("lock");
    const caller = new AbortController();
    const abort = () => caller.abort();
    order("cancel", caller.signal).then(abort, abort);
    await baton
      .lock("ledger", ({ signal }) => run(mode, holder("lock"), signal), caller)
      .then(abort, abort);
    await baton.lock("ledger", () => record(holder("lock"), "began"));
  }
}

async function unrelated() {
  await order("unrelated");
  thread(holder("thread"));
  await Promise.all([run("grandchild", holder("child")), run("orphan", holder("orphan"))]);
}

await Promise.all(isMainThread ? [baton.whileActive(work), locks(), unrelated()] : [batch()]);
