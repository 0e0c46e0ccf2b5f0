// Brings files to rooms over HTTP (docs/client-protocol.md, "Files"), behind addresses that the gateway gives for a minute.

import { isReadable, post } from './actor-cluster-post.js';

/** The cluster or the connection to it refused something; `code` says what in one word ('ClientReset': the outcome is unknown). */
export class ClusterClientError extends Error {
  constructor(code, message, options) {
    super(message, options);
    this.name = 'ClusterClientError';
    this.code = code;
    this.starts = undefined;
  }
}

const TRIES = 5;
const BUSY_TRIES = 200;
const PAUSE_MS = 500;
/** As many as a node takes of one user. */
const AT_ONCE = 3;

let underWay = 0;
const waiting = [];

/**
 * askFor(): a new address. Where a node fails, the file is sent again to whichever is connected to by then. moved(): a signal that is
 * aborted when that is another one.
 */
export async function upload(askFor, file, moved, signal, onProgress) {
  if (underWay === AT_ONCE) await new Promise(go => waiting.push(go));
  else underWay++;
  try {
    for (let tries = 1, busy = 1; ;) {
      signal?.throwIfAborted();
      const answer = await uploadTo(await askFor(), file, moved(), signal, onProgress);
      if (answer.id) return answer;
      if (!answer.retry || tries === TRIES || busy === BUSY_TRIES) throw new ClusterClientError(answer.code, answer.message);
      await new Promise(done => setTimeout(done, PAUSE_MS * tries + Math.random() * PAUSE_MS));
      if (answer.code === 'Busy') busy++;
      else tries++;
    }
  } finally {
    if (waiting.length > 0) waiting.shift()();
    else underWay--;
  }
}

/** {id, name, type, bytes}, or why not: {code, message, retry}. */
async function uploadTo(address, file, moved, signal, onProgress) {
  const either = new AbortController(); // Safari before 17.4 lacks AbortSignal.any.
  const sources = signal ? [signal, moved] : [moved];
  const abort = () => either.abort(sources.find(source => source.aborted).reason);
  for (const source of sources) source.addEventListener('abort', abort);
  if (sources.some(source => source.aborted)) abort();
  try {
    // A slice has no type, so the browser need not ask first whether it may.
    const answer = await post(address, file.slice(), either.signal, onProgress);
    // What is not JSON was said by something before the node.
    const reason = answer.status === 413 ? 'The file is too large for a proxy' : 'The upload was rejected by a proxy';
    return await answer.json().catch(() => ({ code: `${answer.status}`, message: `${reason} (status ${answer.status}).`, retry: answer.status >= 500 }));
  } catch (error) {
    if (signal?.aborted) throw error;
    if (!await isReadable(file))
      return { code: 'FileUnreadable', message: `${file.name ?? 'The file'} cannot be read. It is a folder, or has changed since it was chosen.` };
    return { code: 'Unreachable', message: `The file could not be sent: ${error.message}`, retry: true };
  } finally {
    for (const source of sources) source.removeEventListener('abort', abort);
  }
}
