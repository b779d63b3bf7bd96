// The list of problems, each with its remedy and the time since which it holds.

import { button, byId, h, pill, render } from './dom.js';
import { groupLink } from './groups.js';
import { now, state } from './live.js';
import { LEVELS, byWhom, number, shortTime } from './words.js';

const LISTED = 10;

let listed = LISTED;

/** Returns the list item for a problem. subject names what is affected, if the context does not show it. */
export function problemLine(problem, subject) {
  const { level, code, group, text, advice, command, sinceMillis } = problem;
  const since = sinceMillis > 0 && `since ${shortTime(sinceMillis, now())} UTC`;
  const drain = code === 'member-drained' && state.drains.find((each) => each.group === group && each.name === problem.subject);
  return h('li', { class: 'problem', 'data-key': `${code} ${group}`, 'data-code': code },
    pill(level, LEVELS[level]),
    subject,
    h('div', null,
      h('p', { class: 'text' }, level === 'unknown' && 'Last known: ', text),
      h('p', null, h('span', { class: 'muted' }, 'Try: '), advice && h('span', { class: 'advice' }, advice), advice && command && ': ', command && h('code', null, command)),
      h('small', null, [code, since, drain && byWhom(drain.actor)].filter(Boolean).join(' · '))));
}

export function showProblems() {
  const { problems } = state.health;
  const showMore = () => {
    listed += 4 * LISTED;
    showProblems();
  };
  if (problems.length <= LISTED) listed = LISTED;
  byId('problems-card').hidden = problems.length === 0;
  render(byId('problems'),
    h('ul', { class: 'rows' },
      problems.slice(0, listed).map((problem) => problemLine(problem, problem.group ? groupLink(problem.group) : h('b', null, 'Cluster')))),
    problems.length > listed && button(`Show more (${number(problems.length - listed)})`, showMore));
}
