// The line above a text box: who is typing, and the buttons that stop streamed messages. They stay in place here while a message grows.

import { mayStop } from './actions.js';
import { button, element, isolated } from './dom.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { ViewContext } from './lines.js' */

const STOPS_MAX = 3;

export class Activity {
  #text = element('span', { part: 'typing', class: 'typing' });
  #stops = element('span');
  #drawn = '';
  node = element('div', { class: 'activity' }, this.#text, this.#stops);

  clear() {
    for (const part of [this.#text, this.#stops]) part.replaceChildren();
    this.#drawn = '';
  }

  /**
   * @param {ViewContext} context
   * @param {Item[]} items The messages of its list.
   * @param {'loading' | 'typing' | 'nothing'} says
   */
  draw(context, items, says) {
    const { conversation, nameOf, act, words: { t } } = context;
    this.#text.replaceChildren(...says === 'loading' ? [t('Loading…')] : says === 'typing' ? typingOf(context) : []);
    const open = items.filter(item => item.stream === 'open' && mayStop(item, context)).slice(-STOPS_MAX);
    const drawn = open.map(({ seq, user }) => `${seq} ${nameOf(user)}`).join('\n');
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    this.#stops.replaceChildren(...open.map(({ seq, user }) =>
      button(t('Stop {name}', { name: nameOf(user) }), () => act(() => conversation.acts.stop(seq)), { part: 'stop', class: 'stop' })));
  }
}

/** @param {ViewContext} context */
function typingOf({ conversation: { typing: { users } }, nameOf, words: { t, tNodes } }) {
  if (users.length === 0) return [];
  if (users.length > 2) return [t('Several people are typing…')];
  const [name, other] = users.map(user => isolated(nameOf(user)));
  return other ? tNodes('{name} and {other} are typing…', { name, other }) : tNodes('{name} is typing…', { name });
}
