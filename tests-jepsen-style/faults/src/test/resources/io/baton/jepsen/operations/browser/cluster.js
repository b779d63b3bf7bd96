// Runs real coordinators and members on the loopback interface, and manages them with the CLI.

import { execFile, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';

export const TIMEOUT_MILLIS = 90_000;

const { BATON_COMMAND, BATON_JAVA, BATON_CLASSPATH, BATON_PORTS } = process.env;

/** Polls until the check returns a truthy value, and returns that value. An exception counts as not ready yet. */
export async function until(condition, check) {
  const deadline = Date.now() + TIMEOUT_MILLIS;
  for (let cause; ; await pause(100)) {
    try {
      const found = await check();
      if (found) return found;
    } catch (failure) {
      cause = failure;
    }
    if (Date.now() > deadline) throw new Error(`timed out waiting until ${condition}`, { cause });
  }
}

export class Cluster {
  directory = mkdtempSync(join(tmpdir(), 'baton-browser-'));
  #processes = new Map();
  #ports = new Map();
  #tls = false;

  /** Starts the cluster. With TLS, the CLI uses the certificate "admin", and all members share the certificate "member". */
  async start({ name, size, tls }) {
    process.on('exit', () => this.stop());
    ['SIGINT', 'SIGTERM'].forEach((signal) => process.on(signal, () => process.exit(1)));
    this.#tls = tls;
    const ports = BATON_PORTS.split(',');
    for (let n = 1; n <= size; n++) this.#ports.set(`n${n}`, ports.splice(0, 3));
    const lines = [...this.#ports].map(([id, [api, http, raft]]) =>
      `  - {id: ${id}, api: "127.0.0.1:${api}", http: "127.0.0.1:${http}", raft: "127.0.0.1:${raft}"}`);
    // A long election timeout prevents spurious elections on a busy machine.
    lines.push('timing: {election-timeout: 1s..2s}');
    if (tls) {
      await this.baton('certs', 'init');
      await this.baton('certs', 'issue', 'coordinator-all', '--host', '127.0.0.1');
      for (const who of ['admin', 'member']) await this.baton('certs', 'issue', who);
      const files = this.path('coordinator-all');
      lines.push(`tls: {ca: ${files}/ca.crt, cert: ${files}/tls.crt, key: ${files}/tls.key}`);
    }
    writeFileSync(this.path('baton.yaml'), [`cluster: ${name}`, 'backup: {dir: backups}', 'coordinators:', ...lines, ''].join('\n'));
    mkdirSync(this.path(this.ids[0]));
    writeFileSync(join(this.path(this.ids[0]), 'baton.bootstrap'), '');
    await this.startCoordinators();
  }

  /** Starts all coordinators and waits until they are ready. */
  async startCoordinators() {
    this.ids.forEach((id) => this.#startCoordinator(id));
    await Promise.all([...this.#ports].map(([id, [, http]]) =>
      until(`${id} is ready`, async () => (await fetch(`http://127.0.0.1:${http}/ready`)).ok)));
  }

  get ids() {
    return [...this.#ports.keys()];
  }

  path = (name) => join(this.directory, name);

  origin = (id) => `${this.#tls ? 'https' : 'http'}://127.0.0.1:${this.#ports.get(id)[1]}`;

  #endpoints = () => [...this.#ports.values()].map(([api]) => `127.0.0.1:${api}`).join(',');

  #as = (who) => ({ ...process.env, BATON_ENDPOINTS: this.#endpoints(), BATON_CREDENTIALS: this.#tls ? this.path(who) : '' });

  #run(name, command, args, env) {
    const log = openSync(this.path(`${name}.log`), 'a');
    const child = spawn(command, args, { cwd: this.directory, env, stdio: ['pipe', log, log] });
    this.#processes.set(name, child);
    return child;
  }

  #startCoordinator(id) {
    const args = ['server', '--config', 'baton.yaml', `--node.data-dir=${this.path(id)}`];
    this.#run(id, BATON_COMMAND, args, { ...process.env, BATON_NODE_ID: id });
  }

  /** Starts a host process, and returns a function that sends it the commands that BrowserHost describes. */
  startHost(name, host, zone) {
    const args = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', BATON_CLASSPATH, 'io.baton.jepsen.operations.BrowserHost'];
    const { stdin } = this.#run(name, BATON_JAVA, [...args, this.#endpoints(), host, zone], this.#as('member'));
    return (...words) => stdin.write(`${words.join('\t')}\n`);
  }

  kill(name) {
    this.#processes.get(name).kill('SIGKILL');
  }

  async baton(...args) {
    const [env, timeoutArgs] = args[0] === 'certs' ? [process.env, []] : [this.#as('admin'), ['--timeout', `${TIMEOUT_MILLIS}ms`]];
    return (await promisify(execFile)(BATON_COMMAND, [...args, ...timeoutArgs], { cwd: this.directory, env, maxBuffer: 1 << 28 })).stdout;
  }

  json = async (...args) => JSON.parse(await this.baton(...args, '-o', 'json'));

  leader = async () => (await this.json('status')).leaderId;

  /** Writes one YAML document per group, and applies the file with "baton apply". */
  async apply(groups) {
    writeFileSync(this.path('groups.yaml'), groups.map((group) => JSON.stringify(group)).join('\n---\n'));
    await this.baton('apply', '-f', 'groups.yaml');
  }

  /** Creates an account and returns its token. */
  async token(name, role, ...more) {
    await this.baton('access', 'grant', name, role, ...more, '--token', `${name}.token`);
    return readFileSync(this.path(`${name}.token`), 'utf8').trim();
  }

  stop() {
    this.#processes.forEach((child) => child.kill('SIGKILL'));
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 10 });
  }
}
