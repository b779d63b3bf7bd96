// The section of a group's panel that lists its overdue, failed and interrupted jobs.

import { read } from './api.js';
import { h, pill, table } from './dom.js';
import { now } from './live.js';
import { shortTime } from './words.js';

const MAX_JOBS = 20;
const OUTCOMES = { JOB_OUTCOME_FAILED: 'failed', JOB_OUTCOME_INTERRUPTED: 'interrupted' };

export const loadProblemJobs = (group) => read('ListJobs', { group, onlyProblems: true, page: { limit: MAX_JOBS } });

export function problemJobsSection({ jobs = [], next }) {
  if (jobs.length === 0) return [];
  return [
    h('h3', null, 'Jobs with problems'),
    table('jobs', ['Job', 'Problem'], jobs.map(jobRow)),
    next && h('p', { class: 'muted' }, `Showing the first ${MAX_JOBS} jobs.`),
  ];
}

function jobRow({ name, schedule, outcome, member, detail, attempts = 0, dueMillis = 0, missedDueMillis = 0 }) {
  const overdue = Number(missedDueMillis) > Number(dueMillis);
  const run = `due ${shortTime(dueMillis, now())} · on ${member}${attempts > 1 ? ` · attempt ${attempts}` : ''}`;
  return h('tr', { 'data-key': name },
    h('th', { scope: 'row' }, h('b', null, name), schedule && h('small', null, schedule)),
    h('td', null,
      overdue && [pill('warning', 'overdue'), h('small', null, `missed ${shortTime(missedDueMillis, now())}`)],
      OUTCOMES[outcome] && [pill('warning', OUTCOMES[outcome]), h('small', null, run), detail && h('small', null, detail)]));
}
