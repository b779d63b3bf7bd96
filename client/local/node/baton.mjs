/**
 * Client of the local API of `baton run --api`, for Node.js 26 and later.
 *
 *     await baton.lock("schema", ({ epoch, signal }) => migrate(epoch, signal));
 *
 * Install the package baton-client, or copy this file. Durations are in milliseconds. With
 * BATON_LOCAL=1 and no BATON_SOCKET, every request is granted immediately, for development only.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { subscribe } from "node:diagnostics_channel";
import { getEventListeners } from "node:events";
import http from "node:http";
import { addAbortSignal } from "node:stream";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { isMainThread, Worker } from "node:worker_threads";

/**
 * The active role, a lock or a job run. It is held until the work's promise settles. An abort
 * ends only the work's wait, so the grant is then kept until the work's worker threads and its
 * subprocesses, which get SIGTERM, have exited. `unref()` exempts one that the program shares.
 * Baton kills a holder that stops too late.
 *
 * @typedef {object} Grant
 * @property {number} epoch the fencing token
 * @property {string} resource the name under which a fence stores the epoch
 * @property {number} [slot]
 * @property {Date} [due]
 * @property {number} [attempt]
 * @property {AbortSignal} ending asks the work to finish
 * @property {AbortSignal} lost asks the work to stop immediately
 * @property {AbortSignal} signal aborts with the caller's signal, with `lost`, and for the role
 *   with `ending`
 * @property {() => void} progress gives a sign of progress, as each check of a signal does. After
 *   the first call, the work must keep giving signs, even while it listens for the abort
 *
 * @typedef {object} Options
 * @property {AbortSignal} [signal] cancels the wait, and the work
 * @property {number} [wait] the longest wait before a {@link Refused}; unlimited by default
 * @property {number} [heartbeat] Baton kills a holder whose event loop is blocked for this long;
 *   10 s by default
 *
 * @typedef {Options & { slot?: number, shared?: boolean }} RoleOptions
 * @typedef {{ id: string, role: string, address: string, readiness: string }} Member
 * @typedef {{ group: string, member: string, role: "active" | "passive", connected: boolean,
 *   slots: { slot: number, epoch: number }[], members: Member[] }} Status
 * @typedef {{ resource: string, epoch: number }} Token what {@link fence} needs of a grant
 * @typedef {{ query(...parameters: any[]): any }} Queryable
 * @typedef {Record<string, string | number | boolean | undefined>} Query
 */

/** @template T @typedef {(grant: Grant) => T | Promise<T>} Work */

/** A failed request. `code` is the API's error code, such as "unavailable". */
export class BatonError extends Error {
  /** @param {string} code @param {string} message @param {unknown} [cause] */
  constructor(code, message, cause) {
    super(message, { cause });
    this.name = new.target.name;
    this.code = code;
  }
}

/** The member is not active, the lock is busy, or the due time was already run. */
export class Refused extends BatonError {}

/** The grant ended before the work did. The result of a run did not count. */
export class Lost extends BatonError {}

/** The database knows a later grant. Nothing was written, and the work must stop. */
export class Fenced extends BatonError {}

/**
 * Holds the active role, or one slot. Only one caller in the member gets it, unless it is shared.
 *
 * @template T @param {Work<T>} work @param {RoleOptions} [options]
 */
export function active(work, options = {}) {
  return hold("/v1/active", { slot: options.slot, shared: options.shared }, work, options);
}

/**
 * Holds a lock of the group. It is not reentrant.
 *
 * @template T @param {string} name @param {Work<T>} work @param {Options} [options]
 */
export function lock(name, work, options = {}) {
  return hold(`/v1/locks/${encodeURIComponent(name)}`, {}, work, options);
}

/**
 * Claims `due`, or the current period of `every`. Rejects with {@link Refused} if another caller
 * has. The run succeeds only if the work does not throw, and ends before `lost` aborts.
 *
 * @template T @param {string} name @param {{ every?: number, due?: Date }} time
 * @param {Work<T>} work @param {Options} [options]
 */
export function once(name, time, work, options = {}) {
  const query = { every: duration(time.every), due: time.due?.getTime() };
  return hold(`/v1/jobs/${encodeURIComponent(name)}`, query, work, options);
}

/**
 * Whether `whileActive` has rejected. That usually ends the program, and the exit counts as the
 * failure. A program that goes on must report its further failures, or the role would never move.
 */
let hasFailed = false;

/**
 * Calls the work whenever this process gets the active role, until `options.signal` aborts.
 * Rejects if the work throws before it is asked to end.
 *
 * @param {Work<unknown>} work @param {Omit<RoleOptions, "wait">} [options]
 */
