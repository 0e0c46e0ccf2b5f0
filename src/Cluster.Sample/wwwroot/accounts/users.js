// The admins' list of accounts.

import { explain, t } from '../language.js';
import { $, attempt, button, notice, sure } from '../page.js';
import { element, isolated } from '../room/dom.js';
import { byId, field, onUse } from '../shell/controls.js';
import { whoIsHere } from '../shell/header.js';
import { addressOf, ask, send } from '../shell/server.js';

/** @typedef {{name: string, displayName: string, admin: boolean, locked: boolean, hasPassword: boolean}} Account */

/** 32 characters, none of which looks like another. */
const LETTERS = 'abcdefghijkmnpqrstuvwxyz23456789';
const PAUSE_MS = 200;
const LOOK_EVERY_MS = 500;

let me = '';
let next = '';
let turn = 0;
let timer = 0;

const newPassword = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => LETTERS[byte % LETTERS.length])
  .join('').replace(/.{4}(?=.)/g, '$&-');

/**
 * @param {string} name
 * @param {string} password
 */
function handOver(name, password) {
  $('handover-text').textContent = t('Give this password to {name}, who should change it. It is shown only now.', { name });
  field('given').value = password;
  byId('handover', HTMLDialogElement).showModal();
  field('given').select();
}

/** @param {Account} account */
function actionsOf({ name, admin, locked, hasPassword }) {
  const all = [
    hasPassword && { route: 'reset', label: t('Reset the password'), question: t('Give {name} a new password?', { name }) },
    locked
      ? { route: 'unlock', label: t('Unlock'), question: t('Let {name} sign in again?', { name }) }
      : { route: 'lock', label: t('Lock'), question: t('Lock {name} out? Their sessions end at once.', { name }) },
    hasPassword && (admin
      ? { route: 'demote', label: t('Revoke admin'), question: t('Take the admin role from {name}?', { name }) }
      : { route: 'promote', label: t('Make admin'), question: t('Make {name} an admin?', { name }) }),
    {
      route: 'delete',
      label: t('Delete'),
      question: t('Delete the account {name}? Its messages stay unless you erase its data, and its name stays taken.', { name }),
    },
  ];
  return name === me ? [] : all.filter(action => action !== false);
}

/** @param {string} name */
async function download(name) {
  await send(addressOf('cluster/api/export', { of: name, check: 'true' }));
  element('a', { href: addressOf('cluster/api/export', { of: name }), download: '' }).click();
  notice(t('The export has begun. A missing file is empty in it, and ends in .lost or .unreadable.'), 'done');
}

/**
 * Erases a user's data and waits until that has finished, because the name must not be freed earlier.
 * @param {string} name
 */
async function erase(name) {
  if (!await sure(t('Erase the messages, files and rights of {name} for good? Lock the account first.', { name }), t('Erase data'))) return;
  await send(addressOf('cluster/api/erase'), { user: name });
  let erasure;
  do {
    notice(t('The data of {name} is being erased.', { name }), 'done');
    await new Promise(resolve => { setTimeout(resolve, LOOK_EVERY_MS); });
    [erasure] = (await send(addressOf('cluster/api/erasures', { of: name }))).erasures;
  } while (erasure?.state === 'Running');
  if (erasure?.state !== 'Done') return;
  notice(`${t('The data of {name} is erased.', { name })} ${erasure.remains}`.trimEnd(), erasure.remains ? 'fault' : 'done');
}

/**
 * @param {string} name
 * @param {(name: string) => Promise<void>} act
 */
async function withData(name, act) {
  try {
    await act(name);
  } catch (error) {
    if (Object(error).code !== 'UnknownUser') throw error;
    notice(t('Nothing is stored of {name} but the account.', { name }));
  }
}

/** @param {Account} account */
function entryOf(account) {
  const { name, displayName, admin, locked } = account;
  const marks = [displayName, admin && t('Admin'), locked && t('locked')].filter(Boolean).join(' · ');
  const entry = element('li', {}, element('div', {}, isolated(name, { class: 'who' }), element('div', { class: 'note' }, isolated(marks))));
  entry.append(button(t('Export data'), () => withData(name, download)));
  if (name !== me) entry.append(button(t('Erase data'), () => withData(name, erase), 'danger'));
  entry.append(...actionsOf(account).map(({ route, label, question }) => button(label, async () => {
    if (!await sure(question, label)) return;
    const password = route === 'reset' ? newPassword() : undefined;
    const changed = await ask(`users/${route}`, { name, password });
    entry.replaceWith(...(route === 'delete' ? [] : [entryOf(changed)]));
    if (password) handOver(name, password);
  }, route === 'delete' ? 'danger' : '')));
  return entry;
}

async function read(after = '') {
  const asked = ++turn;
  const page = await ask('users', undefined, { find: field('find').value, after });
  if (asked !== turn) return;
  if (after === '') $('users').replaceChildren();
  $('users').append(...page.users.map(entryOf));
  next = page.next ?? '';
  $('more').hidden = next === '';
  $('nobody').hidden = $('users').childElementCount > 0;
}

onUse('finding', () => read());
onUse('more', () => read(next));
field('find').addEventListener('input', () => {
  clearTimeout(timer);
  timer = setTimeout(() => read().catch(error => notice(explain(error))), PAUSE_MS);
});
onUse('making', async () => {
  const password = newPassword();
  const { user } = await ask('users', { name: field('name').value.trim(), password });
  field('name').value = '';
  handOver(user, password);
  await read();
});

attempt(async () => {
  const here = await whoIsHere();
  if (!here) return;
  me = new URLSearchParams(location.search).has('user') ? '' : here.user ?? '';
  await read();
  $('all').hidden = false;
});
