// Draws the files of a message. Their URLs are valid for a minute, so each is requested when it is needed.

import { showDialog } from './dialog.js';
import { button, element, isolated } from './dom.js';

/** @import { RoomFile } from '../actor-cluster-client.js' */
/** @import { Conversation } from '../store/conversation.js' */

const IMAGE_TYPES = ['image/png', 'image/jpeg', 'image/gif', 'image/webp'];
/** Downloads are retried, because a node rejects some when many arrive at once. */
const RETRIES_MAX = 4;
const RETRY_MS = 1000;

/**
 * A message is drawn again for each reaction; its images are not downloaded again.
 * @param {RoomFile[]} files
 * @param {import('./lines.js').LineContext} context
 */
export function attachmentsOf(files, { conversation, words, drawnFiles: drawn }) {
  const node = drawn.get(files) ?? element('div', { class: 'files' }, ...files.map(file => attachmentOf(file, conversation, words)));
  drawn.set(files, node);
  return node;
}

/**
 * @param {RoomFile} file
 * @param {Conversation} conversation
 * @param {import('../text/words.js').Words} words
 */
function attachmentOf(file, conversation, words) {
  const { t } = words;
  const requestUrl = () => conversation.client.file(conversation.room, file.id);
  const download = async () => element('a', { href: await requestUrl(), download: file.name, target: '_blank', rel: 'noopener' }).click();
  const label = element('span', {}, isolated(file.name), ` (${sizeOf(file.bytes)})`);
  const save = () => conversation.attempt(download());
  if (!IMAGE_TYPES.includes(file.type)) return button(label, save, { part: 'file', class: 'file' });
  const picture = () => previewOf(requestUrl, t('The picture cannot be loaded.'));
  const viewer = () => element('div', { class: 'viewer' }, picture(), button(t('Download'), save, { class: 'replies' }));
  const node = button(label, opener => showDialog(opener, file.name, words, viewer()), { part: 'file', class: 'file' });
  node.prepend(picture());
  return node;
}

/**
 * @param {() => Promise<string>} requestUrl
 * @param {string} ifMissing The text that is shown in place of the picture while it cannot be loaded.
 */
function previewOf(requestUrl, ifMissing) {
  const image = element('img', { alt: '' });
  const notice = element('span', { class: 'no-picture' }, ifMissing);
  const load = () => requestUrl().then(url => image.setAttribute('src', url), () => image.replaceWith(notice));
  let retries = 0;
  image.addEventListener('load', () => notice.replaceWith(image));
  image.addEventListener('error', () => {
    image.replaceWith(notice);
    if (retries < RETRIES_MAX) setTimeout(load, RETRY_MS * 2 ** retries++ * (0.5 + Math.random()));
  });
  const observer = new IntersectionObserver(entries => {
    if (!entries.some(entry => entry.isIntersecting)) return;
    observer.disconnect();
    load();
  });
  observer.observe(image);
  return image;
}

/** @param {number} bytes */
export const sizeOf = bytes => (bytes < 2 ** 20 ? `${Math.ceil(bytes / 2 ** 10)} KB` : `${(bytes / 2 ** 20).toFixed(1)} MB`);
