// Loads the pictures of messages. The browser caches each, and the server is still asked each time whether the user may see it.

import { element } from '../dom.js';

/** @import { Conversation } from '../../store/conversation.js' */

/** A node takes 16 downloads of a user at once, and the user may have several tabs. */
const AT_ONCE = 6;
const RETRIES_MAX = 4;
const RETRY_MS = 1000;
/** Returning to a room then shows its thumbnails at once, also offline. */
const KEPT_MAX = 100;
const KEPT_BYTES_MAX = 256 * 1024;

/** @type {WeakMap<object, Map<string, Blob>>} */
const keptBy = new WeakMap();
/** @type {(() => void)[]} */
const waiting = [];
let running = 0;

/**
 * Returns an image that loads when it comes into sight. Its parent has the class `failed` for as long as it cannot be loaded.
 * @param {Conversation} conversation
 * @param {string} id
 */
export function pictureOf(conversation, id) {
  const image = element('img', { alt: '' });
  let retries = 0;
  // A content security policy may forbid blobs, so every other try loads the plain URL.
  const load = () => (retries % 2 === 1 ? plainUrlOf(conversation, id).then(url => image.setAttribute('src', url))
    : blobOf(conversation, id).then(blob => show(image, blob))).catch(failed);
  function failed() {
    image.parentElement?.classList.toggle('failed', retries > 0);
    if (retries < RETRIES_MAX && image.isConnected) setTimeout(load, retries && RETRY_MS * 2 ** (retries - 1) * (0.5 + Math.random()));
    retries++;
  }
  image.addEventListener('error', failed);
  image.addEventListener('load', () => {
    image.classList.add('loaded');
    image.parentElement?.classList.remove('failed');
  });
  const observer = new IntersectionObserver(entries => {
    if (!entries.some(entry => entry.isIntersecting)) return;
    observer.disconnect();
    load();
  });
  observer.observe(image);
  return image;
}

/**
 * Returns a small image of a file that has not been sent yet; null unless it is a picture.
 * @param {File | undefined} file
 */
export function localPictureOf(file) {
  if (!file || !/^image\/(png|jpeg|gif|webp)$/.test(file.type)) return null;
  const image = element('img', { alt: '', class: 'local', decoding: 'async' });
  image.addEventListener('error', () => image.remove());
  show(image, file);
  return image;
}

/**
 * @param {HTMLImageElement} image
 * @param {Blob} blob
 */
function show(image, blob) {
  const url = image.src = URL.createObjectURL(blob);
  for (const name of ['load', 'error']) image.addEventListener(name, () => URL.revokeObjectURL(url), { once: true });
}

/**
 * @param {Conversation} conversation
 * @param {string} id
 */
export const plainUrlOf = ({ client, room }, id) => client.file(room, id);

/**
 * A file's URL ends with a token that is valid for a minute. With that token in a header, it may end with the file's id instead.
 * @param {Conversation} conversation
 * @param {string} id
 */
async function blobOf(conversation, id) {
  const kept = keptBy.get(conversation.connection) ?? /** @type {Map<string, Blob>} */ (new Map());
  keptBy.set(conversation.connection, kept);
  const blob = kept.get(id) ?? await inTurn(async () => {
    const url = await plainUrlOf(conversation, id);
    const response = await fetch(new URL(id, url), { headers: { 'File-Token': url.slice(url.lastIndexOf('/') + 1) } });
    if (!response.ok) throw new Error(`The picture was answered with status ${response.status}.`);
    return response.blob();
  });
  kept.delete(id);
  if (blob.size <= KEPT_BYTES_MAX) kept.set(id, blob);
  for (const oldest of [...kept.keys()].slice(0, -KEPT_MAX)) kept.delete(oldest);
  return blob;
}

/** @param {() => Promise<Blob>} download */
async function inTurn(download) {
  if (running === AT_ONCE) await new Promise(go => waiting.push(() => go(null)));
  else running++;
  try {
    return await download();
  } finally {
    if (waiting.length > 0) waiting.pop()?.(); // The last one is what the user has scrolled to.
    else running--;
  }
}
