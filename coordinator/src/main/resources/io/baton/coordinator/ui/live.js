// What the page knows of the cluster, and the stream that keeps it so.

import { Refusal, events } from './api.js';
import { SECOND } from './words.js';

const STALE_MILLIS = 8 * SECOND;
const GIVE_UP_MILLIS = 30 * SECOND;
const RETRY_MILLIS = SECOND;

export const state = {
  /** connecting, live, stale (no news), lost (it tries again) or refused (it does not). */
  link: 'connecting',
  /** Why it is lost or refused, where the coordinator has said. */
  refusal: null,
  cluster: null,
  visitor: null,
  /** Those with problems first, then by name. */
  groups: [],
  /** The newest first. */
  handovers: [],
  historyRead: false,
  /** By performance.now(). */
  receivedAt: 0,
};

/** By the coordinator's clock: the browser's may be wrong. */
export const now = () => state.cluster.atMillis;

/** Whether who is shown as active is so now. */
export const isCurrent = () => state.link === 'live' && state.cluster.leader !== '';

const RANKS = ['down', 'warning', 'deleting', 'ok'];

function levelOf(group) {
  if (group.deleting) return 'deleting';
  if (group.concerns.some((concern) => concern.down)) return 'down';
  return group.concerns.length > 0 ? 'warning' : 'ok';
}

/** What one stream has brought. It is shown at each tick, when it is whole. */
class Picture {
  #groups = new Map();
  #handovers = new Map();
  #byName = null;
  #byLevel = null;
  #newestFirst = null;

  removed(names) {
    names.forEach((name) => this.#groups.delete(name));
    this.#byName = null;
  }

  groups(rows) {
    for (const row of rows) {
      row.level = levelOf(row);
      row.words = [row.name, ...row.members.flatMap((member) => [member.id, member.host])].join(' ').toLowerCase();
      this.#groups.set(row.name, row);
    }
    this.#byName = null;
  }

  handovers(handovers) {
    handovers.forEach((handover) => this.#handovers.set(handover.revision, handover));
    this.#newestFirst = null;
  }

  tick({ cluster, visitor, historyRead, oldest, silentMillis }) {
    if (!this.#byName) {
      this.#byName = [...this.#groups.keys()].sort().map((name) => this.#groups.get(name));
      this.#byLevel = RANKS.flatMap((level) => this.#byName.filter((group) => group.level === level));
    }
    this.#byName.forEach((group, index) => { group.silentMillis = silentMillis[index]; });
    if (!this.#newestFirst) {
      this.#handovers.forEach((_, revision) => revision < oldest && this.#handovers.delete(revision));
      this.#newestFirst = [...this.#handovers.values()].sort((a, b) => b.revision - a.revision);
    }
    const receivedAt = performance.now();
    return { cluster, visitor, historyRead, receivedAt, groups: this.#byLevel, handovers: this.#newestFirst };
  }
}

let changed = () => {};
let stop = () => {};

function set(news) {
  Object.assign(state, news);
  changed();
}

/** Follows the cluster while the tab is seen: a browser has but six connections to one host. */
export function follow(onChange) {
  changed = onChange;
  document.addEventListener('visibilitychange', reconnect);
  reconnect();
}

/** Begins anew, as after signing in or out. */
export function reconnect() {
  stop();
  set({ link: 'connecting', refusal: null });
  if (!document.hidden) listen();
}

async function listen() {
  const connection = new AbortController();
  let timers = [];
  let stopped = false;
  const inTime = (...more) => {
    timers.forEach(clearTimeout);
    timers = more.map(([millis, what]) => setTimeout(what, millis));
  };
  const expectNews = () => inTime([STALE_MILLIS, () => set({ link: 'stale', refusal: null })], [GIVE_UP_MILLIS, () => connection.abort()]);
  stop = () => {
    stopped = true;
    inTime();
    connection.abort();
  };

  const picture = new Picture();
  let refusal = null;
  try {
    expectNews();
    for await (const [name, data] of events(connection.signal)) {
      if (stopped) return;
      expectNews();
      if (name === 'refused') throw new Refusal(data);
      const whole = picture[name]?.(data);
      if (whole) set({ ...whole, link: 'live', refusal: null });
    }
  } catch (failure) {
    if (failure instanceof Refusal) refusal = failure;
    else if (!stopped) console.warn(failure);
  }
  if (stopped) return;
  connection.abort();
  if (refusal?.status === 401 || refusal?.status === 403) {
    inTime();
    set({ link: 'refused', refusal, cluster: null, visitor: null, groups: [], handovers: [] });
  } else {
    inTime([RETRY_MILLIS, listen]);
    set({ link: 'lost', refusal });
  }
}
