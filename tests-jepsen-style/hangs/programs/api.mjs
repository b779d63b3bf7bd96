// Node programs for `baton run --api`. The argument selects one.
import { execFileSync } from "node:child_process";
import { EventEmitter, on } from "node:events";
import { appendFileSync, existsSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import * as baton from "./baton.mjs";

function record(epoch) {
  const { WORK_LOG, MEMBER } = process.env;
  appendFileSync(WORK_LOG, `${Date.now()} ${MEMBER} ${epoch} 0 ${process.pid}\n`);
}

/** Returns true once for each trigger. */
function triggered() {
  const found = existsSync("trigger");
  if (found) rmSync("trigger");
  return found;
}

/** Returns a loop around a step, which ends with the grant. */
function repeat(step, pause = 500) {
  return async ({ epoch, signal }) => {
    while (!signal.aborted) {
      await step();
      record(epoch);
      await sleep(pause);
    }
  };
}

// Hangs

/** Backtracks for years on a long record. */
function parseRecord() {
  /^(.*,){20}end/.test("1,".repeat(triggered() ? 60 : 3));
}

/** Blocks the event loop until a child exits, and the child has no timeout. */
function probePeer() {
  execFileSync("curl", ["--silent", process.env.PEER]);
}

const pool = {
  free: 1,
  waiting: [],
  async connect() {
    if (this.free > 0) this.free--;
    else await new Promise((resolve) => this.waiting.push(resolve));
  },
  release() {
    if (this.waiting.length > 0) this.waiting.shift()();
    else this.free++;
  },
};

/** Leaks the pool's connection after an error. The next call waits, while the event loop turns. */
async function runQuery() {
  await pool.connect();
  if (triggered()) return;
  pool.release();
}

// Healthy programs

/** Gets a message every two minutes. */
async function consume({ epoch, signal }) {
  const broker = new EventEmitter();
  const timer = setInterval(() => broker.emit("message"), 120_000);
  setImmediate(() => broker.emit("message"));
  try {
    for await (const _ of on(broker, "message", { signal })) record(epoch);
  } finally {
    clearInterval(timer);
  }
}

/** Blocks the event loop for 2 s. */
function keepLoopBusy() {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2000);
}

const work = {
  regex: repeat(parseRecord),
  "exec-sync": repeat(probePeer),
  pool: repeat(runQuery),
  "idle-consumer": consume,
  "busy-loop": repeat(keepLoopBusy, 10),
}[process.argv[2]];

const shutdown = new AbortController();
process.on("SIGTERM", () => shutdown.abort());
await baton.whileActive(work, { signal: shutdown.signal });
