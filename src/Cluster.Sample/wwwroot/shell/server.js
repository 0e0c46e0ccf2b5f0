// Calls the sample's routes under /account, and those of the control centre.

import { t } from '../language.js';

const ANSWER_WITHIN_MS = 30_000;

/**
 * @param {string} path
 * @param {Record<string, string>} [query]
 */
export function addressOf(path, query = {}) {
  const user = new URLSearchParams(location.search).get('user');
  return `${path}?${new URLSearchParams({ ...(user && { user }), ...query })}`;
}

/**
 * A route under /account.
 * @param {string} route
 * @param {object} [order] The body of a POST.
 * @param {Record<string, string>} [query]
 */
export const ask = (route, order, query = {}) => send(addressOf(`account/${route}`, query), order);

/**
 * Rejects with an error that has the server's `code` and reason.
 * @param {string} address
 * @param {object} [order] The body of a POST.
 */
export async function send(address, order) {
  const response = await fetch(address, {
    signal: AbortSignal.timeout(ANSWER_WITHIN_MS),
    ...(order && { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(order) }),
  }).catch(() => { throw new Error(t('The server does not answer. Check the connection, then try again.')); });
  if (response.ok) return response.json();

  // A proxy may respond with an HTML page instead of JSON.
  const type = response.headers.get('Content-Type') ?? '';
  const { code, reason } = type.startsWith('application/json') ? await response.json()
    : { code: undefined, reason: type.startsWith('text/plain') ? (await response.text()).trim() : '' };
  const fallback = t('The server refuses this with status {status}. Try again in a moment.', { status: response.status });
  throw Object.assign(new Error(reason || fallback), { code });
}
