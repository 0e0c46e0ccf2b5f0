// Draws the user's pending and rejected messages.

import { hasLostFiles } from '../outbox/queue.js';
import { button, element, isolated } from './dom.js';
import { mayHaveArrived } from './outbox.js';
import { textOf } from './text.js';

/** @import { LineContext } from './lines.js' */
/** @import { Outgoing } from './outbox.js' */
/** @import { Words } from './words.js' */

/**
 * The progress changes in place, because a click on Cancel needs the same button at press and release.
 * @param {Outgoing} entry
 * @param {LineContext} context
 * @returns {import('./rows.js').Row}
 */
export const outgoingRow = (entry, context) => ({
  key: entry,
  inputs: [entry.rejection, entry.progress === null, entry.isStored, context.conversation.client.hasEnded],
  draw: () => outgoingLine(entry, context),
  refresh: line => entry.progress && line.querySelector('progress')?.setAttribute('value', `${entry.progress}`),
});

/**
 * @param {Outgoing} entry
 * @param {LineContext} context
 */
function outgoingLine(entry, context) {
  const state = entry.rejection ? 'rejected' : 'pending';
  const files = entry.fileNames.map(name => element('div', {}, isolated(name)));
  return element('li', { part: state, class: `message own ${state}` },
    element('div', { part: 'bubble own', class: 'bubble' }, textOf(`${entry.draft.text}`, context), ...files),
    entry.rejection ? choicesOf(entry, context) : !entry.seq && waitOf(entry, context));
}

/**
 * @param {Outgoing} entry
 * @param {LineContext} context
 */
function waitOf({ draft, progress, isStored }, { conversation, resolve, words: { t } }) {
  const isUploading = progress !== null;
  return element('div', { class: 'note' },
    conversation.client.hasEnded ? t('Waiting for a new connection.') : t('Sending…'),
    (!isStored || isUploading) && ` ${t('Keep this page open.')} `,
    isUploading && element('progress', { part: 'progress', 'aria-label': t('Sending…') }),
    isUploading && button(t('Cancel'), () => resolve(draft, 'cancel')));
}

/**
 * @param {Outgoing} entry
 * @param {LineContext} context
 */
function choicesOf(entry, { resolve, words }) {
  const { t } = words;
  const { draft } = entry;
  const lacksFiles = hasLostFiles(entry);
  return element('div', { class: 'reason' },
    element('span', { part: 'reason', role: 'alert' }, ...reasonOf(entry, words)),
    (!lacksFiles || draft.text) && button(lacksFiles ? t('Send without files') : t('Retry'), () => resolve(draft, 'retry')),
    button(t('Discard'), () => resolve(draft, 'discard')));
}

/**
 * @param {Outgoing} entry
 * @param {Words} words
 */
function reasonOf(entry, { t, tNodes, explain }) {
  if (!entry.rejection) return [];
  const isGone = entry.rejection.code === 'NotInRoom';
  const reason = isGone ? t('The room was deleted, or you are no longer in it.') : explain(entry.rejection);
  return mayHaveArrived(entry) ? [reason] : tNodes('Not sent: {reason}', { reason: isolated(reason) });
}

/** Reports the rejected messages that the timeline does not show. The user may be unable to open their rooms again. */
export class UnsentBar {
  node = element('div', { part: 'unsent', class: 'unsent', role: 'alert' });
  #drawn = '';

  /**
   * @param {import('../actor-cluster-outbox.js').Outbox | undefined} outbox
   * @param {(room: string) => boolean} isReported
   * @param {Words} words
   */
  draw(outbox, isReported, words) {
    const { t } = words;
    const entries = outbox?.entries.filter(entry => entry.rejection && isReported(entry.room)) ?? [];
    const keys = entries.map(({ draft }) => draft.key).join();
    if (keys === this.#drawn) return;
    this.#drawn = keys;
    this.node.replaceChildren(...entries.map(entry => element('div', { class: 'bar' },
      `${t('In another conversation:')} `, element('q', { dir: 'auto' }, entry.draft.text || entry.fileNames.join(', ')), ' ',
      ...reasonOf(entry, words), button(t('Discard'), () => outbox?.discard(entry.draft.key)))));
  }
}