export async function whileActive(work, options = {}) {
  const { signal } = options;
  while (!signal?.aborted) {
    /** @type {AbortSignal | undefined} */
    let ended;
    const tracked = (/** @type {Grant} */ grant) => {
      ended = grant.signal;
      return work(grant);
    };
    const query = { slot: options.slot, shared: options.shared };
    await hold("/v1/active", query, tracked, options, hasFailed).catch((error) => {
      const retry = error instanceof BatonError && ["lost", "unavailable"].includes(error.code);
      if (retry || ended?.aborted || signal?.aborted) return;
      hasFailed = true;
      throw error;
    });
    await sleep(1000, undefined, { signal }).catch(() => {});
  }
}

/**
 * Yields the member's role and the group's members: now, and after each change.
 *
 * @param {{ signal?: AbortSignal }} [options] @returns {AsyncGenerator<Status, void>}
 */
export async function* watch({ signal = new AbortController().signal } = {}) {
  if (socketPath()) {
    return yield* lines(addAbortSignal(signal, await request("GET", "/v1/watch", {})));
  }
  const slots = [{ slot: 0, epoch: 1 }];
  yield { group: "local", member: "local", role: "active", connected: true, slots, members: [] };
  for (;;) await sleep(3_600_000, undefined, { signal });
}

/** Reports whether this member can be active. @param {boolean} ready @param {string} [reason] */
export async function setReady(ready, reason) {
  if (socketPath()) (await request("PUT", "/v1/readiness", { ready, reason })).resume();
}

/**
 * Returns the grant under which `baton run`, `baton lock` or `baton once` started a command.
 *
 * @returns {Token}
 */
export function fromEnvironment() {
  const { BATON_RESOURCE, BATON_EPOCH, BATON_SOCKET, BATON_LOCAL } = process.env;
  if (BATON_RESOURCE && BATON_EPOCH) return { resource: BATON_RESOURCE, epoch: +BATON_EPOCH };
  if (!BATON_SOCKET && BATON_LOCAL === "1") return { resource: "local", epoch: 1 };
  throw new BatonError("no-grant", NO_GRANT);
}

/**
 * Runs the work in a PostgreSQL transaction that commits only before any later grant's.
 *
 *     await baton.fence(pool, grant, (client) => client.query("UPDATE ..."));
 *
 * The database is a Pool of node-postgres, or a connected Client without an open transaction. Only
 * the statements on the client that the work gets are fenced. If the work throws, they roll back.
 *
 * Rejects with {@link Fenced} if the grant is superseded, and with the code "rolled-back" if the
 * work has ignored a failed statement or has ended the transaction. A transaction of an earlier
 * grant gets 250 ms to finish. Its session is then terminated, which its holder sees as the
 * driver's error.
 *
 * @template {Queryable} D @template T @param {D} database @param {Token} grant
 * @param {(client: Pick<D, "query">) => T | Promise<T>} work @returns {Promise<T>}
 */
export async function fence(database, grant, work) {
  const steps = fenceSteps(grant);
  const pooled = "totalCount" in database;
  const client = pooled ? await /** @type {any} */ (database).connect() : database;
  // A terminated session emits an error, which would end the process if nothing listened.
  const ignore = () => {};
  client.on("error", ignore);
  let begun = false;
  let broken = false;
  const guarded = new GuardedClient(client);
  try {
    // The two times are equal only in the message that has begun the transaction.
    const [, { rows }] = await client.query("BEGIN; SELECT 1 WHERE now() = statement_timestamp()");
    if (rows.length === 0) throw new BatonError("in-transaction", IN_TRANSACTION);
    begun = true;
    await enterFence(client, steps, `epoch ${grant.epoch} of ${grant.resource}`);
    const value = await work(guarded.client);
    if (!guarded.close()) throw new BatonError("rolled-back", ROLLED_BACK);
    await client.query("CLOSE baton_fence; COMMIT").catch((/** @type {any} */ error) => {
      const lost = ["25P02", "34000"].includes(error.code);
      throw lost ? new BatonError("rolled-back", ROLLED_BACK, error) : error;
    });
    return value;
  } catch (error) {
    guarded.close();
    broken = begun ? await client.query("ROLLBACK").then(ignore, () => true) : pooled;
    throw error;
  } finally {
    if (!broken) client.off("error", ignore);
    if (pooled) client.release(broken);
  }
}

/**
 * The client that fenced work gets. Outside the transaction a statement would commit by itself, so
 * it refuses any that ends the transaction, all later ones, and those that outlast the work.
 */
class GuardedClient {
  #open = true;

