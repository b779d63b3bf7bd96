// The page's copy of the cluster state, and the event stream that keeps it up to date.

import { ApiError, events, toIncident } from './api.js';
import { assess, assessGroups } from './health.js';
import { SECOND } from './words.js';

const STALE_MILLIS = 8 * SECOND;
const GIVE_UP_MILLIS = 30 * SECOND;
const RETRY_MILLIS = SECOND;

const NO_LOCKS = { listed: [], count: 0, complete: true };
const NO_DATA = { cluster: null, visitor: null, health: null, byName: [], groups: [], incidents: [], drains: [], locks: NO_LOCKS };

export const state = {
  /** One of connecting, live, stale (no recent updates), lost (retrying) or refused (not retrying). */
  connection: 'connecting',
  /** The coordinator's error response, if that is why the connection is lost or refused. */
  apiError: null,
  cluster: null,
  visitor: null,
  /** The problems and the overall level, as health.js describes them. */
  health: null,
  /** The groups, sorted by name. */
  byName: [],
  /** The same groups, with the worst first. */
  groups: [],
  /** The incidents that have not ended, and then the others, each with the newest first. */
  incidents: [],
  /** Whether the cluster has "recorded" incidents, and whether the list of them is "complete". */
  history: null,
  /** The drains in effect, as { scope, group, name, actor }. The actor is missing if the history no longer has it. */
  drains: [],
  locks: NO_LOCKS,
  /** The performance.now() time of the last update. */
  receivedAt: 0,
};

/** Returns the current time by the coordinator's clock, because the browser's clock may be wrong. */
export const now = () => state.cluster.atMillis;

/** Returns whether the displayed active members are up to date. */
export const isCurrent = () => state.connection === 'live' && state.cluster.leader !== '';

/** Returns the last time at which the displayed state is known to have been true, or 0. */
export const knownUntil = () => (state.cluster.leader ? now() : state.cluster.knownAtMillis);

export const groupNamed = (name) => state.byName.find((group) => group.name === name);

/** Accumulates the events of one stream, with one method per event name. The view is complete at each tick. */
class ClusterView {
  #groups = new Map();
  #incidents = new Map();
  #byName = null;
  #drains = [];
  #locks = NO_LOCKS;
  #newestFirst = null;

  removed(names) {
    names.forEach((name) => this.#groups.delete(name));
    this.#byName = null;
  }

  groups(rows) {
    for (const row of rows) {
      row.searchTerms = [row.name, ...row.members.flatMap((member) => [member.id, member.host])].join(' ').toLowerCase();
      this.#groups.set(row.name, row);
    }
    this.#byName = null;
  }

  forgotten(keys) {
    keys.forEach((key) => this.#incidents.delete(key));
    this.#newestFirst = null;
  }

  incidents(items) {
    for (const { incident: json, hosts } of items) {
      const incident = toIncident(json);
      incident.searchTerms = [incident.group, incident.member, incident.successor, ...hosts].join(' ').toLowerCase();
      this.#incidents.set(incident.key, incident);
    }
    this.#newestFirst = null;
  }

  drains(drains) {
    this.#drains = drains;
  }

  locks(locks) {
    this.#locks = locks;
  }

  tick({ cluster, visitor, history, silentMillis }) {
    this.#byName ??= [...this.#groups.keys()].sort().map((name) => this.#groups.get(name));
    this.#byName.forEach((group, index) => { group.silentMillis = silentMillis[index]; });
    this.#newestFirst ??= [...this.#incidents.values()].sort((a, b) => !b.resumedAtMillis - !a.resumedAtMillis || b.id - a.id);
    const receivedAt = performance.now();
    return { cluster, visitor, history, receivedAt, byName: this.#byName, incidents: this.#newestFirst, drains: this.#drains, locks: this.#locks };
  }
}

let listener = () => {};
let stop = () => {};

/** The last assessment of the groups, and its inputs. */
let assessed = {};

function set(changes) {
  Object.assign(state, changes);
  if (state.cluster) {
    const { byName } = state;
    const known = isCurrent();
    if (assessed.byName !== byName || assessed.known !== known) assessed = { byName, known, ...assessGroups(byName, known) };
    Object.assign(state, { groups: assessed.groups, health: assess(state.cluster, assessed, state.connection === 'live') });
  }
  listener();
}

/** Subscribes to updates, but only while the tab is visible, because a browser allows only six connections per host. */
export function subscribe(onChange) {
  listener = onChange;
  document.addEventListener('visibilitychange', reconnect);
  reconnect();
}

/** Restarts the stream, for example after signing in or out. */
export function reconnect() {
  stop();
  set({ connection: 'connecting', apiError: null });
  if (!document.hidden) listen();
}

async function listen() {
  const controller = new AbortController();
  let timers = [];
  let stopped = false;
  const resetTimers = (...schedule) => {
    timers.forEach(clearTimeout);
    timers = schedule.map(([millis, callback]) => setTimeout(callback, millis));
  };
  const resetIdleTimers = () => resetTimers([STALE_MILLIS, () => set({ connection: 'stale', apiError: null })], [GIVE_UP_MILLIS, () => controller.abort()]);
  stop = () => {
    stopped = true;
    resetTimers();
    controller.abort();
  };

  const view = new ClusterView();
  let apiError = null;
  try {
    resetIdleTimers();
    for await (const [name, data] of events(controller.signal)) {
      if (stopped) return;
      resetIdleTimers();
      if (name === 'refused') throw new ApiError(data);
      const snapshot = view[name]?.(data);
      if (snapshot) set({ ...snapshot, connection: 'live', apiError: null });
    }
  } catch (failure) {
    if (failure instanceof ApiError) apiError = failure;
    else if (!stopped) console.warn(failure);
  }
  if (stopped) return;
  controller.abort();
  if (apiError?.status === 401 || apiError?.status === 403) {
    resetTimers();
    set({ connection: 'refused', apiError, ...NO_DATA });
  } else {
    resetTimers([RETRY_MILLIS, listen]);
    set({ connection: 'lost', apiError });
  }
}
