// The visible time range, and the input handlers that pan and zoom it.

const view = {
  from: 0,
  until: 1,
  whole: 1,
  changed: () => {},

  /** Shows a time range, clamped to the run and at least 1 ms wide. */
  show(from, until) {
    const wide = Math.max(1e6, Math.min(this.whole, until - from));
    const middle = (from + until) / 2;
    this.from = Math.max(0, Math.min(this.whole - wide, middle - wide / 2));
    this.until = this.from + wide;
    this.changed();
  },
  /** Scales the range by the given factor around a fixed point. */
  zoom(factor, around = (this.from + this.until) / 2) {
    const wide = this.until - this.from;
    const next = Math.max(1e6, Math.min(this.whole, wide * factor));
    const from = around - (around - this.from) * next / wide;
    this.show(from, from + next);
  },
  move(nanos) {
    this.show(this.from + nanos, this.until + nanos);
  },
  /** Pans by a fraction of the visible range. */
  step(share) {
    this.move(share * (this.until - this.from));
  },
};

/** Converts a horizontal position in a canvas to a time. */
function timeAt(canvas, clientX) {
  const box = canvas.getBoundingClientRect();
  return view.from + (clientX - box.left) / box.width * (view.until - view.from);
}

/** Calls `moved` for each step of a drag and `ended` at its end, with the start and current positions in client pixels. */
function onDrag(canvas, moved, ended = () => {}) {
  canvas.addEventListener("pointerdown", down => {
    if (down.button !== 0) return;
    canvas.setPointerCapture(down.pointerId);
    let last = down.clientX;
    const move = event => { moved(down.clientX, event.clientX, last); last = event.clientX; };
    const up = event => {
      canvas.removeEventListener("pointermove", move);
      canvas.classList.remove("moving");
      ended(down.clientX, event.clientX);
    };
    canvas.classList.add("moving");
    canvas.addEventListener("pointermove", move);
    canvas.addEventListener("pointerup", up, { once: true });
    canvas.addEventListener("pointercancel", up, { once: true });
  });
}

function wheelZooms(canvas) {
  canvas.addEventListener("wheel", event => {
    event.preventDefault();
    const sideways = event.shiftKey ? event.deltaY : Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : 0;
    if (sideways) view.step(sideways / 1000);
    else view.zoom(Math.exp(event.deltaY * (event.deltaMode ? 0.05 : 0.002)), timeAt(canvas, event.clientX));
  }, { passive: false });
}

/** Keeps the visible range in the URL so that it can be linked to, such as #t=12.5-16.5 (in seconds). */
const address = {
  read() {
    const found = /^#t=([\d.]+)-([\d.]+)$/.exec(location.hash);
    return found && [found[1] * SECOND, found[2] * SECOND];
  },
  write() {
    const all = view.from <= 0 && view.until >= view.whole;
    const hash = "#t=" + (view.from / SECOND).toFixed(3) + "-" + (view.until / SECOND).toFixed(3);
    history.replaceState(null, "", all ? location.pathname + location.search : hash);
  },
};