  /** @param {any} client */
  constructor(client) {
    const query = (/** @type {any[]} */ ...parameters) => {
      const [statement] = parameters;
      this.#open &&= !ENDS_TRANSACTION.test(statement?.text ?? statement);
      if (this.#open) return client.query(...parameters);
      const error = new BatonError("rolled-back", ROLLED_BACK);
      if (statement?.submit || typeof parameters.at(-1) === "function") throw error;
      return Promise.reject(error);
    };
    this.client = new Proxy(client, { get: (_, key) => (key === "query" ? query : client[key]) });
  }

  /** Returns whether no statement has been refused. */
  close() {
    const wasOpen = this.#open;
    this.#open = false;
    return wasOpen;
  }
}

/**
 * Values are written in hexadecimal, because several statements cannot share parameters.
 *
 * @param {Token} grant @returns {Record<string, string>}
 */
function fenceSteps({ resource, epoch }) {
  if (!resource) throw new BatonError("no-grant", NO_GRANT);
  const [name, member] = [resource, process.env.BATON_MEMBER || "local"].map(
    (text) => `convert_from(decode('${Buffer.from(text).toString("hex")}', 'hex'), 'UTF8')`,
  );
  const token = `${name}, ${BigInt(epoch)}::bigint, ${member}`;
  const steps = FENCE_SQL.split("\n\n").map((step) => [
    step.trim().split(/\s/, 2)[1],
    step.replace(/--.*/g, ""),
  ]);
  const { keys } = Object.fromEntries(steps);
  return Object.fromEntries(
    steps.map(([step, sql]) => [step, sql.replaceAll(":keys", keys).replaceAll(":token", token)]),
  );
}

/**
 * Resolves once the client's transaction is fenced. The caller has begun the first one.
 *
 * @param {Queryable} client @param {Record<string, string>} steps @param {string} subject
 */
async function enterFence(client, steps, subject) {
  const deadline = performance.now() + FENCE_TIMEOUT;
  let obstacle = "is blocked by a lock on the table baton_fence";
  for (let step = "lock"; step !== "work";) {
    /** @type {string} */
    const result = await client.query({ text: steps[step], rowMode: "array" }).then(
      (/** @type {any} */ response) => NEXT_STEP[step] ?? response.rows[0][0],
      (/** @type {any} */ error) => {
        const next = AFTER_ERROR[`${step} ${error.code}`] ?? AFTER_ERROR[error.code];
        if (!next && step !== "trigger") throw error;
        return next ?? "lock";
      },
    );
    [step] = result.split(" ");
    obstacle = result.slice(step.length + 1) || obstacle;
    if (step !== "work" && !steps[step]) {
      throw new (step === "fenced" ? Fenced : BatonError)(step, `${subject} ${obstacle}`);
    }
    if (["claim", "wait", "create"].includes(step) && performance.now() > deadline) {
      throw new BatonError("blocked", `timed out at the fence: ${subject} ${obstacle}`);
    }
    if (!["check", "guard", "work"].includes(step)) await client.query("ROLLBACK; BEGIN");
  }
}

/**
 * @template T @param {string} path @param {Query} query @param {Work<T>} work
 * @param {Options} options @param {boolean} [reportsFailure] @returns {Promise<T>}
 */
async function hold(path, query, work, { signal, wait, heartbeat = 10_000 }, reportsFailure) {
  signal?.throwIfAborted();
  const ending = new AbortController();
  const lost = new AbortController();
  const abort = new AbortController();
  const end = (/** @type {boolean} */ isLost) => {
    const reason = new Lost("lost", `${path} has ended`);
    if (isLost) lost.abort(reason);
    ending.abort(reason);
    if (isLost || path === "/v1/active") abort.abort(reason);
  };
  const signals = { ending: ending.signal, lost: lost.signal, signal: abort.signal };
  const signs = new Signs();
  const forward = () => abort.abort(signal?.reason);
  signal?.addEventListener("abort", forward);
  try {
    const limits = { wait: duration(wait), heartbeat: duration(heartbeat) };
    const { granted, drain, release } = socketPath()
      ? await open(path, { ...query, ...limits }, heartbeat, end, abort.signal, signs)
      : { granted: localGrant(path, query), drain: async () => {}, release: async () => true };
    const { epoch, slot, due, attempt } = granted;
    const resource = socketPath() ? granted.resource : "local";
    const isJob = path.startsWith("/v1/jobs/");
    let value;
    try {
      abort.signal.throwIfAborted();
      const progress = () => signs.progress();
      const grant = {
        epoch,
        resource,
        slot,
        due: due && new Date(due),
        attempt,
        progress,
        ...signals,
      };
      const watched = () => {
        signs.observe(Object.values(signals));
        return work(grant);
      };
      value = await runToEnd(watched, grant, drain);
      lost.signal.throwIfAborted(); // Work that was told to stop may be incomplete.
    } catch (error) {
      const counts = isJob || (reportsFailure && !abort.signal.aborted);
      await release(counts ? { result: "failed", message: describe(error) } : {});
      throw error;
    }
    if (await release(isJob ? { result: "succeeded" } : {})) return value;
    throw new Lost("lost", `${path} had ended before its release`);
  } finally {
    signal?.removeEventListener("abort", forward);
  }
}

const REPORT_INTERVAL = 2000;
const POLL_GAP = 100;

/**
 * The signs of progress of one call of a work function. Once the program's own code has checked the
 * grant, the work is judged by its checks, unless something listens for the abort. Otherwise only a
 * blocked event loop is noticed, because a promise that never settles may be an idle server.
 */
class Signs {
  #fresh = false;
  #explicit = false;
  #polledAt = -Infinity;
  #isListening = () => true;
  /** Where the program has recently checked its grant. A pending promise has no stack. */
  place = "";

