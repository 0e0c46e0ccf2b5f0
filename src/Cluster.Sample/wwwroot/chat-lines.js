// Makes the lines of a room on the chat page.

import { filesOf, namesOf } from './chat-files.js';
import { locale, t, tNodes } from './language.js';
import { apart, button, element, timeOf } from './page.js';
import { callOf } from './rooms/calls.js';
import { isFor, textOf } from './rooms/message-text.js';
import { avatarOf, nameOf, named } from './shell/names.js';

const EMOJIS = ['👍', '❤️', '😂', '🎉'];
const NOTES = {
  created: values => tNodes('{user} made the room', values),
  joined: values => tNodes('{user} joined', values),
  left: values => tNodes('{user} left', values),
  data: values => tNodes('{user} changed the data of the room', values),
  blocked: (values, off) => (off ? tNodes('{user} ended the block', values) : tNodes('{user} blocked further messages', values)),
  pinned: (values, off) => (off ? tNodes('{user} unpinned a message', values) : tNodes('{user} pinned a message', values)),
  invite: values => tNodes('{user} invited {whom}', values),
  decline: values => tNodes('{user} declined the invitation', values),
  remove: values => tNodes('{user} removed {whom}', values),
  ban: values => tNodes('{user} banned {whom}', values),
  forgive: values => tNodes('{user} lifted the ban on {whom}', values),
  owner: values => tNodes('{user} made {whom} an owner', values),
  moderator: values => tNodes('{user} made {whom} a moderator', values),
  member: values => tNodes('{user} made {whom} a plain member', values),
  guest: values => tNodes('{user} made {whom} a guest', values),
  title: values => tNodes('{user} calls the room “{text}”', values),
  topic: values => tNodes('{user} set the topic “{text}”', values),
  erased: values => tNodes('The data of {user} was erased', values),
  close: values => tNodes('{user} closed the room', values),
  open: values => tNodes('{user} opened the room', values),
};
const TOGETHER_MS = 5 * 60 * 1000;

/**
 * The line of an item. deeds: {react(item, emoji, off), answer(item), edit(item), remove(item), show(seq), thread(item), link(item), addressOf(file)}; find(seq): the item that it answers, if it
 * is here; me, role: who looks at it; replies: how many answer it.
 */
export function lineOf(item, { me, role, find, replies, deeds }) {
  const line = element('li');
  line.dataset.seq = item.seq;
  if (item.kind !== 'message') {
    line.className = 'event';
    line.append(noteOf(item), ' ', timeOf(item.at));
    return line;
  }
  line.append(headOf(item));
  line.classList.toggle('mention', item.user !== me && isFor(item.text, me));
  if (item.reply) line.append(quoteOf(find(item.reply), () => deeds.show(item.reply)));
  line.append(item.deleted ? element('i', t('deleted'), 'note') : callOf(item) ?? textOf(item.text, me));
  if (item.edited && !item.deleted) line.append(element('span', ` ${t('(edited)')}`, 'note'));
  const thread = replies > 0 ? [button(t('{count} reply|{count} replies', { count: replies }), () => deeds.thread(item), 'replies')] : [];
  if (item.deleted) {
    line.append(...thread);
    return line;
  }
  if (item.files.length > 0) line.append(filesOf(item.files, deeds.addressOf));
  line.append(reactionsOf(item, me, deeds), ...thread, deedsOf(item, me, role, deeds));
  return line;
}

/** What parts the messages of one day from the next, and those that were read from the new ones. */
export function partingLine(text, className) {
  const line = element('li', '', className);
  line.append(element('span', text));
  return line;
}

export const dayOf = at => partingLine(new Date(at).toLocaleDateString(locale, { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' }), 'day');

export const isSameDay = (one, other) => new Date(one).toDateString() === new Date(other).toDateString();

/** Whether somebody just goes on: his name need not be said again. */
export const goesOn = (before, item) =>
  before?.kind === 'message' && item.kind === 'message' && before.user === item.user && !item.reply && item.at - before.at < TOGETHER_MS && isSameDay(before.at, item.at);

/** Said, and not known to the cluster yet. It stands where and how the message will. */
export function pendingLine({ text, at, reply, files }, me, answered) {
  const line = element('li', '', 'pending');
  line.append(headOf({ user: me, at }));
  if (reply) line.append(quoteOf(answered));
  line.append(textOf(text, me), namesOf(files), element('span', ` ${t('sending…')}`, 'note'));
  return line;
}

function headOf({ user, at }) {
  const head = element('span', '', 'head');
  head.append(avatarOf(user), named(user, 'who'), ' ', timeOf(at));
  return head;
}

/** show: what to do when it is pressed; without it nothing happens. */
function quoteOf(message, show = null) {
  const quote = show ? button('', show, 'quote') : element('span', '', 'quote');
  quote.append('↪ ');
  if (message?.kind === 'message' && !message.deleted) quote.append(named(message.user), ': ', apart(message.text.length > 80 ? `${message.text.slice(0, 80).toWellFormed()}…` : message.text));
  else quote.append(t('an earlier message'));
  return quote;
}

function reactionsOf(item, me, deeds) {
  const all = element('span', '', 'reactions');
  for (const [emoji, users] of Object.entries(item.reactions)) {
    const isOwn = users.includes(me);
    const made = button(`${emoji} ${users.length}`, () => deeds.react(item, emoji, isOwn));
    made.ariaPressed = String(isOwn);
    made.title = users.map(nameOf).join(', ');
    all.append(made);
  }
  return all;
}

function deedsOf(item, me, role, deeds) {
  const all = element('span', '', 'deeds');
  const add = (label, name, act) => {
    const made = button(label, act);
    made.ariaLabel = t('{action}: message by {name}', { action: name, name: nameOf(item.user) });
    made.title = name;
    all.append(made);
  };
  for (const emoji of EMOJIS) if (!item.reactions[emoji]?.includes(me)) add(emoji, t('React by {emoji}', { emoji }), () => deeds.react(item, emoji, false));
  add(t('Reply'), t('Reply'), () => deeds.answer(item));
  add(t('Link'), t('Copy a link'), () => deeds.link(item));
  if (item.user === me) add(t('Edit'), t('Edit'), () => deeds.edit(item));
  if (item.user === me || ['moderator', 'owner'].includes(role)) add(t('Delete'), t('Delete'), () => deeds.remove(item));
  return all;
}

function noteOf({ kind, user, act, whom, text, joined, left, members, off }) {
  const note = element('span', '', 'note');
  const values = { user: named(user), whom: named(whom ?? user), text: apart(text ?? '') };
  const words = NOTES[act === 'remove' && whom === user ? 'decline' : kind === 'did' ? act : kind];
  if (kind === 'digest') note.textContent = t('{joined} joined, {left} left; {members} members', { joined, left, members });
  else note.append(...words?.(values, off) ?? tNodes('{user} changed something', values));
  return note;
}
