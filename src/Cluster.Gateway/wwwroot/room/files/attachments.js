// Draws the files of a message: pictures, and cards for all else.

import { closeByBack } from '../address.js';
import { showDialog } from '../dialog.js';
import { button, element, isolated } from '../dom.js';
import { icon, iconButton } from '../icons.js';
import { pictureOf, plainUrlOf } from './pictures.js';
import { mediaTypeOf, playerOf } from './player.js';

/** @import { RoomFile } from '../../actor-cluster-client.js' */
/** @import { LineContext } from '../lines.js' */

const IMAGE_TYPES = ['image/png', 'image/jpeg', 'image/gif', 'image/webp'];
/** The bounds of a picture's box, in pixels. */
const [WIDTH_MAX, HEIGHT_MAX, SIDE_MIN] = [320, 240, 64];

/**
 * A message is drawn again for each reaction. Its pictures and players stay.
 * @param {RoomFile[]} files
 * @param {LineContext} context
 */
export function attachmentsOf(files, context) {
  const pictures = files.filter(({ type }) => IMAGE_TYPES.includes(type));
  const drawnOf = (/** @type {RoomFile} */ file) => (pictures.includes(file) ? previewOf(file, pictures, context) : cardOf(file, context));
  const node = context.drawnFiles.get(files) ?? element('div', { class: 'files' }, ...files.map(drawnOf));
  context.drawnFiles.set(files, node);
  return node;
}

/**
 * The box depends only on what the message says, so nothing moves when a picture arrives, even if it has another size.
 * @param {Pick<RoomFile, 'width' | 'height'>} file
 */
function boxOf({ width = 224, height = 144 }) {
  const scale = Math.min(1, WIDTH_MAX / width, HEIGHT_MAX / height);
  return [width, height].map(side => Math.max(SIDE_MIN, Math.round(side * scale) || 0));
}

/**
 * @param {string} id
 * @param {LineContext} context
 */
const framed = (id, { conversation, words: { t } }) => element('span', { class: 'picture' },
  pictureOf(conversation, id), element('span', { class: 'no-picture' }, t('The picture cannot be loaded.')));

/**
 * Shows a picture in full, and steps through the others of its message.
 * @param {Element} opener
 * @param {RoomFile[]} pictures
 * @param {number} at
 * @param {LineContext} context
 */
function showViewer(opener, pictures, at, context) {
  const { t } = context.words;
  const zoom = button('', () => { zoom.ariaPressed = `${zoom.ariaPressed !== 'true'}`; }, { class: 'zoom', 'aria-label': t('Zoom') });
  const save = button('', () => download(pictures[at], context), { class: 'plain' });
  const stepper = (/** @type {string} */ label, /** @type {number} */ by) =>
    pictures.length > 1 && button(label, () => step(by), { class: 'plain', 'data-repeats': '' });
  const tools = element('div', { class: 'steps' }, stepper(t('Previous'), -1), save, stepper(t('Next'), 1));
  const dialog = showDialog(opener, '', context.words, element('div', { class: 'viewer' }, zoom, tools));
  function step(by = 0) {
    const { id, name, bytes } = pictures[at = (at + by + pictures.length) % pictures.length];
    dialog.querySelector('.title bdi')?.replaceChildren(dialog.ariaLabel = name);
    zoom.ariaPressed = 'false';
    zoom.replaceChildren(framed(id, context));
    save.textContent = `${t('Download')} (${sizeOf(bytes)})`;
  }
  dialog.addEventListener('keydown', ({ key }) => {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[key];
    if (by && pictures.length > 1 && zoom.ariaPressed !== 'true') step(by);
  });
  step();
  if (context.link) closeByBack(dialog);
}

/**
 * @param {RoomFile} file
 * @param {RoomFile[]} pictures Those of its message.
 * @param {LineContext} context
 */
function previewOf(file, pictures, context) {
  const label = element('span', { class: 'unseen' }, isolated(file.name), ` (${sizeOf(file.bytes)})`);
  const open = (/** @type {Element} */ opener) => showViewer(opener, pictures, pictures.indexOf(file), context);
  const node = button(label, open, { part: 'file', class: 'file', title: file.name });
  const [width, height] = boxOf(file);
  Object.assign(node.style, { width: `${width}px`, aspectRatio: `${width} / ${height}` });
  if (file.type === 'image/gif' && file.thumbnail && file.thumbnail !== file.id) node.dataset.mark = 'GIF'; // Its thumbnail stands still.
  node.prepend(framed(file.thumbnail ?? file.id, context));
  return node;
}

/**
 * @param {RoomFile} file
 * @param {LineContext} context
 */
function cardOf(file, context) {
  const { conversation, words: { t } } = context;
  const label = element('span', {}, isolated(file.name), ' ', element('span', { class: 'size' }, `(${sizeOf(file.bytes)})`));
  const save = button(label, () => download(file, context), { part: 'file', class: 'save', title: t('Download') });
  const card = element('div', { part: 'card', class: 'card' }, save);
  save.append(icon('download'));
  if (!mediaTypeOf(file.name)) save.prepend(icon('file'));
  else {
    card.prepend(iconButton('play', t('Play {name}', { name: file.name }), opener => {
      const failed = () =>
        player.replaceWith(element('span', { class: 'note' }, t('This browser cannot play the file. Download it instead.')));
      const player = card.appendChild(playerOf(conversation, file, failed));
      opener.replaceWith(element('span', { class: 'tool' }, icon('file')));
      player.focus();
    }));
  }
  return card;
}

/**
 * @param {RoomFile} file
 * @param {LineContext} context
 */
const download = ({ id, name }, { conversation }) => conversation.attempt(
  plainUrlOf(conversation, id).then(href => element('a', { href, download: name, target: '_blank', rel: 'noopener' }).click()));

/** @param {number} bytes */
export const sizeOf = bytes => (bytes < 2 ** 20 ? `${Math.ceil(bytes / 2 ** 10)} KB` : `${(bytes / 2 ** 20).toFixed(1)} MB`);