  /** @param {AbortSignal[]} signals */
  observe(signals) {
    const listeners = () => signals.flatMap((each) => getEventListeners(each, "abort")).length;
    const own = listeners();
    this.#isListening = () => listeners() > own;
    for (const signal of signals) {
      const get = () => {
        this.#noteCheck(get);
        return Reflect.get(AbortSignal.prototype, "aborted", signal);
      };
      const value = () => {
        this.#noteCheck(value);
        AbortSignal.prototype.throwIfAborted.call(signal);
      };
      Object.defineProperties(signal, {
        aborted: { get, configurable: true },
        throwIfAborted: { value, configurable: true, writable: true },
      });
    }
  }

  progress() {
    this.#explicit = true;
    this.#noteCheck(this.progress);
  }

  /** @param {Function} check */
  #noteCheck(check) {
    this.#fresh = true;
    const now = performance.now();
    if (now - this.#polledAt < POLL_GAP) return;
    const trace = { stack: "" };
    Error.captureStackTrace(trace, check);
    const lines = String(trace.stack).split("\n").slice(1);
    const caller = lines.find((line) => !line.includes(import.meta.url)) ?? "node:";
    // A library checks the signal once per call, which a server makes only if it has requests.
    if (/node:|node_modules/.test(caller)) return;
    this.#polledAt = now;
    this.place = `after the check ${caller.trim().replace(/[^ (]*\//, "")}`;
  }

