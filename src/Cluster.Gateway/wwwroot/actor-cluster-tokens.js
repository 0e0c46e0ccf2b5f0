// The access tokens of one client: obtains them from the application's callback, and renews them on an open connection.

const RENEW_AT = 0.8;
const RENEWAL_LIMIT_MS = 10000;
const FIRST_RETRY_MS = 250;
const LAST_RETRY_MS = 30000;
/** setTimeout fires at once when its delay does not fit into 31 bits. */
const TIMER_MAX_MS = 2 ** 31 - 1;

/** @typedef {(token: string) => Promise<{expiresInMs: number | null}>} Renew Sends the `renew` command. */

/**
 * The WebSocket subprotocols that carry a token. Browsers cannot set headers, and URLs end up in logs.
 * @param {string} token
 */
export function subprotocolsOf(token) {
  const bytes = Array.from(new TextEncoder().encode(token), byte => String.fromCharCode(byte)).join('');
  const encoded = btoa(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return ['actorcluster.v1', `actorcluster.bearer.${encoded}`];
}

export class AccessTokens {
  #callback;
  #earlier = '';
  /** Aborted when the connection, or the attempt to make one, ends. */
  #connection = new AbortController();

  /**
   * @param {import('./actor-cluster-client.js').AccessTokenCallback} callback
   * @param {AccessTokens | null} [predecessor] Gives the earlier token.
   */
  constructor(callback, predecessor) {
    if (typeof callback !== 'function') throw new TypeError('accessToken is not a function; give one that returns the token.');
    this.#callback = callback;
    if (predecessor) this.#earlier = predecessor.#earlier;
  }

  /**
   * The token for a connection attempt, or '' for none. If the callback fails, the earlier token is used: the server
   * that issues tokens may be the node that has just failed.
   * @param {number} limitMs
   * @returns {Promise<{token: string, isEarlier: boolean}>}
   */
  async forAttempt(limitMs) {
    try {
      this.#earlier = await this.#ask(limitMs, this.#connection.signal);
      return { token: this.#earlier, isEarlier: false };
    } catch (error) {
      if (this.#earlier === '') throw error;
      return { token: this.#earlier, isEarlier: true };
    }
  }

  /**
   * Renews the token until stop() is called or the sign-in has no expiry.
   * @param {number | null} expiresInMs
   * @param {Renew} renew
   */
  async keepRenewed(expiresInMs, renew) {
    if (expiresInMs === null) return;
    const { signal } = this.#connection;
    let expiresAt = performance.now() + expiresInMs;
    let failures = 0;
    while (await wait(delayOf(expiresAt - performance.now(), failures), signal)) {
      failures++;
      try {
        const token = await this.#ask(RENEWAL_LIMIT_MS, signal);
        if (token === '' || signal.aborted) continue;
        const sentAt = performance.now();
        const answer = await renew(token);
        this.#earlier = token;
        if (answer.expiresInMs === null) return;
        // Counted from the request, so that the reply's latency does not make the same expiry look later.
        if (sentAt + answer.expiresInMs > expiresAt) failures = 0;
        expiresAt = performance.now() + answer.expiresInMs;
      } catch {
        // Retried after the backoff. The connection stays until the old expiry.
      }
    }
  }

  /** Ends the renewal and the wait for the callback. */
  stop() {
    this.#connection.abort();
    this.#connection = new AbortController();
  }

  /**
   * @param {number} limitMs
   * @param {AbortSignal} stopped
   */
  async #ask(limitMs, stopped) {
    const call = new AbortController();
    const abort = () => call.abort();
    stopped.addEventListener('abort', abort);
    const timeout = wait(limitMs, call.signal).then(() => {
      throw new Error(`it did not return within ${limitMs} ms.`);
    });
    try {
      const token = await Promise.race([timeout, (async () => this.#callback(call.signal))()]) ?? '';
      if (typeof token !== 'string') throw new Error(`it returned a value of type ${typeof token}, not a string.`);
      return token;
    } finally {
      stopped.removeEventListener('abort', abort);
      abort();
    }
  }
}

/**
 * @param {number} remainingMs
 * @param {number} failures Consecutive renewals that failed or gave no later expiry.
 */
function delayOf(remainingMs, failures) {
  if (failures === 0) return Math.max(FIRST_RETRY_MS, remainingMs * RENEW_AT);
  return Math.min(LAST_RETRY_MS, FIRST_RETRY_MS * 2 ** Math.min(failures - 1, 10));
}

/**
 * @param {number} ms
 * @param {AbortSignal} signal
 * @returns {Promise<boolean>} False if the signal ended the wait.
 */
async function wait(ms, signal) {
  for (let remaining = ms; remaining > 0 && !signal.aborted; remaining -= TIMER_MAX_MS) {
    await new Promise(resolve => {
      const timer = setTimeout(end, Math.min(remaining, TIMER_MAX_MS));
      signal.addEventListener('abort', end);
      function end() {
        clearTimeout(timer);
        signal.removeEventListener('abort', end);
        resolve(undefined);
      }
    });
  }
  return !signal.aborted;
}
