// The panel with a room's details: who is in it, invitations, its title and topic, the user's notices, and the ways out of it.

import { addressOf } from '../../actor-cluster-client.js';
import { offersOf } from '../../store/client-keys.js';
import { labelOf } from '../../store/membership.js';
import { ask, copyLink } from '../dialog.js';
import { button, element, isComposing, setText } from '../dom.js';
import { iconButton } from '../icons.js';
import { NotifyChoice } from '../inbox/notify-choice.js';
import { completePerson } from '../suggestions.js';
import { showUndoList } from '../undo-list.js';
import { Members } from './members.js';

/** @import { Item } from '../../actor-cluster-client.js' */
/** @import { ViewContext } from '../lines.js' */
/**
 * @typedef {object} DetailsListener
 * @property {() => void} close
 * @property {(room: string) => void} talk The user has chosen a member.
 * @property {(room: string) => void} left The user leaves, hides or deletes the room.
 */

const BANS_PAGE = 500;
const OF_MEMBERS = ['joined', 'left', 'digest', 'did', 'erased'];

export class Details {
  #context;
  #listener;
  #members;
  #choice;
  #title;
  #whom;
  #hint = element('span', { class: 'aside hint', role: 'status' });
  #fields = {
    title: element('input', { id: 'new-title', maxlength: '100', autocomplete: 'off' }),
    topic: element('input', { id: 'new-topic', maxlength: '1000', autocomplete: 'off' }),
  };
  #parts;

  /**
   * It shows one conversation, until it is closed.
   * @param {ViewContext} context
   * @param {DetailsListener} listener
   */
  constructor(context, listener) {
    const { conversation, words, act, link } = this.#context = context;
    const { t } = words;
    const { room, acts } = conversation;
    const whom = element('input', { id: 'whom', required: '', maxlength: '200', autocomplete: 'off', placeholder: t('Name') });
    const labelled = (/** @type {string} */ text, /** @type {HTMLElement} */ field) => [element('label', { for: field.id }, text), field];
    const bans = button(t('Banned people'), node => conversation.attempt(this.#showBans(node)), { id: 'bans', class: 'plain' });
    this.#listener = listener;
    this.#members = new Members(listener.talk);
    this.#choice = new NotifyChoice(words, (_, change) => act(() => acts.notify(change)));
    this.#title = element('span', { id: 'details-title', tabindex: '-1' }, t('About this room'));
    const parts = this.#parts = {
      bans,
      invite: element('form', { id: 'invite' }, ...labelled(t('Invite somebody'), whom),
        element('button', { value: 'invite', class: 'primary' }, t('Invite')), bans, this.#hint),
      naming: element('form', { id: 'naming' }, ...labelled(t('Title'), this.#fields.title), ...labelled(t('Topic'), this.#fields.topic),
        element('button', { class: 'plain' }, t('Change'))),
      block: button('', () => act(() => acts.block(!this.#isBlocked)), { id: 'block', class: 'plain danger' }),
      reopen: button(t('Open the room again'), () => act(() => acts.do('open')), { id: 'reopen', class: 'plain' }),
      leave: button('', node => this.#leave(node), { id: 'leave', class: 'plain danger' }),
      remove: button(t('Delete the room'), node => this.#delete(node), { id: 'delete', class: 'plain danger' }),
    };
    this.node = element('section', { id: 'about', part: 'panel details', class: 'pane panel', 'aria-labelledby': this.#title.id },
      element('div', { class: 'title' }, this.#title, iconButton('x', t('Close'), listener.close)),
      element('div', { class: 'details' }, parts.invite, this.#members.node, this.#choice.node, parts.naming,
        element('div', { class: 'ways-out' },
          link && button(t('Copy a link'), node => copyLink(node, words, link(room)), { class: 'plain' }),
          parts.reopen, parts.block, parts.leave, parts.remove)));
    this.#whom = completePerson(whom, () => conversation.client, words);
    this.node.addEventListener('keydown', event => {
      if (event.key === 'Escape' && !event.defaultPrevented && !isComposing(event)) listener.close();
    });
    this.node.addEventListener('submit', event => {
      event.preventDefault();
      if (event.target === parts.naming) this.#rename();
      else if (this.#invite(conversation.profiles.userNamed(this.#whom()))) whom.value = '';
    });
    this.#members.show(conversation);
  }

  /** In a room of one, its button has offered to invite somebody. */
  focus() {
    const { invite } = this.#parts;
    (this.#context.conversation.membership.members === 1 && !invite.hidden ? invite.querySelector('input') : this.#title)?.focus();
  }

  closed() {
    this.#members.show(null);
    this.node.remove();
  }

  /** @param {Item[]} items They are new. */
  take(items) { if (items.some(({ kind }) => OF_MEMBERS.includes(kind))) this.#members.reload(); }

  /** @param {ViewContext} context */
  draw(context) {
    const { conversation: { client, kind, room, me, mayModerate, membership }, words: { t } } = context;
    const { invite, bans, naming, block, leave, remove } = this.#parts;
    const entry = this.#entry;
    const role = membership.isAdmin ? 'owner' : entry.role || 'member';
    const isDirect = kind === 'direct';
    this.#members.draw(context, role);
    this.#choice.draw(entry.isListed ? entry : undefined);
    for (const name of /** @type {const} */ (['title', 'topic'])) {
      const field = this.#fields[name];
      const stored = entry[name].replace(/[\r\n]/g, '').trim(); // As an input holds it.
      if (stored !== field.defaultValue && field.value.trim() === field.defaultValue) field.value = stored;
      field.defaultValue = stored;
    }
    this.#members.node.hidden = isDirect;
    invite.hidden = isDirect || role === 'guest';
    this.#parts.reopen.hidden = role !== 'owner' || !context.conversation.isClosed;
    bans.hidden = naming.hidden = !mayModerate;
    block.hidden = !isDirect || addressOf(room).name === me;
    remove.hidden = isDirect || role !== 'owner' || !offersOf(client).deletesRooms;
    setText(block, this.#isBlocked ? t('Unblock') : t('Block'));
    setText(leave, isDirect ? t('Hide the conversation') : t('Leave the room'));
  }

  get #entry() { return this.#context.conversation.connection.list.entryOf(this.#context.conversation.room); }

  get #label() { return labelOf(this.#entry, this.#context.conversation.profiles, this.#context.words); }

  get #isBlocked() {
    const { kind, room, connection } = this.#context.conversation;
    return kind === 'direct' && connection.list.isBlocked(addressOf(room).name);
  }

  /** @param {string} whom Returns whether the invitation was queued. */
  #invite(whom) {
    const { conversation, act, nameOf, words: { t } } = this.#context;
    const isMember = this.#members.has(whom);
    setText(this.#hint, isMember ? t('{name} is already in this room.', { name: nameOf(whom) }) : '');
    return !isMember && act(() => conversation.acts.do('invite', { whom })) !== null;
  }

  /** Sending a field that the user has not changed could undo another user's change. */
  #rename() {
    const { conversation, act } = this.#context;
    for (const [name, { value, defaultValue }] of Object.entries(this.#fields)) {
      if (value.trim() !== defaultValue) act(() => conversation.acts.do(name, { text: value.trim() }));
    }
  }

  /** @param {HTMLElement} opener */
  async #showBans(opener) {
    const { conversation: { client, room, acts, profiles }, words, act } = this.#context;
    const { t } = words;
    /** @type {string[]} */
    const users = [];
    for (let count = BANS_PAGE; count === BANS_PAGE;) {
      const { members } = await client.members(room, { banned: true, behind: users.at(-1), limit: BANS_PAGE });
      users.push(...members.map(({ user }) => user));
      count = members.length;
    }
    const undo = (/** @type {string} */ whom) => act(() => acts.do('forgive', { whom }));
    await showUndoList(opener, profiles, words, { title: t('Banned people'), label: t('Lift a ban'), users, undo });
  }

  /** @param {HTMLElement} opener */
  async #leave(opener) {
    const { conversation: { kind, room, acts, me, isClosed }, act, words } = this.#context;
    const { t } = words;
    const isLastOwner = this.#entry.role === 'owner' && this.#members.lacksHeirOf(me);
    const values = { room: this.#label };
    const question = isLastOwner ? t('Leave {room}? It will have no owner, unless you appoint one first.', values)
      : isClosed ? t('Leave {room}? It is closed, so you cannot come back.', values)
        : t('Leave {room}? You can come back only when somebody invites you.', values);
    if ((kind === 'private' || isLastOwner || isClosed) && await ask(opener, words, question, t('Leave')) !== 'yes') return;
    if (act(() => acts.leave())) this.#listener.left(room);
  }

  /** @param {HTMLElement} opener */
  async #delete(opener) {
    const { conversation, words } = this.#context;
    const { t } = words;
    const question = t('Delete {room} with all its messages and files, for everybody? This cannot be undone.', { room: this.#label });
    if (await ask(opener, words, question, t('Delete')) !== 'yes') return;
    if (await conversation.attempt(conversation.client.deleteRoom(conversation.room))) this.#listener.left(conversation.room);
  }
}