  /** Returns the `progress` of a heartbeat. @param {number} maxSilence */
  take(maxSilence) {
    const fresh = this.#fresh;
    this.#fresh = false;
    if (this.#explicit || (this.place && !this.#isListening())) return fresh;
    // A loop that sleeps with the signal between its checks is not reported as unwatched.
    return performance.now() - this.#polledAt < maxSilence || "unknown";
  }
}

/**
 * The source of a thread that reports where the event loop is blocked. It opens no port, and
 * connects to the main thread only once a grant's heartbeats have stopped for too long.
 */
const INSPECTOR = `
const timers = new Map();
require("node:worker_threads").parentPort.on("message", ({ socketPath, path, limit }) => {
  clearTimeout(timers.get(path));
  timers.delete(path);
  if (limit) timers.set(path, setTimeout(inspect, limit, socketPath, path));
});
function inspect(socketPath, path) {
  const session = new (require("node:inspector").Session)();
  const urls = new Map();
  session.connectToMainThread();
  session.on("Debugger.scriptParsed", ({ params }) => urls.set(params.scriptId, params.url));
  session.once("Debugger.paused", ({ params }) => {
    session.post("Debugger.resume", () => session.disconnect());
    const all = params.callFrames.map(({ functionName, location }) => {
      const url = urls.get(location.scriptId) ?? "";
      const place = url.split("/").pop() + ":" + (location.lineNumber + 1);
      return { url, text: (functionName || "<anonymous>") + " (" + place + ")" };
    });
    const own = all.filter(({ url }, i) => i === 0 || !/^node:|node_modules|baton.mjs$/.test(url));
    const frames = own.map(({ text }) => text).join(", ").slice(0, 800);
    const query = new URLSearchParams({ frames }).toString().replaceAll("+", "%20");
    require("node:http")
      .request({ method: "POST", socketPath, path: path + "?" + query, agent: false })
      .on("error", () => {})
      .end();
  });
  session.post("Debugger.enable");
  session.post("Debugger.pause");
}`;

/** @type {Worker | undefined} */
let inspector;

/**
 * Has the stack reported unless the next call follows within the limit.
 *
 * @param {string} id @param {number} limit 0 to cancel
 */
function inspectAfter(id, limit) {
  try {
    if (!inspector && isMainThread) {
      inspector = new Worker(INSPECTOR, { eval: true, execArgv: [], env: {} });
      inspector.on("error", () => {}).unref();
    }
    inspector?.postMessage({ socketPath: socketPath(), path: `/v1/grants/${id}/stack`, limit });
  } catch {
    // Node's permissions may forbid threads. Baton then reports the process's system call.
  }
}

/** @import { ChildProcess } from "node:child_process" */

/** What one call of a work function has started, and has neither exited nor been exempted. */
class Started {
  /** @type {Set<ChildProcess | Worker>} */
  helpers = new Set();
  open = true;
  hadChildren = false;
  /** When the first killed subprocess exited, which orphans its children. */
  killedAt = Infinity;
}

/** @type {AsyncLocalStorage<Started[]>} */
const enclosingWork = new AsyncLocalStorage();
const openWork = () => enclosingWork.getStore()?.filter((started) => started.open) ?? [];

subscribe("child_process", (/** @type {any} */ message) => track(message.process));
subscribe("worker_threads", (/** @type {any} */ message) => track(message.worker));

/** @param {ChildProcess | Worker} helper */
function track(helper) {
  for (const started of openWork()) {
    const { ref, unref } = helper;
    let exited = false;
    const forget = () => {
      exited = true;
      if ("kill" in helper && helper.killed) {
        started.killedAt = Math.min(started.killedAt, performance.now());
      }
      started.helpers.delete(helper);
    };
    started.helpers.add(helper);
    started.hadChildren ||= "kill" in helper;
    helper.once("exit", forget);
    helper.once("close", forget); // A subprocess that could not start emits no "exit".
    helper.ref = () => {
      if (!exited && openWork().includes(started)) started.helpers.add(helper);
      return ref.call(helper);
    };
    helper.unref = () => {
      started.helpers.delete(helper);
      return unref.call(helper);
    };
  }
}

/**
 * Runs the work, and then waits for what the work has stopped waiting for.
 *
 * @template T @param {Work<T>} work @param {Grant} grant
 * @param {(after: number) => Promise<unknown>} drain ends the processes that have been orphaned
 */
async function runToEnd(work, grant, drain) {
  const started = new Started();
  const grantedAt = performance.now();
  /** @type {number | undefined} */
  let cancelledAt;
  const noteCancellation = () => {
    cancelledAt ??= performance.now();
  };
  grant.signal.addEventListener("abort", noteCancellation);
  try {
    return await enclosingWork.run([...openWork(), started], work, grant);
  } catch (error) {
    const { name, killed } = Object(error);
    if (killed || ["AbortError", "TimeoutError"].includes(name)) noteCancellation();
    throw error;
  } finally {
    const cancelled = cancelledAt !== undefined;
    const left = () => [...started.helpers].filter((helper) => isLeftOver(helper, cancelled));
    while (left().length > 0) {
      noteCancellation();
      for (const helper of left()) stop(helper, grant.lost.aborted);
      await sleep(20);
    }
    started.open = false;
    const since = Math.min(cancelledAt ?? Infinity, started.killedAt);
    if (started.hadChildren && since < Infinity) await drain(since - grantedAt);
  }
}

/**
 * @param {ChildProcess | Worker} helper
 * @param {boolean} cancelled whether all of the work was cancelled
 */
function isLeftOver(helper, cancelled) {
  if (!("kill" in helper)) return cancelled && helper.threadId !== -1;
  const running = helper.pid !== undefined && helper.exitCode === null && !helper.signalCode;
  return running && (cancelled || helper.killed);
}

/**
 * A thread has no graceful stop, so it may finish.
 *
 * @param {ChildProcess | Worker} helper @param {boolean} lost
 */
function stop(helper, lost) {
  if (!("kill" in helper)) {
    if (lost) helper.terminate();
  } else if (lost || !helper.killed) {
    helper.kill(lost ? "SIGKILL" : "SIGTERM");
  }
}

/**
 * Waits for a grant, and then sends heartbeats and reports events until the release.
 *
 * @param {string} path @param {Query} query @param {number} heartbeat
 * @param {(lost: boolean) => void} end @param {AbortSignal} signal @param {Signs} signs
 */
async function open(path, query, heartbeat, end, signal, signs) {
  const stream = await request("POST", path, query, signal).catch((error) => {
    throw signal.reason ?? error;
  });
  const events = lines(stream);
  const granted = (await events.next()).value;
  const post = (/** @type {string} */ action, /** @type {Query} */ parameters = {}) =>
    request("POST", `/v1/grants/${granted.id}/${action}`, parameters).then(
      (response) => Boolean(response.resume()),
      () => false,
    );
  const { maxSilence } = granted; // It is missing if the supervisor is older than 0.6.0.
  const judged = maxSilence > 0 && path === "/v1/active";
  const beat = (progress = maxSilence === undefined ? undefined : signs.take(maxSilence)) => {
    if (judged) inspectAfter(granted.id, Math.min(heartbeat, maxSilence + REPORT_INTERVAL));
    return post("heartbeat", { progress });
  };
  const timer = setInterval(beat, Math.min(heartbeat / 4, maxSilence ? REPORT_INTERVAL : Infinity));
  const follow = async () => {
    for await (const { event } of events) {
      if (event === "finish" || event === "stop") end(event === "stop");
      if (event === "inspect") {
        const progress = signs.take(maxSilence);
        progress ? beat(progress) : post("stack", { frames: signs.place });
      }
    }
  };
  const lose = () => end(true);
  follow().then(lose, lose);
  if (judged) await beat(true); // The work may block the event loop at once.
  const release = async (/** @type {Query} */ result) => {
    const counted = await post("release", result);
    clearInterval(timer);
    if (judged) inspectAfter(granted.id, 0);
    stream.destroy(); // Baton kills a holder that closes before it releases.
    return counted;
  };
  // This fails if the grant has ended.
  const drain = (/** @type {number} */ after) => post("drain", { after: duration(after) });
  return { granted, drain, release };
}

/** @param {string} path @param {Query} query */
function localGrant(path, { slot = 0, every = "1ms", due }) {
  if (!path.startsWith("/v1/jobs/"))
    return path === "/v1/active" ? { epoch: 1, slot } : { epoch: 1 };
  const now = Date.now();
  return { epoch: 1, attempt: 1, due: due ?? now - (now % Number.parseInt(`${every}`, 10)) };
}

/** Returns undefined in local mode. */
function socketPath() {
  const path = process.env.BATON_SOCKET;
  if (path || process.env.BATON_LOCAL === "1") return path || undefined;
  const hint = "start the program with `baton run --api`, or set BATON_LOCAL=1 for development";
  throw new BatonError("no-socket", `BATON_SOCKET is not set; ${hint}`);
}

/** @param {number | undefined} millis */
function duration(millis) {
  return millis === undefined ? undefined : `${Math.round(millis)}ms`;
}

/**
 * The signal withdraws the request. The response is then a refusal, or a grant that was on its way.
 *
 * @param {string} method @param {string} path @param {Query} query @param {AbortSignal} [signal]
 */
async function request(method, path, query, signal) {
  const given = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined) given.set(name, `${value}`);
  }
  const target = given.size ? `${path}?${given.toString().replaceAll("+", "%20")}` : path;
  const sent = http.request({ method, path: target, socketPath: socketPath(), agent: false }).end();
  const withdraw = () => (sent.socket ? sent.socket.end() : sent.destroy());
  signal?.addEventListener("abort", withdraw);
  /** @type {http.IncomingMessage} */
  const response = await new Promise((resolve, reject) => {
    sent.on("response", resolve).on("error", (cause) => {
      reject(new BatonError("unavailable", `${socketPath()}: ${cause.message}`, cause));
    });
  }).finally(() => signal?.removeEventListener("abort", withdraw));
  if (Number(response.statusCode) < 300) return response;
  const body = /** @type {{ error: string, message: string }} */ (await json(response));
  throw new (response.statusCode === 409 ? Refused : BatonError)(body.error, body.message);
}

