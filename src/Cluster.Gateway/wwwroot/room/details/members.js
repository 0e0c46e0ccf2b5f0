// The members and the invited users of a room, with their availability and what a moderator can do with them.

import { directRoom } from '../../actor-cluster-client.js';
import { offersOf } from '../../store/client-keys.js';
import { ROLES } from '../../store/roles.js';
import { ask } from '../dialog.js';
import { button, element, isolated, setText } from '../dom.js';
import { Emblem, icon } from '../icons.js';
import { presenceOf } from '../presence.js';
import { showReportForm } from '../reports/form.js';

/** @import { Conversation } from '../../store/conversation.js' */
/** @import { ViewContext } from '../lines.js' */
/** @typedef {{user: string, role: string}} Member An invited user has no role. */

const MEMBERS_MAX = 500;

export class Members {
  node = element('ul', { id: 'members', part: 'members', class: 'members' });
  /** @type {Member[]} */
  #members = [];
  /** @type {Map<string, MemberLine>} */
  #lines = new Map();
  /** @type {Conversation | null} */
  #conversation = null;
  #turn = 0;
  #talk;

  /** @param {(room: string) => void} talk */
  constructor(talk) { this.#talk = talk; }

  /** @param {Conversation | null} conversation */
  show(conversation) {
    this.#conversation?.connection.store.watch(this, []);
    this.#conversation = conversation;
    this.#members = [];
    this.#lines.clear();
    this.node.replaceChildren();
    this.reload();
  }

  /** @param {string} user */
  has(user) { return this.#members.some(member => member.role && member.user === user); }

  /** @param {string} user Returns whether others would stay, with nobody who could become their owner. */
  lacksHeirOf(user) {
    const others = this.#members.filter(member => member.role && member.user !== user);
    return others.length > 0 && !others.some(({ role }) => role === 'owner' || role === 'moderator');
  }

  async reload() {
    const conversation = this.#conversation;
    const turn = ++this.#turn;
    if (!conversation || conversation.kind === 'direct') return;
    const { client, room, connection } = conversation;
    const read = async (/** @type {boolean} */ invited) =>
      (await client.members(room, { invited, limit: MEMBERS_MAX })).members.map(({ user, role }) => ({ user, role: invited ? '' : role }));
    try {
      const members = (await Promise.all([read(false), read(true)])).flat();
      if (turn !== this.#turn) return;
      this.#members = [...new Map(members.reverse().map(member => [member.user, member])).values()];
      connection.store.watch(this, this.#members.map(({ user }) => user));
      conversation.changed();
    } catch (error) {
      connection.warn('The members could not be read.', error);
    }
  }

  /**
   * @param {ViewContext} context
   * @param {string} ownRole
   */
  draw(context, ownRole) {
    const { nameOf, words } = context;
    const former = this.#lines;
    this.node.ariaLabel = words.t('People in this room');
    const named = this.#members.map(member => ({ ...member, name: nameOf(member.user) }))
      .sort((one, other) => +!one.role - +!other.role || one.name.localeCompare(other.name, words.locale));
    this.#lines = new Map(named.map(({ user }) => [user, former.get(user) ?? new MemberLine(user, context, this.#talk)]));
    for (const [user, line] of former) if (!this.#lines.has(user)) line.node.remove();
    for (const [index, member] of named.entries()) {
      const line = /** @type {MemberLine} */ (this.#lines.get(member.user));
      line.fill(member, ownRole, context);
      if (this.node.children[index] !== line.node) this.node.insertBefore(line.node, this.node.children[index] ?? null);
    }
  }
}

class MemberLine {
  #emblem = new Emblem();
  #name = isolated('');
  #note = element('span', { class: 'aside' });
  #acts = '';

  /**
   * @param {string} user
   * @param {ViewContext} context
   * @param {(room: string) => void} talk
   */
  constructor(user, { conversation: { me } }, talk) {
    this.person = user === me ? element('span', { class: 'person' }, this.#name) : button(this.#name, () => talk(directRoom(user)));
    this.node = element('li', {}, this.#emblem.node, element('div', {}, this.person, this.#note));
  }

  /**
   * @param {Member & {name: string}} member
   * @param {string} ownRole
   * @param {ViewContext} context
   */
  fill({ user, role, name }, ownRole, context) {
    const { conversation: { connection: { store, list }, client, profiles, me }, words } = context;
    const { t } = words;
    const presence = presenceOf(store, user, words);
    /** @type {Record<string, string>} */
    const roles = { '': t('invited'), guest: t('guest'), moderator: t('moderator'), owner: t('owner') };
    setText(this.#name, name);
    const isBlocked = list.isBlocked(user);
    const { bot, noAccount } = profiles.cached(user);
    const notes = [bot && t('Bot'), noAccount && t('No account'), roles[role], isBlocked && t('blocked'), presence.words];
    setText(this.#note, notes.filter(Boolean).join(', '));
    this.person.title = user === me ? t('You') : t('Talk to {name}', { name });
    this.#emblem.draw(directRoom(user), name, profiles, presence.show);
    const { takesReports, blocksHide } = offersOf(client);
    const own = [...role && takesReports ? ['report'] : [], ...blocksHide ? [isBlocked ? 'unblock' : 'block'] : []];
    const acts = user === me ? [] : [...own, ...actsOn(role, ownRole)];
    if (this.#acts === `${acts} ${name}`) return; // The user may be about to press one.
    this.#acts = `${acts} ${name}`;
    this.node.querySelector('details')?.remove();
    if (acts.length > 0) this.node.append(menuOf(user, name, acts, context));
  }
}

/**
 * Moderators remove and ban those who are not above them, and owners also give roles.
 * @param {string} role
 * @param {string} ownRole
 */
function actsOn(role, ownRole) {
  const own = ROLES.indexOf(ownRole);
  if (own < ROLES.indexOf('moderator') || ROLES.indexOf(role) > own) return [];
  return [...ownRole === 'owner' && role ? ['moderator', 'owner', 'member', 'guest'].filter(other => other !== role) : [], 'remove', 'ban'];
}

/**
 * @param {string} whom
 * @param {string} name
 * @param {string[]} acts
 * @param {ViewContext} context
 */
function menuOf(whom, name, acts, context) {
  const { conversation, act, words } = context;
  const { t } = words;
  /** @type {Record<string, string[]>} */
  const texts = {
    moderator: [t('Make moderator')], owner: [t('Make owner')], member: [t('Make plain member')], guest: [t('Make guest')],
    remove: [t('Remove'), t('Remove {name}?', { name })], ban: [t('Ban'), t('Ban {name}?', { name })],
    report: [t('Report')], block: [t('Block'), t('Block {name}?', { name })], unblock: [t('Unblock')],
  };
  const opener = element('summary', { class: 'tool', 'aria-label': t('What to do with {name}', { name }) }, icon('ellipsis'));
  return element('details', {}, opener, ...acts.map(action => button(texts[action][0], async node => {
    const [label, question] = texts[action];
    if (question && await ask(node, words, question, label) !== 'yes') return;
    if (action === 'report') showReportForm(node, context, whom);
    else if (action.endsWith('block')) act(() => conversation.connection.store.actsIn(directRoom(whom)).block(action === 'block'));
    else act(() => conversation.acts.do(action, { whom }));
  })));
}
