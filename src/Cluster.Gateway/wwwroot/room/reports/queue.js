// A moderator's queue: a dialog with one card for each reported message or user.

import { ask, showDialog } from '../dialog.js';
import { button, element, isolated, setText } from '../dom.js';
import { explain, labelled, placeOf, tickBox } from './parts.js';

/** @import { OpenReport, ReportDecision } from '../../actor-cluster-client.js' */

const HOUR_MS = 60 * 60 * 1000;

export class Queue {
  #store;
  #words;
  #listener;
  #dialog;
  #list = element('div', { class: 'queue' });
  #note = element('p', { class: 'empty', role: 'status' });
  /** A card stays as it is while its report is open, because the moderator may be filling it in. @type {Map<string, Card>} */
  #cards = new Map();

  /**
   * @param {Element} opener
   * @param {import('../../store/store.js').Store} store
   * @param {import('../../text/words.js').Words} words
   * @param {{open: (room: string, seq: number) => unknown, decided: () => unknown}} listener
   */
  constructor(opener, store, words, listener) {
    this.#store = store;
    this.#words = words;
    this.#listener = listener;
    this.#dialog = showDialog(opener, words.t('reports: Open reports'), words, this.#note, this.#list);
  }

  get isOpen() { return this.#dialog.open; }

  /** @param {OpenReport[]} reports The newest ones. Older ones move up as these are decided. */
  show(reports) {
    /** @type {Map<string, OpenReport[]>} */
    const groups = new Map();
    for (const report of reports) {
      const { room, users, user, item, gone } = report;
      const key = JSON.stringify([room, users, user, item?.seq, item?.text, gone]);
      groups.set(key, [report, ...groups.get(key) ?? []]);
    }
    for (const [key, card] of this.#cards) if (!groups.has(key) && this.#cards.delete(key)) card.node.remove();
    for (const [key, group] of groups) {
      const card = this.#cards.get(key) ?? this.#cardOf(group[0]);
      if (!this.#cards.has(key)) this.#list.append(card.node); // A new card must not push another one away from the pointer.
      this.#cards.set(key, card);
      card.reasons.replaceChildren(...group.map(({ reporter, reason }) =>
        element('li', {}, isolated(reporter ? this.#nameOf(reporter) : this.#words.t('Deleted account')), ': ', isolated(reason))));
      const count = (group[0].count ?? 1) - group.length;
      if (count > 0) card.reasons.append(element('li', { class: 'aside' }, this.#words.t('reports: Further reports: {count}', { count })));
    }
    if (groups.size === 0) setText(this.#note, this.#words.t('reports: There are no open reports.'));
    else if (this.#note.textContent === this.#words.t('reports: There are no open reports.')) setText(this.#note, '');
  }

  /** @param {string} user */
  #nameOf(user) { return this.#store.connection.profiles.nameOf(user, this.#words); }

  /**
   * @typedef {{node: HTMLElement, reasons: HTMLElement}} Card
   * @param {OpenReport} report
   * @returns {Card}
   */
  #cardOf(report) {
    const words = this.#words;
    const { t, formats } = words;
    const { profiles, list } = this.#store.connection;
    const { room, item } = report;
    const name = this.#nameOf(report.user);
    const remove = tickBox(report.gone ? t('reports: Uphold the report') : t('reports: Delete the message'));
    const ban = tickBox(t('reports: Ban {name}', { name }));
    remove.input.checked = Boolean(report.gone); // Usually a moderator has deleted it in the room.
    const period = element('select', {}, new Option(t('reports: Keep them'), ''),
      new Option(t('reports: Delete those of the last hour'), '1'), new Option(t('reports: Delete those of the last 24 hours'), '24'),
      new Option(t('reports: Delete those of the last 7 days'), '168'), new Option(t('reports: Delete all'), '0'));
    const reach = element('p', { class: 'aside' },
      t('reports: This applies in all rooms that you moderate. So does a ban, wherever messages are deleted.'));
    const reason = element('input', { maxlength: '1000', autocomplete: 'off' });
    const fault = element('p', { class: 'error', role: 'alert' });
    const apply = button(t('reports: Apply'), async () => {
      const question = t('reports: Delete these messages of {name} for everybody? This cannot be undone.', { name });
      if (period.value && await ask(node, words, question, t('Delete')) !== 'yes') return;
      const since = Number(period.value) ? Date.now() - Number(period.value) * HOUR_MS : undefined;
      const flags = { delete: remove.input.checked, ban: ban.input.checked, remove: period.value !== '' };
      await this.#decide(report, { ...flags, since, reason: reason.value }, node, fault);
    }, { class: 'primary' });
    const dismiss = async () => {
      const question = t('reports: {name} is told nothing of a dismissal. Discard your note?', { name });
      if (reason.value.trim() && await ask(node, words, question, t('reports: Dismiss')) !== 'yes') return;
      await this.#decide(report, {}, node, fault);
    };
    const draw = () => {
      reach.hidden = !period.value;
      remove.input.disabled = Boolean(item && period.value);
      remove.input.checked ||= remove.input.disabled;
      ban.input.disabled = room === '' && !period.value; // A conversation has no bans.
      ban.input.checked &&= !ban.input.disabled;
      apply.disabled = !remove.input.checked && !ban.input.checked && !period.value;
    };
    const reveal = () => {
      this.#dialog.close();
      this.#listener.open(room, item?.seq ?? 0);
    };
    const reasons = element('ul');
    const heading = t('{name} in {room}', { name, room: placeOf(report, profiles, words) });
    const time = element('span', { class: 'aside' }, formats.short.format(item?.at ?? report.at));
    /** @type {HTMLElement} */
    const node = element('section', { part: 'report', class: 'report', 'aria-label': heading },
      element('p', {}, element('b', {}, isolated(heading)), ' ', time, ' ',
        item && !report.gone && list.all.get(room)?.isMember && !list.hides(room, report.user)
          && button(t('Show in the room'), reveal, { class: 'show aside' })),
      item && element('blockquote', { class: 'evidence', tabindex: '0' }, evidenceOf(item)),
      report.gone && element('p', { class: 'aside' }, t('reports: The message has been deleted since.')),
      reasons, item && remove.node, ban.node, labelled(t('reports: Their other messages'), period), reach,
      labelled(t('reports: What {name} is told', { name }), reason), fault,
      element('div', { class: 'choices' },
        button(t('reports: Dismiss'), dismiss, { class: 'plain' }), apply));
    node.addEventListener('change', draw);
    draw();
    return { node, reasons };
  }

  /**
   * @param {OpenReport} report
   * @param {ReportDecision} decision
   * @param {HTMLElement} card
   * @param {HTMLElement} fault
   */
  async #decide({ report }, decision, card, fault) {
    card.inert = true;
    setText(this.#note, '');
    try {
      await this.#store.connection.client.decide(report, decision);
    } catch (error) {
      if (Object(error).code === 'NotFound') setText(this.#note, this.#words.t('reports: Somebody else has decided this report.'));
      else setText(fault, explain(error, this.#words));
    }
    await this.#listener.decided();
    card.inert = false;
  }
}

/** @param {import('../../actor-cluster-client.js').Message} message It is shown as typed, so that no link hides its target. */
const evidenceOf = ({ text, files, data }) => [text, ...files.map(({ name }) => name), JSON.stringify(data)].filter(Boolean).join('\n');