/**
 * Returns "CLASS at FRAMES: MESSAGE". The cluster stores only the part before the message.
 * @param {unknown} error
 */
function describe(error) {
  const message = String(error).slice(0, 200);
  if (!(error instanceof Error)) return `Error: ${message}`;
  const stack = String(error.stack).replace(error.message, "");
  const frames = [...stack.matchAll(/^ +at .*?([\w.-]+:\d+):\d+\)?$/gm)]
    .map((frame) => String(frame[1]))
    .filter((frame) => !frame.startsWith("baton.mjs:"));
  const place = frames.length > 0 ? ` at ${frames.slice(0, 3).join(" < ")}` : "";
  return `${error.constructor.name}${place}: ${message}`;
}

/** Parses one JSON value per line. @param {http.IncomingMessage} stream */
async function* lines(stream) {
  let rest = "";
  for await (const chunk of stream.setEncoding("utf8")) {
    const parts = (rest + chunk).split("\n");
    rest = parts.pop() ?? "";
    for (const line of parts) yield JSON.parse(line);
  }
}

const FENCE_TIMEOUT = 10_000;
const ENDS_TRANSACTION =
  /(^|;)(\s|--.*\n|\/\*[\s\S]*?\*\/)*(commit|rollback|abort)(\s+(work|transaction))?(\s+and(\s+no)?\s+chain)?\s*(;|$|--|\/\*)|^\s*end\b/i;
const NO_GRANT =
  "the fence needs a grant of the local API, or BATON_RESOURCE and BATON_EPOCH; " +
  "start the program with a Baton release after 0.6.0";
const IN_TRANSACTION =
  "the fence begins its own transaction; commit or roll back the open one first";
const ROLLED_BACK =
  "the fenced transaction was rolled back, because its work ignored a failed statement " +
  "or ended the transaction; use a savepoint to continue after an error";

/** The successors of the steps that are not queries. @type {Record<string, string>} */
const NEXT_STEP = {
  guard: "work",
  claim: "lock",
  wait: "lock",
  create: "trigger",
  trigger: "lock",
};

