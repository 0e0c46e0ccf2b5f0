// Gets an access token from a route of the application.

/**
 * What `fetchToken` has reported, if that is why a connection attempt failed; else empty.
 * @param {string} reason
 */
export function tokenUrlFaultIn(reason) { return /token-url answered .*/.exec(reason)?.[0] ?? ''; }

/**
 * The messages of its errors never quote the response, which may hold a token.
 * @param {string} url
 * @param {AbortSignal} signal
 * @returns {Promise<string>} Empty if the user is not signed in.
 */
export async function fetchToken(url, signal) {
  const response = await fetch(url, { credentials: 'same-origin', cache: 'no-store', signal });
  if (response.status === 401 || response.status === 403) return '';
  if (!response.ok) throw new Error(`token-url answered with status ${response.status}.`);
  const text = (await response.text()).trim();
  if (text.startsWith('<') && response.redirected) return ''; // Cookie authentication redirects to its sign-in page.
  const token = /^[{"]/.test(text) ? tokenInJson(text) : text;
  if (typeof token !== 'string' || token.startsWith('<')) throw new Error('token-url answered without a token.');
  return token;
}

/**
 * @param {string} text
 * @returns {unknown}
 */
function tokenInJson(text) {
  try {
    const value = JSON.parse(text);
    return typeof value === 'string' ? value : value.accessToken ?? value.access_token;
  } catch {
    return null;
  }
}
