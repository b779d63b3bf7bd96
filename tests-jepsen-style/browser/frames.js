// How long a page's frames take: by the clock, and in processor time of the page's own thread.
// Where the first is far above the second, the page was not working but waiting for a busy machine.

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
 * Does the works, { phase: work }, one after another; the first has to load the page anew.
 * Returns { phase, frames, longest, itsOwn, mostOwn } of each. "itsOwn" is the page's share of the longest frame, in ms.
 */
export async function measureFrames(page, works) {
  const browser = page.context().browser();
  await page.addInitScript(markFrames, FRAME);
  await browser.startTracing(page, { categories: ['blink.user_timing'] });
  for (const [phase, work] of Object.entries(works)) {
    await work();
    // What the work has left to be drawn belongs to it.
    await page.evaluate(async (end) => {
      for (let frames = 0; frames < 5; frames++) await new Promise(requestAnimationFrame);
      performance.mark(end);
    }, phase);
  }
  const marks = JSON.parse(await browser.stopTracing()).traceEvents.sort((a, b) => a.ts - b.ts);

  const phases = [];
  let [frames, last] = [[], null];
  for (const mark of marks) {
    if (Object.hasOwn(works, mark.name)) phases.push(summary(mark.name, frames.splice(0)));
    if (mark.name !== FRAME) continue;
    if (last) frames.push({ millis: (mark.ts - last.ts) / 1000, own: (mark.tts - last.tts) / 1000 });
    last = mark;
  }
  return phases;
}

function summary(phase, frames) {
  const most = (field) => frames.reduce((worst, frame) => (frame[field] > worst[field] ? frame : worst));
  const [slowest, busiest] = [most('millis'), most('own')];
  return { phase, frames: frames.length, longest: Math.ceil(slowest.millis), itsOwn: Math.ceil(slowest.own), mostOwn: Math.ceil(busiest.own) };
}
