// The API client. It talks only to the coordinator that served the page.

const TOKEN_KEY = 'baton-token';

/** Longer than a follower that is alive can take to forward a request. */
const CALL_TIMEOUT_MILLIS = 15_000;

export const isTls = location.protocol === 'https:';

export const hasToken = () => sessionStorage.getItem(TOKEN_KEY) !== null;

/** Stores the token for this tab. An empty token signs out. */
export function storeToken(token) {
  if (token) sessionStorage.setItem(TOKEN_KEY, token);
  else sessionStorage.removeItem(TOKEN_KEY);
}

/** An error response from the coordinator. Any other exception means that no response arrived. */
export class ApiError extends Error {
  constructor({ status, reason, notExecuted = status < 500 }) {
    super(reason);
    Object.assign(this, { status, notExecuted });
  }
}

async function send(name, options) {
  const token = isTls && hasToken() ? { authorization: `Bearer ${sessionStorage.getItem(TOKEN_KEY)}` } : {};
  const response = await fetch(`api/${name}`, { ...options, headers: { ...options.headers, ...token } });
  if (response.ok) return response;
  const { status } = response;
  const reason = `the response (status ${status}) did not come from a coordinator; check the proxy in front of it`;
  throw new ApiError({ reason, ...(await response.json().catch(() => ({}))), status });
}

/** Calls the API with proto3 JSON, in which 64-bit integers are strings and empty or zero fields are omitted. */
export async function call(name, request) {
  const headers = { 'content-type': 'application/json' };
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), CALL_TIMEOUT_MILLIS);
  try {
    return await (await send(name, { method: 'POST', headers, body: JSON.stringify(request), signal: controller.signal })).json();
  } catch (cause) {
    if (cause instanceof ApiError) throw cause;
    throw new Error(`the coordinator ${controller.signal.aborted ? 'did not respond in time' : 'cannot be reached'}`, { cause });
  } finally {
    clearTimeout(timer);
  }
}

/** Handles a failed call by treating "not found" as an empty response. */
export function ignoreNotFound(failure) {
  if (failure instanceof ApiError && failure.status === 404) return {};
  throw failure;
}

/** Converts an Incident from proto3 JSON. Its atMillis is the time under which it is listed, and an unknown time is 0. */
export function toIncident(json) {
  const incident = { slots: [], slotsOmitted: 0, member: '', successor: '', ...json, key: `${json.group} ${json.id}` };
  for (const field of ['id', 'epoch', 'successorEpoch', 'lastWorkedAtMillis', 'stoppedAtMillis', 'detectedAtMillis', 'resumedAtMillis']) {
    incident[field] = Number(json[field] ?? 0);
  }
  incident.atMillis = incident.stoppedAtMillis || incident.detectedAtMillis;
  return incident;
}

/** Reads the state that this coordinator has applied, which also works without a quorum. */
export const read = (name, request) => call(name, { local: true, ...request });

/** Yields [name, data] for each server-sent event. EventSource can neither send a token nor read an error body. */
export async function* events(signal) {
  const reader = (await send('stream', { signal })).body.pipeThrough(new TextDecoderStream()).getReader();
  let buffer = '';
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const messages = (buffer + chunk.value).split('\n\n');
    buffer = messages.pop();
    for (const event of messages) {
      const [, name, data] = /^event: (\w+)\ndata: (.*)$/s.exec(event);
      yield [name, JSON.parse(data)];
      // Yield to the browser, because processing a backlog of events in one go would freeze the page.
      if (name !== 'tick') await new Promise((resume) => setTimeout(resume));
    }
  }
}
