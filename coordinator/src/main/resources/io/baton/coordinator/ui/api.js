// Speaks with the coordinator that served the page, and with nobody else.

const TOKEN = 'baton-token';

export const overTls = location.protocol === 'https:';

export const hasToken = () => sessionStorage.getItem(TOKEN) !== null;

/** Without one, signs out. */
export function keepToken(token) {
  if (token) sessionStorage.setItem(TOKEN, token);
  else sessionStorage.removeItem(TOKEN);
}

/** The coordinator's no. Whatever else is thrown means that it did not answer. */
export class Refusal extends Error {
  constructor({ status, reason }) {
    super(reason);
    this.status = status;
  }
}

async function ask(name, options) {
  const token = overTls && hasToken() ? { authorization: `Bearer ${sessionStorage.getItem(TOKEN)}` } : {};
  const response = await fetch(`api/${name}`, { ...options, headers: { ...options.headers, ...token } });
  if (response.ok) return response;
  const { reason = `HTTP ${response.status}` } = await response.json().catch(() => ({}));
  throw new Refusal({ status: response.status, reason });
}

/** A call of the API, in proto3's JSON: long numbers are text, and what is empty or 0 is missing. */
export async function call(name, request) {
  const headers = { 'content-type': 'application/json' };
  return (await ask(name, { method: 'POST', headers, body: JSON.stringify(request) })).json();
}

/** From what this coordinator has applied, so also without a quorum. */
export const read = (name, request) => call(name, { local: true, ...request });

/** Yields [name, data] of each server-sent event. An EventSource could send no token, and tell no reason. */
export async function* events(signal) {
  const reader = (await ask('stream', { signal })).body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const whole = (rest + part.value).split('\n\n');
    rest = whole.pop();
    for (const event of whole) {
      const [, name, data] = /^event: (\w+)\ndata: (.*)$/s.exec(event);
      yield [name, JSON.parse(data)];
      // What has piled up would be taken in one go, and the page stand still meanwhile.
      if (name !== 'tick') await new Promise((resume) => setTimeout(resume));
    }
  }
}
