// Runs fenced transactions with a Client or a Pool. FenceProgram.java describes the commands.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import * as baton from "../baton.mjs";

const { Client, Pool } = createRequire(import.meta.url)("pg"); // Only require() reads NODE_PATH.
const [driver, givenUrl] = process.argv.slice(2);

/** @param {string} connectionString */
async function connect(connectionString) {
  if (driver === "pool") return new Pool({ connectionString, max: 1 });
  const client = new Client({ connectionString });
  await client.connect();
  return client;
}

/**
 * @param {baton.Queryable} client @param {string} step @param {AsyncIterator<string>} input
 * @returns {Promise<unknown>}
 */
async function perform(client, step, input) {
  if (step === "pause") {
    console.log("paused");
    return input.next();
  }
  if (step === "throw") throw new Error("thrown");
  if (step.startsWith("try ")) return perform(client, step.slice(4), input).catch(() => {});
  const { rows } = await client.query(step.replace(/^(commit|rollback)\(\)$/, "$1"));
  return Object.values(rows?.[0] ?? {})[0];
}

/**
 * @param {baton.Queryable} database @param {string} mode @param {string[]} steps
 * @param {AsyncIterator<string>} input @returns {Promise<unknown>}
 */
function run(database, mode, steps, input) {
  if (mode === "plain") return perform(database, steps[0], input);
  return baton.fence(database, baton.fromEnvironment(), async (client) => {
    if (mode === "nested") return run(database, "fenced", steps, input);
    if (mode === "abandoned") {
      // The statements are still being sent when Promise.all() has rejected.
      const all = steps.reduce(
        (/** @type {Promise<unknown>} */ earlier, step) =>
          earlier.then(() => perform(client, step, input)),
        Promise.resolve(),
      );
      await Promise.all([all, Promise.reject(new Error("thrown"))]);
    }
    let value;
    for (const step of steps) value = await perform(client, step, input);
    return value;
  });
}

async function serve() {
  const input = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
  let database;
  let connected;
  for await (const line of input) {
    const [mode, url, BATON_RESOURCE, BATON_EPOCH, BATON_MEMBER, ...steps] = line.split("\t");
    Object.assign(process.env, { BATON_RESOURCE, BATON_EPOCH, BATON_MEMBER });
    if (url !== connected) {
      await database?.end();
      database = await connect(url);
      connected = url;
    }
    try {
      console.log(`ok ${await run(database, mode, steps, input)}`);
    } catch (error) {
      const code = error instanceof baton.BatonError ? error.code : "error";
      assert.equal(error instanceof baton.Fenced, code === "fenced");
      console.log(`${code} ${error}`);
    }
  }
  await database?.end();
}

/** @param {baton.Token} grant */
async function pay(grant) {
  const pool = await connect(givenUrl);
  await baton.fence(pool, grant, (client) =>
    client.query("INSERT INTO ledger VALUES ($1)", [grant.epoch]),
  );
  await pool.end();
}

if (!givenUrl) {
  await serve();
} else if (process.env.BATON_SOCKET) {
  await baton.active(pay, { slot: 1 });
  await baton.lock("ledger", pay);
  await baton.once(driver, { every: 3_600_000 }, pay);
} else {
  await pay(baton.fromEnvironment());
}
