// Measures a page's animation frames, in wall-clock time and in CPU time of the page's main thread.
// If wall-clock time is far above CPU time, the page was waiting for a busy machine rather than working.

const FRAME = 'frame';

/** Runs in the page before its own scripts. */
function markFrames(name) {
  requestAnimationFrame(function frame() {
    performance.mark(name);
    performance.clearMarks(name);
    requestAnimationFrame(frame);
  });
}

/**
 * Runs the actions, given as { phase: action }, in order. The first must reload the page.
 * Returns { phase, frames, longest, cpuOfLongest, maxCpu } for each phase: the number of frames, the duration and
 * the CPU time of the longest frame, and the highest CPU time of any frame. All times are in milliseconds.
 */
export async function measureFrames(page, actions) {
  const browser = page.context().browser();
  await page.addInitScript(markFrames, FRAME);
  await browser.startTracing(page, { categories: ['blink.user_timing'] });
  for (const [phase, action] of Object.entries(actions)) {
    await action();
    // Rendering that the action has deferred still counts towards its phase.
    await page.evaluate(async (end) => {
      for (let frames = 0; frames < 5; frames++) await new Promise(requestAnimationFrame);
      performance.mark(end);
    }, phase);
  }
  const marks = JSON.parse(await browser.stopTracing()).traceEvents.sort((a, b) => a.ts - b.ts);

  const phases = [];
  let [frames, last] = [[], null];
  for (const mark of marks) {
    if (Object.hasOwn(actions, mark.name)) phases.push(summary(mark.name, frames.splice(0)));
    if (mark.name !== FRAME) continue;
    if (last) frames.push({ millis: (mark.ts - last.ts) / 1000, cpu: (mark.tts - last.tts) / 1000 });
    last = mark;
  }
  return phases;
}

function summary(phase, frames) {
  const maxBy = (field) => frames.reduce((worst, frame) => (frame[field] > worst[field] ? frame : worst));
  const [slowest, busiest] = [maxBy('millis'), maxBy('cpu')];
  return { phase, frames: frames.length, longest: Math.ceil(slowest.millis), cpuOfLongest: Math.ceil(slowest.cpu), maxCpu: Math.ceil(busiest.cpu) };
}

/** Renders a plain table in a single frame. Its cost is a baseline that scales with the speed of the machine. */
export async function renderTable(page, rows, columns) {
  await page.evaluate(async ([rows, columns]) => {
    const table = document.createElement('table');
    for (let index = 0; index < rows; index++) {
      const row = table.appendChild(document.createElement('tr'));
      for (let column = 0; column < columns; column++) row.insertCell().textContent = `${index} ${column}`;
    }
    document.body.append(table);
    for (let frames = 0; frames < 2; frames++) await new Promise(requestAnimationFrame);
    table.remove();
  }, [rows, columns]);
}
