// Serves the status page's files with a cluster state that the test sets, so that a test needs no coordinator.

import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { json } from 'node:stream/consumers';

const TYPES = { '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.svg': 'image/svg+xml' };
const EVENTS_PER_SCAN = 1_000;

/** Returns the time that many seconds after 08:00:00 UTC. The fixture's clock stands at 600. */
export const at = (seconds) => Date.UTC(2027, 0, 9, 8) + 1000 * seconds;

/** Returns an active-passive group whose members are named after it, and of which the second is active. */
export function group(name, { epoch = 20, concerns = [] } = {}) {
  const members = [{ id: `${name}-2`, host: 'app-2', state: 'active', slots: 1, epoch }, { id: `${name}-1`, host: 'app-1', state: 'ready', slots: 0, epoch: 0 }];
  return { name, mode: 'active-passive', ttlMillis: 10_000, held: 1, wanted: 1, present: 2, more: 0, members, concerns };
}

export const concern = (severity, text) => ({ severity, text, code: 'some-code', subject: '', sinceMillis: at(500), advice: 'wait', command: '' });

export class Fixture {
  cluster = {
    name: 'staging', self: 'n1', version: '1', revision: 5_000, atMillis: at(600), knownAtMillis: 0, leader: 'n1', term: 1, concerns: [],
    coordinators: [{ id: 'n1', role: 'leader', http: '' }],
  };
  visitor = { name: 'on-call', mayOperate: true, limited: false, tls: true };
  history = { recorded: true, complete: true };
  groups = [];
  incidents = [];
  drains = [];
  /** The history, newest first. */
  events = [];
  locks = { listed: [], count: 0, complete: true };

  /** The API, by method. A handler returns the response, or else uses its second argument, the HTTP response. */
  calls = {
    ListMembers: ({ group }) => ({ members: this.#row(group)?.members.map((member) => this.#member(group, member)) }),
    ListLeases: ({ group }) => ({ leases: [{ member: `${group}-2` }] }),
    ListIncidents: ({ group, includePlanned }) =>
      ({ recorded: this.history.recorded, incidents: this.incidents.filter((each) => each.group === group && (includePlanned || !each.planned)) }),
    Explain: ({ group }) => ({ candidates: [{ member: `${group}-2`, rule: 'ONLY_CANDIDATE', chosen: true }] }),
    // Like a coordinator, this scans a fixed number of the cluster's events, however few belong to the group.
    ListEvents: ({ group, fromRevision, newestFirst }) => {
      const from = Number(fromRevision ?? 0) || this.cluster.revision;
      const scanned = ({ revision }) => (newestFirst ? revision <= from && revision > from - EVENTS_PER_SCAN : Number(revision) === from);
      const nextRevision = from > EVENTS_PER_SCAN ? String(from - EVENTS_PER_SCAN) : undefined;
      return { revision: String(this.cluster.revision), nextRevision, events: this.events.filter((event) => event.group === group && scanned(event)) };
    },
  };

  #server = createServer((request, response) => this.#serve(request, response));

  /** Starts the server, and returns its origin. */
  async start() {
    await new Promise((listening) => this.#server.listen(0, '127.0.0.1', listening));
    return `http://127.0.0.1:${this.#server.address().port}`;
  }

  stop() {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  #row = (name) => this.groups.find((each) => each.name === name);

  #member(group, { id, host, slots, epoch }) {
    const drained = this.drains.some((drain) => [id, host].includes(drain.name));
    const role = slots > 0 ? 'ROLE_ACTIVE' : 'ROLE_PASSIVE';
    return { group, id, role, epoch, drained, presence: 'PRESENCE_PRESENT', readiness: 'READINESS_READY', site: { host, zone: 'paris' } };
  }

  #publish(stream) {
    const { cluster, visitor, history, groups } = this;
    const hostOf = ({ group, member }) => this.#row(group)?.members.find(({ id }) => id === member)?.host;
    const incidents = this.incidents.map((incident) => ({ incident, hosts: [hostOf(incident)] }));
    const tick = { cluster, visitor, history, silentMillis: groups.map(() => 1_000) };
    for (const [name, data] of Object.entries({ groups, incidents, drains: this.drains, locks: this.locks, tick })) {
      stream.write(`event: ${name}\ndata: ${JSON.stringify(data)}\n\n`);
    }
  }

  async #serve(request, response) {
    const name = request.url.split('/').at(-1);
    if (name === 'ui') return response.writeHead(302, { location: 'ui/' }).end();
    if (name === 'stream') {
      this.#publish(response);
      const timer = setInterval(() => this.#publish(response), 400);
      return response.on('close', () => clearInterval(timer));
    }
    if (request.method === 'POST') {
      const body = this.calls[name](await json(request), response);
      return body && response.end(JSON.stringify(body));
    }
    const file = join(process.env.BATON_PAGE, name || 'index.html');
    return response.writeHead(200, { 'content-type': TYPES[extname(file)] }).end(await readFile(file));
  }
}
