// A user's choice of notices for one room, and the fields that change it.

import { chosenLevelOf } from '../../store/membership.js';
import { element, setText } from '../dom.js';

/** @import { NotifyLevel, OwnRoom } from '../../actor-cluster-client.js' */
/** @typedef {Pick<OwnRoom, 'room' | 'notify' | 'mutedUntil'>} Choice */

const HOUR_MS = 60 * 60 * 1000;
const DATE_MAX = 8.64e15;
const MUTE_HOURS = [1, 8, 24];

export class NotifyChoice {
  #words;
  #level;
  #mute;
  #muted = new Option('', 'muted');
  #drawn = '';
  #room = '';

  /**
   * @param {import('../../text/words.js').Words} words
   * @param {(room: string, change: {level?: NotifyLevel, until?: number}) => unknown} save
   */
  constructor(words, save) {
    const { t } = words;
    this.#words = words;
    this.#level = element('select', { 'aria-label': t('Notifications') },
      new Option(t('Notify me of all messages'), 'all'), new Option(t('Notify me of mentions'), 'mentions'),
      new Option(t('Never notify me'), 'none'));
    this.#mute = element('select', { 'aria-label': t('Mute') }, new Option(t('Not muted'), '0'), this.#muted,
      ...MUTE_HOURS.map(count => new Option(t('Mute for {count} hour|Mute for {count} hours', { count }), `${count}`)));
    this.#muted.disabled = true;
    this.node = element('div', { part: 'notify', class: 'notify' }, this.#level, this.#mute);
    this.node.addEventListener('change', ({ target }) => {
      const hours = Number(this.#mute.value);
      const level = /** @type {NotifyLevel} */ (this.#level.value);
      this.#drawn = '';
      save(this.#room, target === this.#level ? { level } : { until: hours && Date.now() + hours * HOUR_MS });
    });
  }

  /** @param {Choice | undefined} choice */
  draw(choice) {
    const { t, formats } = this.#words;
    this.node.hidden = !choice;
    if (!choice) return;
    const { room, mutedUntil = 0 } = choice;
    const isMuted = mutedUntil > Date.now();
    const state = [room, choice.notify, isMuted && mutedUntil].join('\n');
    if (state === this.#drawn) return;
    this.#drawn = state;
    this.#room = room;
    setText(this.#muted, isMuted ? t('Muted until {time}', { time: formats.short.format(Math.min(mutedUntil, DATE_MAX)) }) : '');
    this.#muted.hidden = !isMuted;
    this.#level.value = chosenLevelOf(choice);
    this.#mute.value = isMuted ? 'muted' : '0';
  }
}
