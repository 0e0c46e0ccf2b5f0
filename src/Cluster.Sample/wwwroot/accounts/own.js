// The page of the user's own account: display name, password and sessions.

import { confirmSignOut, forgetDrafts } from '../chat-writer.js';
import { disablePush } from '../push.js';
import { locale, t } from '../language.js';
import { $, attempt, button, notice } from '../page.js';
import { element } from '../room/dom.js';
import { byId, field, onUse } from '../shell/controls.js';
import { whoIsHere } from '../shell/header.js';
import { ask } from '../shell/server.js';

/** @typedef {{id: string, began: number, agent: string, address: string, current: boolean}} Session */
/** @typedef {{account: {name: string, displayName: string, hasPassword: boolean}, sessions: Session[]}} Own */

/** The order matters, because each browser's user agent also names the browsers that it descends from. */
const BROWSERS = Object.entries({ Edg: 'Edge', OPR: 'Opera', Firefox: 'Firefox', Chrome: 'Chrome', Safari: 'Safari' });
const SYSTEMS = Object.entries({ iPhone: 'iPhone', iPad: 'iPad', Android: 'Android', Windows: 'Windows', Mac: 'macOS', Linux: 'Linux' });

/** @param {string} agent */
function deviceOf(agent) {
  const names = [BROWSERS, SYSTEMS].map(known => known.find(([mark]) => agent.includes(mark))?.[1]).filter(Boolean);
  return names.join(', ') || agent || t('Unknown device');
}

/** @param {Session} session */
function entryOf({ id, began, agent, address, current }) {
  const since = new Date(began).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' });
  const facts = element('div', {}, deviceOf(agent), element('div', { class: 'note' }, [since, address].filter(Boolean).join(' · ')));
  const end = button(t('End'), async () => show(await ask('end-session', { session: id })));
  return element('li', {}, facts, current ? element('span', { class: 'note' }, t('This session')) : end);
}

/** @param {Own} own */
function show({ account, sessions }) {
  field('username').value = account.name;
  field('display-name').value = account.displayName;
  $('naming').hidden = $('devices').hidden = false;
  $('changing').hidden = !account.hasPassword;
  $('end-others').hidden = sessions.length < 2;
  $('sessions').replaceChildren(...sessions.map(entryOf));
}

onUse('naming', async () => {
  show(await ask('display-name', { displayName: field('display-name').value }));
  notice(t('Your display name is saved.'), 'done');
});
onUse('changing', async () => {
  if (field('new-password').value !== field('repeated').value) throw new Error(t('The two new passwords differ.'));
  const own = await ask('password', { password: field('password').value, newPassword: field('new-password').value });
  byId('changing', HTMLFormElement).reset();
  show(own);
  notice(t('Your password is changed, and your other sessions have ended.'), 'done');
});
onUse('end-others', async () => show(await ask('end-session', {})));
onUse('sign-out', async () => {
  const user = $('user').textContent ?? '';
  if (!await confirmSignOut(user)) return;
  await ask('sign-out', {});
  forgetDrafts(user);
  await disablePush();
  location.assign('sign-in.html');
});

attempt(async () => {
  const here = await whoIsHere();
  if (!here) return;
  $('user').textContent = here.user;
  $('own').hidden = false;
  try {
    show(await ask('own'));
  } catch (error) {
    if (Object(error).code !== 'UnknownUser') throw error;
    $('foreign').hidden = false;
    $('sign-out').hidden = true;
  }
});