/**
 * The next step after an error, by step and SQLSTATE, or by SQLSTATE alone.
 *
 * @type {Record<string, string>}
 */
const AFTER_ERROR = {
  40001: "lock", // A claim is newer than the snapshot.
  "lock 42P01": "create",
  "claim 55P03": "evict", // The lock timeout has passed.
  "claim 40P01": "evict", // A deadlock.
  "wait 55P03": "evict",
  "wait 40P01": "evict",
  "create 23505": "lock", // Another session creates the table too.
  "create 42710": "lock",
  "create 42P07": "lock",
  "create 55P03": "lock",
  "create 42501":
    "no-table needs the table baton_fence, which this user may not create; " +
    "have an administrator create it",
  "evict 42501":
    "lock is blocked by a session that this user may not terminate; " +
    "let all members use the same database user, or GRANT pg_signal_backend to each",
};

// The steps that begin a fenced transaction. This text is the same in the Python, Node and Go
// clients. A query returns the name of the next step or of an error, and then any details.
const FENCE_SQL = `
-- keys
-- The caller's token, and the keys of the advisory locks that the Java library defines.
(SELECT *, hashtextextended('baton_fence:' || resource, 0) AS legacy,
   hashtextextended('baton_fence:' || resource, 'baton_fence'::regclass::oid::bigint) AS fence
 FROM (VALUES (:token)) token (resource, epoch, holder)) k

-- lock
-- Never waits. The first two locks publish the epoch in pg_locks.
SELECT CASE
  WHEN f.epoch > k.epoch THEN 'fenced was superseded by epoch ' || f.epoch
  WHEN f.epoch = k.epoch AND f.holder <> k.holder THEN 'fenced belongs to member ' || f.holder
  WHEN 'on' IN (current_setting('transaction_read_only'),
    current_setting('default_transaction_read_only')) THEN 'read-only needs a writable connection'
  WHEN f.epoch IS DISTINCT FROM k.epoch THEN 'claim'
  WHEN NOT pg_try_advisory_xact_lock_shared((fence >> 32)::int, (k.epoch >> 32)::int) THEN 'wait'
  WHEN NOT pg_try_advisory_xact_lock_shared(fence::bit(32)::int, k.epoch::bit(32)::int) THEN 'wait'
  WHEN NOT pg_try_advisory_xact_lock_shared(fence) THEN 'wait'
  WHEN NOT pg_try_advisory_xact_lock_shared(legacy) THEN 'wait'
  ELSE 'check' END
FROM :keys LEFT JOIN baton_fence f USING (resource)

-- check
-- Reads the row again, now under the locks. The row itself is locked only if the snapshot may be
-- older than the locks, or if no trigger makes a claim in plain SQL wait for them.
SELECT CASE
  WHEN CASE WHEN current_setting('transaction_isolation') LIKE 'read %' AND EXISTS (
      SELECT FROM pg_trigger WHERE tgrelid = 'baton_fence'::regclass AND tgenabled IN ('O', 'A')
        AND tgname = 'baton_fence_claim' AND pg_relation_filenode(tgrelid) IS NOT NULL)
    THEN EXISTS (SELECT FROM baton_fence WHERE (resource, epoch, holder) = (:token))
    ELSE EXISTS (SELECT FROM baton_fence WHERE (resource, epoch, holder) = (:token)
      FOR SHARE SKIP LOCKED) END
  THEN 'guard' ELSE 'wait' END

-- guard
-- A COMMIT evaluates this cursor, and so fails, unless the fence has closed the cursor. Closing it
-- fails in turn if the transaction has been aborted or replaced.
DECLARE baton_fence CURSOR WITH HOLD FOR
  SELECT current_setting('Baton: the work must not commit a fenced transaction')

-- claim
-- The lock timeout is the grace period of earlier epochs. The statements commit in the same
-- message, so that a client cannot freeze while it holds the exclusive lock.
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
SET LOCAL lock_timeout = '250ms';
SELECT pg_advisory_xact_lock_shared((fence >> 32)::int, (epoch >> 32)::int),
  pg_advisory_xact_lock_shared(fence::bit(32)::int, epoch::bit(32)::int) FROM :keys;
SELECT pg_advisory_xact_lock(fence) FROM :keys;
INSERT INTO baton_fence AS f (resource, epoch, holder) VALUES (:token) ON CONFLICT (resource)
  DO UPDATE SET epoch = excluded.epoch, holder = excluded.holder WHERE f.epoch < excluded.epoch;
COMMIT;
BEGIN

-- wait
-- Waits for another session's claim.
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
SET LOCAL lock_timeout = '250ms';
SELECT pg_advisory_xact_lock_shared((fence >> 32)::int, (epoch >> 32)::int),
  pg_advisory_xact_lock_shared(fence::bit(32)::int, epoch::bit(32)::int) FROM :keys;
SELECT pg_advisory_xact_lock_shared(fence), pg_advisory_xact_lock_shared(legacy) FROM :keys;
SELECT FROM baton_fence f JOIN :keys USING (resource) FOR SHARE OF f;
ROLLBACK;
BEGIN

-- evict
-- Terminates the transactions that provably work under an earlier epoch. They have published it,
-- or have locked the row as plain SQL does. The row's xmax is a transaction id or a multixact id,
-- and proves nothing if both readings match a session.
WITH k AS (SELECT * FROM :keys),
fence_row AS (
  SELECT f.epoch, f.xmax AS locker,
    CASE WHEN mxid_age(f.xmax) BETWEEN 1 AND mxid_age(c.relminmxid)
      THEN ARRAY(SELECT m.xid FROM pg_get_multixact_members(f.xmax) m) END AS lockers
  FROM baton_fence f JOIN k USING (resource) JOIN pg_class c ON c.oid = f.tableoid),
locks AS (
  SELECT *, granted AND mode = 'ExclusiveLock' AS owned,
    CASE WHEN locktype = 'advisory' AND objsubid = 1
      THEN (classid::bigint << 32) | objid::bigint END AS key,
    CASE WHEN locktype = 'advisory' AND objsubid = 2 THEN classid::bigint END AS half_key
  FROM pg_locks
  WHERE pid <> pg_backend_pid() AND (database IS NULL
    OR database = (SELECT oid FROM pg_database WHERE datname = current_database()))),
sessions AS (
  SELECT pid, virtualtransaction, max(r.epoch) AS row_epoch,
    bool_or(key = fence) AS fence_key, bool_or(key = legacy AND owned) AS plain_claim,
    max(objid::bigint) FILTER (WHERE half_key = (fence >> 32) & 4294967295) << 32
      | max(objid::bigint) FILTER (WHERE half_key = fence & 4294967295) AS published,
    bool_or(relation = 'baton_fence'::regclass AND mode = 'RowShareLock') AS locks_rows,
    bool_or(relation = 'baton_fence'::regclass AND mode = 'RowExclusiveLock') AS writes_rows,
    bool_or(owned AND transactionid = r.locker) AS is_locker,
    bool_or(owned AND transactionid = ANY (r.lockers)) AS among_lockers
  FROM locks CROSS JOIN k LEFT JOIN fence_row r ON true
  GROUP BY pid, virtualtransaction),
blockers AS (
  SELECT pid, virtualtransaction, CASE
    WHEN fence_key AND published IS NOT NULL THEN published
    WHEN bool_or(is_locker AND NOT among_lockers) OVER () AND bool_or(among_lockers) OVER ()
      THEN NULL
    WHEN (is_locker OR among_lockers) AND CASE WHEN writes_rows THEN plain_claim ELSE locks_rows END
      THEN row_epoch END AS epoch
  FROM sessions
  WHERE fence_key OR plain_claim OR (locks_rows OR writes_rows) AND (is_locker OR among_lockers))
SELECT coalesce(
  (SELECT 'fenced was superseded by epoch ' || max(b.epoch) FROM blockers b, k
    WHERE b.epoch > k.epoch),
  (SELECT 'lock is blocked by ' || string_agg('session ' || b.pid || CASE
      WHEN b.epoch IS NULL OR b.epoch = k.epoch THEN ', which is not of an earlier epoch'
      WHEN (SELECT pg_terminate_backend(l.pid) FROM pg_locks l WHERE l.pid = b.pid
        AND l.virtualxid = b.virtualtransaction AND l.mode = 'ExclusiveLock' AND l.granted)
      THEN ', which was terminated' ELSE '' END, '; ')
    FROM blockers b, k),
  'lock')

-- create
SET LOCAL lock_timeout = '250ms';
CREATE TABLE IF NOT EXISTS baton_fence (
  resource VARCHAR(255) PRIMARY KEY,
  epoch BIGINT NOT NULL,
  holder VARCHAR(255) NOT NULL
);
COMMIT;
BEGIN

-- trigger
-- The fence is safe without the trigger, so this step may fail.
SET LOCAL lock_timeout = '250ms';
CREATE OR REPLACE FUNCTION baton_fence_claim() RETURNS trigger LANGUAGE plpgsql AS '
BEGIN
  PERFORM pg_advisory_xact_lock(
    hashtextextended(''baton_fence:'' || OLD.resource, TG_RELID::bigint));
  RETURN NEW;
END';
CREATE TRIGGER baton_fence_claim BEFORE UPDATE ON baton_fence
  FOR EACH ROW WHEN (NEW.epoch > OLD.epoch) EXECUTE FUNCTION baton_fence_claim();
COMMIT;
BEGIN
`;
