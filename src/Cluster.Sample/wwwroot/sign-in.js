// The sign-in page. The server decides who may do what, and where to go on; this page asks it and shows its words.

import { confirmSignOut, forgetDrafts } from './chat-writer.js';
import { disablePush } from './push.js';
import { explain, t } from './language.js';
import { showNavigation } from './shell/header.js';
import { ask as askServer } from './shell/server.js';

const $ = id => document.getElementById(id);
const wanted = new URLSearchParams(location.search);
const back = `?return=${encodeURIComponent(wanted.get('return') ?? '')}`;
const PROBLEMS = {
  accounts: t('The accounts cannot be reached now. Try again in a moment.'),
  provider: t('The other service did not sign you in. Try again; if it stays so, tell whoever runs this server.'),
  locked: t('This account is locked. Ask an admin.'),
  https: t('Sign-in needs HTTPS here. Open this page by https://. Behind a proxy, whoever runs this server sets SignIn:Proxy:From.'),
};

/** What the form does: the route, and its words. */
const MODES = {
  'sign-in': { title: t('Sign in'), send: t('Sign in'), other: 'register', switch: t('I have no account yet') },
  register: { title: t('Make an account'), send: t('Make the account'), other: 'sign-in', switch: t('I have an account') },
  users: { title: t('Make an account for somebody'), send: t('Make the account') },
};
let mode = 'sign-in';
let ways = [];

$('account').addEventListener('submit', async event => {
  event.preventDefault();
  const order = { name: $('name').value.trim(), password: $('password').value };
  if (mode === 'users') order.admin = $('admin').checked;
  else if ($('code').value.trim()) order.code = $('code').value.trim();
  const answer = await ask(mode, order);
  if (!answer) return;
  if (mode !== 'users') {
    location.replace(answer.return);
    return;
  }
  $('account').reset();
  $('name').focus();
  notice(t('{name} can sign in now.', { name: answer.user }), 'done');
});

$('switch').addEventListener('click', () => {
  show(MODES[mode].other);
  notice('');
  $('name').focus();
});

$('sign-out').addEventListener('click', async () => {
  const { user } = $('user').dataset;
  if (!await confirmSignOut(user)) return;
  forgetDrafts(user);
  await disablePush();
  if (await ask('sign-out', {})) location.reload();
});

/** The server's answer; null where it refuses, which is then on the page. */
async function ask(what, order) {
  notice('');
  $('send').disabled = true;
  try {
    return await askServer(what, order, { return: wanted.get('return') ?? '' });
  } catch (error) {
    notice(explain(error));
  } finally {
    $('send').disabled = false;
  }
  return null;
}

function show(next) {
  mode = next;
  const words = MODES[mode];
  $('title').textContent = words.title;
  $('send').textContent = words.send;
  $('switch').textContent = words.switch ?? '';
  // With the one-time code, the first admin may make an account where others may not.
  $('switch').hidden = !words.switch || !(ways.includes('register') || ways.includes('code'));
  $('password').autocomplete = mode === 'sign-in' ? 'current-password' : 'new-password';
  $('password').minLength = mode === 'sign-in' ? 0 : 8;
  $('password-rule').hidden = mode === 'sign-in';
  $('admin-choice').hidden = mode !== 'users';
  $('code-part').hidden = mode === 'users' || !ways.includes('code');
  $('account').hidden = false;
}

function notice(text, kind = 'fault') {
  $('notice').dataset.kind = kind;
  $('notice').textContent = text;
}

async function start() {
  const me = await ask('me');
  if (!me) return;
  ways = me.ways;
  if (me.user !== null) {
    $('user').dataset.user = me.user;
    $('user').textContent = t('You are signed in as {name}.', { name: me.user });
    showNavigation(me);
    $('go-on').href = me.return;
    $('signed-in').hidden = false;
    if (me.roles.includes('admin') && ways.includes('password')) show('users');
    return;
  }
  if (!window.isSecureContext) {
    notice(t('Sign-in needs HTTPS: over plain HTTP others could read the password, and browsers do not keep the cookie. Open https://{host} instead, or http://localhost on the server itself.', { host: location.host }));
    return;
  }
  if (ways.includes('oidc')) {
    $('provider').textContent = t('Sign in with {provider}', { provider: me.provider });
    $('provider').href = `account/oidc${back}`;
    $('provider-part').hidden = false;
  }
  if (ways.includes('password')) {
    show('sign-in');
    $('name').focus();
  } else if (!ways.includes('oidc')) {
    notice(ways.includes('proxy') ? t('This server is used through its proxy, which signs you in. Open its address.') : t('Nobody can sign in here: whoever runs this server has switched all ways off.'));
  }
  if (wanted.has('problem')) notice(PROBLEMS[wanted.get('problem')] ?? PROBLEMS.provider);
}

start();
