// Posts the bytes of one file.

/**
 * Only XMLHttpRequest reports an upload's progress. For another origin that needs a preflight request, which nodes do not answer.
 * @param {string} address
 * @param {Blob} body
 * @param {AbortSignal} signal
 * @param {(bytes: number) => void} [onProgress]
 * @returns {Promise<Pick<Response, 'status' | 'statusText' | 'json'>>}
 */
export function post(address, body, signal, onProgress) {
  const hasProgress = onProgress && globalThis.XMLHttpRequest && new URL(address).origin === globalThis.location?.origin;
  if (!hasProgress) return fetch(address, { method: 'POST', body, signal });
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    const abort = () => request.abort();
    signal.throwIfAborted();
    signal.addEventListener('abort', abort);
    request.upload.addEventListener('progress', ({ loaded }) => onProgress(loaded));
    request.addEventListener('loadend', () => {
      const { status, statusText, responseText } = request;
      signal.removeEventListener('abort', abort);
      if (status === 0) reject(signal.reason ?? new TypeError('The connection failed.'));
      else resolve({ status, statusText, json: async () => JSON.parse(responseText) });
    });
    request.open('POST', address);
    request.send(body);
  });
}

/** @param {Blob} file A browser reports a file that it cannot read as a network error. */
export const isReadable = file => file.slice(0, 1).arrayBuffer().then(() => true, () => false);
