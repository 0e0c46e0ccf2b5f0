// Draws the user's waiting and rejected messages, and their other rejected acts.

import { mayHaveArrived } from '../outbox/commands.js';
import { hasLostFiles } from '../outbox/queue.js';
import { roomLabelOf } from '../store/api/rows.js';
import { canRetry, reasonOf } from '../store/failures.js';
import { button, element, isolated } from './dom.js';
import { localPictureOf } from './files/pictures.js';
import { textOf } from './text.js';

/** @import { Entry } from '../outbox/queue.js' */
/** @import { Outgoing } from '../store/unconfirmed.js' */
/** @import { Words } from '../text/words.js' */
/** @import { LineContext } from './lines.js' */

/**
 * The progress changes in place, because a click on Cancel needs the same button at press and release.
 * @param {Outgoing} entry
 * @param {LineContext} context
 * @returns {import('./rows.js').Row}
 */
export const outgoingRow = (entry, context) => ({
  key: entry.key,
  inputs: [entry, entry.draft.text, entry.rejection, entry.progress === null, entry.isStored, context.conversation.ending],
  draw: () => outgoingLine(entry, context),
  refresh: line => entry.progress && line.querySelector('progress')?.setAttribute('value', `${entry.progress}`),
});

/**
 * @param {Outgoing} entry
 * @param {LineContext} context
 */
function outgoingLine(entry, context) {
  const state = entry.rejection ? 'rejected' : 'pending';
  const files = entry.fileNames.map((name, index) =>
    element('div', { class: 'unsent-file' }, localPictureOf(entry.draft.files[index]), isolated(name)));
  return element('li', { part: state, class: `message own ${state}` },
    element('div', { part: 'bubble own', class: 'bubble' }, textOf(`${entry.draft.text}`, entry.at, context), ...files),
    entry.rejection ? choicesOf(entry, context) : !entry.seq && waitOf(entry, context));
}

/**
 * Most messages arrive at once, so the buttons appear only after a moment.
 * @param {Outgoing} entry
 * @param {LineContext} context
 */
function waitOf({ key, draft, progress, isStored }, { conversation, resolve, edit, words: { t } }) {
  const isUploading = progress !== null;
  return element('div', { class: 'note' },
    conversation.connection.ending ? t('Waiting for a new connection.') : t('Sending…'),
    (!isStored || isUploading) && ` ${t('Keep this page open.')} `,
    isUploading && element('progress', { part: 'progress', 'aria-label': t('Sending…') }),
    element('span', { class: isUploading ? '' : 'late' },
      conversation.isChatRoom && button(t('Edit'), () => edit({ seq: key, text: draft.text })),
      button(t('Cancel'), () => resolve(draft, 'cancel'))));
}

/**
 * @param {Outgoing} entry
 * @param {LineContext} context
 */
function choicesOf(entry, { conversation, resolve, words }) {
  const { t } = words;
  const { draft } = entry;
  const lacksFiles = hasLostFiles(entry);
  const mayRetry = !conversation.ending && canRetry(entry, true) && (!lacksFiles || draft.text);
  return element('div', { class: 'reason' },
    element('span', { part: 'reason', role: 'alert' }, ...explained(entry, words)),
    mayRetry && button(lacksFiles ? t('Send without files') : t('Retry'), () => resolve(draft, 'retry')),
    button(t('Discard'), () => resolve(draft, 'discard')));
}

/**
 * @param {Entry} entry
 * @param {Words} words
 */
function explained(entry, words) {
  const { tNodes } = words;
  const reason = isolated(reasonOf(entry, words));
  if (mayHaveArrived(entry)) return [reason];
  return entry.command ? tNodes('Not saved: {reason}', { reason }) : tNodes('Not sent: {reason}', { reason });
}

/** Reports the rejected acts that the timeline does not show. The user may be unable to open their rooms again. */
export class UnsentBar {
  node = element('div', { part: 'unsent', class: 'unsent', role: 'alert' });
  #drawn = '';

  /**
   * @param {import('../store/store.js').Store | undefined} store
   * @param {(entry: Entry) => boolean} isReported
   * @param {Words} words
   */
  draw(store, isReported, words) {
    const { t } = words;
    const lines = store?.queue.entries.filter(entry => entry.rejection && isReported(entry)).map(entry => ({
      entry,
      label: roomLabelOf(entry, { store, words }),
      mayRetry: !hasLostFiles(entry) && canRetry(entry, store.connection.list.entryOf(entry.room).isListed),
    })) ?? [];
    const drawn = JSON.stringify(lines.map(({ entry, label, mayRetry }) => [entry.key, entry.rejection, label, mayRetry]));
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    this.node.replaceChildren(...lines.map(({ entry, label, mayRetry }) => {
      const { whom, text: given } = entry.command?.fields ?? {};
      const name = whom && store?.connection.profiles.nameOf(whom, words);
      const text = entry.command ? given || name : entry.draft.text || entry.fileNames.join(', ');
      return element('div', { class: 'bar', ...(entry.command && { part: 'error' }) },
        label && isolated(label), label && ': ', text && element('q', { dir: 'auto' }, text), ' ',
        element('span', {}, ...explained(entry, words)),
        mayRetry && button(t('Retry'), () => store?.actsIn(entry.room).retry(entry)),
        button(t('Discard'), () => store?.queue.remove(entry)));
    }));
  }
}
