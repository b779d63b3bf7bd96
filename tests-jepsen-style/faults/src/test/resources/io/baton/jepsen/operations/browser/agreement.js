// Checks, after every change of the document, that the headline, the problems and the table agree.

/** Runs in the page. Defines shownHealth(), and logs an error for each new disagreement. */
export function watchAgreement() {
  const all = (selector, scope = document) => [...scope.querySelectorAll(selector)];
  const text = (selector, scope = document) => scope.querySelector(selector)?.textContent ?? '';
  const worst = (items) => ['Down', 'Warning', 'Unknown'].find((level) => items.some((item) => item.level === level)) ?? 'OK';

  window.shownHealth = () => ({
    connection: text('#link'),
    headline: text('.verdict h2'),
    level: { ok: 'OK', warning: 'Warning', down: 'Down', unknown: 'Unknown' }[document.querySelector('.verdict')?.classList[1]] ?? '',
    problems: all('#problems li').map((line) => ({
      level: text('.pill', line),
      subject: text('a, b', line),
      code: line.dataset.code ?? '',
      text: text('.text', line),
      advice: text('.advice', line),
      command: text('code', line),
      footer: text('small', line),
    })),
    rows: all('.groups tbody tr:not(.filler)').map((row) => ({ level: text('.pill', row), name: text('a, b', row) })),
    caption: text('#count'),
    timeline: all('#incidents li').map((line) => line.textContent),
  });

  function disagreement({ connection, level, problems, rows, caption }) {
    if (level === '') return null;
    if (connection !== 'Live' && level !== 'Unknown') return 'the headline claims to know, without updates';
    if (level !== 'Unknown' && level !== worst(problems)) return 'the headline differs from the worst problem';
    if (level !== worst(rows) && !caption.includes('with problems not shown')) return 'the headline differs from the worst row';
    const truncated = document.querySelector('#problems > button');
    const wrong = rows.find((row) => {
      const listed = worst(problems.filter((problem) => problem.subject === row.name));
      return listed === 'OK' ? !truncated && ['Down', 'Warning'].includes(row.level) : listed !== row.level;
    });
    return wrong && `the row of ${wrong.name} differs from its problems`;
  }

  const logged = new Set();
  new MutationObserver(() => {
    const shown = window.shownHealth();
    const found = disagreement(shown);
    if (found && !logged.has(found)) console.error(`${found}: ${JSON.stringify(shown)}`);
    logged.add(found);
  }).observe(document, { subtree: true, childList: true, attributeFilter: ['class'] });
}
