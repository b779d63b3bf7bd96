// Makes elements, and brings the document in line with them. Text only ever becomes a text node.

export const byId = (id) => document.getElementById(id);

/** An element. Attributes and children that are false or null are left out. */
export function h(tag, attributes, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (name === 'onclick') element.onclick = value;
    else if (value !== false && value != null) setAttribute(element, name, value);
  }
  element.append(...shown(children));
  return element;
}

const shown = (children) => children.flat(Infinity).filter((child) => child !== false && child != null && child !== '');

// The content security policy allows no attribute "style", but this.
function setAttribute(element, name, value) {
  if (name === 'style') element.style.cssText = value;
  else element.setAttribute(name, value);
}

/**
 * Gives an element these children, and changes only what differs: the focus, a selection and a screen reader's place
 * outlast it. A child with "data-key" stays the same element wherever it moves.
 */
export function fill(parent, ...children) {
  const wanted = shown(children).map((child) => (child instanceof Node ? child : document.createTextNode(child)));
  const focused = document.activeElement;
  reconcile(parent, wanted);
  if (focused !== document.activeElement && focused?.isConnected) focused.focus({ preventScroll: true });
}

const keyOf = (node) => `${node.nodeName} ${node.dataset?.key ?? ''}`;

function reconcile(parent, wanted) {
  const present = Map.groupBy(parent.childNodes, keyOf);
  const next = wanted.map((node) => update(present.get(keyOf(node))?.shift(), node));
  present.forEach((unused) => unused.forEach((node) => node.remove()));
  let place = parent.firstChild;
  for (const node of next) {
    if (node === place) place = place.nextSibling;
    else parent.insertBefore(node, place);
  }
}

function update(old, fresh) {
  if (!old || old === fresh) return fresh;
  if (old.nodeType === Node.TEXT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data;
    return old;
  }
  for (const name of old.getAttributeNames()) {
    if (!fresh.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const name of fresh.getAttributeNames()) {
    const value = fresh.getAttribute(name);
    if (old.getAttribute(name) !== value) setAttribute(old, name, value);
  }
  old.onclick = fresh.onclick;
  reconcile(old, [...fresh.childNodes]);
  return old;
}

export const button = (label, onclick, more) => h('button', { type: 'button', onclick, ...more }, label);

export const pill = (tone, text) => h('span', { class: `pill ${tone}` }, text);

export const table = (className, titles, rows) =>
  h('table', { class: className },
    h('thead', null, h('tr', null, titles.map((title) => h('th', { scope: 'col' }, title)))),
    h('tbody', null, rows));
