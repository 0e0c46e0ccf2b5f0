// The chips above a text box: the message that is answered or edited, and the attached files.

import { element, isolated } from './dom.js';
import { localPictureOf } from './files/pictures.js';
import { icon, iconButton } from './icons.js';
import { excerptOf } from './text.js';

/** @import { Unsent } from '../store/drafts.js' */

export class Chips {
  node = element('div', { class: 'context' });
  #words;
  #hasMarkdown;
  #change;
  /** The inputs from which they were last drawn. @type {unknown[]} */
  #drawn = [];

  /**
   * @param {{words: import('../text/words.js').Words, hasMarkdown: boolean}} options
   * @param {(fields: Partial<Unsent>) => void} change
   */
  constructor({ words, hasMarkdown }, change) {
    this.#hasMarkdown = hasMarkdown;
    this.#words = words;
    this.#change = change;
  }

  get summary() { return this.node.firstElementChild?.firstChild?.textContent ?? null; }

  /**
   * @param {Unsent} unsent
   * @param {import('../store/conversation.js').Conversation | null} conversation
   */
  draw({ reply, edit, files, lostFiles = [] }, conversation) {
    const { t, tNodes } = this.#words;
    const name = reply?.user ? conversation?.profiles.nameOf(reply.user, this.#words) : undefined;
    const answered = reply && conversation?.find(reply.answers ?? reply.seq);
    const lost = lostFiles.join(', ');
    const inputs = [reply?.seq, edit?.seq, files, lost, name, answered];
    if (inputs.every((input, index) => input === this.#drawn[index])) return;
    this.#drawn = inputs;
    const chips = files.map(file => this.#chip([localPictureOf(file) ?? icon('file'), isolated(file.name)],
      t('Do not send {name}', { name: file.name }), { files: files.filter(other => other !== file) }));
    if (lost) chips.push(this.#chip(tNodes('No longer attached: {name}', { name: isolated(lost) }), t('Close'), { lostFiles: [] }));
    const replying = name ? tNodes('Reply to {name}', { name: isolated(name) }) : [t('Reply to an earlier message')];
    if (answered && !answered.deleted) replying.push(': ', isolated(excerptOf(answered, this.#hasMarkdown)));
    if (edit) chips.unshift(this.#chip([t('Editing a message')], t('Cancel'), { edit: null }));
    else if (reply) chips.unshift(this.#chip(replying, t('Cancel'), { reply: null }));
    this.node.replaceChildren(...chips);
  }

  /**
   * @param {(Node | string)[]} content
   * @param {string} label The label of the chip's button.
   * @param {Partial<Unsent>} without The draft's fields once the chip is removed.
   */
  #chip(content, label, without) {
    return element('span', { part: 'chip', class: 'chip' },
      element('span', {}, ...content), iconButton('x', label, () => this.#change(without)));
  }
}
