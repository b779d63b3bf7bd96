// A web service that does guarded work. WorkLog.java describes the lines. SIGHUP restarts the work.
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { appendFileSync, existsSync } from "node:fs";
import http from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import * as baton from "../baton.mjs";

const { BATON_MEMBER, WORK_LOG = "", CHILD = "", CHILD_FLAG = "", HOST, PORT } = process.env;

/** @param {string} kind @param {string} holder */
const line = (kind, holder, detail = "-") =>
  `${kind} ${holder} ${BATON_MEMBER} ${process.pid} ${detail}`;

/** @param {string} text */
const record = (text) => appendFileSync(WORK_LOG, `${text}\n`);

/** @param {number} _epoch @param {AbortSignal} signal */
async function consume(_epoch, signal) {
  const holder = randomUUID();
  let child;
  let exited;
  while (!signal.aborted) {
    record(line("role", holder));
    if (!child && existsSync(CHILD_FLAG)) {
      child = spawn(CHILD, [line("role", holder, "child")]);
      exited = once(child, "exit");
    }
    await sleep(100);
  }
  child?.kill("SIGKILL");
  await exited;
  record(line("role", holder));
}

/** @param {string} kind @param {Date} [due] */
async function workBriefly(kind, due) {
  const text = line(kind, randomUUID(), due?.toISOString());
  record(text);
  await sleep(50);
  record(text);
}

/** @param {() => Promise<void>} action */
async function repeat(action) {
  for (;;) {
    await action().catch((error) => {
      if (!(error instanceof baton.BatonError)) throw error;
    });
    await sleep(1000);
  }
}

http.createServer((_request, response) => response.end("ok")).listen(Number(PORT), HOST);
repeat(() => baton.lock("ledger", () => workBriefly("lock")));
repeat(() => baton.once("report", { every: 2000 }, ({ due }) => workBriefly("job", due)));

let shutdown = new AbortController();
process.on("SIGHUP", () => shutdown.abort());
for (;;) {
  await baton.whileActive(({ epoch, signal }) => consume(epoch, signal), {
    signal: shutdown.signal,
  });
  shutdown = new AbortController();
}
