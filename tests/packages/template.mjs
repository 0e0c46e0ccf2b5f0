// Uses the template's pages. With a process id, it also fails over from that replica. PAGE_PHOTOS names a folder for screenshots.
// With ADMIN_CODE, from the log, the first admin opens the registration first.
//   node template.mjs <URL> [<a replica's process id> <signal>]

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import axe from 'axe-core';
import { browser, client, connected, newPage, say, sees } from './browser.mjs';

const [, , url, replica, signal] = process.argv;
const PASSWORD = 'only for this test';
const press = (page, name) => page.getByRole('button', { name }).click();
const listed = (page, hasText) => page.locator('[part~=room]', { hasText });
const shows = (page, room) => sees(page, room, 'title');
const emailOf = name => `${name.split(' ')[0]}@example.org`;

async function submit(page, button, fields) {
  for (const [label, value] of Object.entries(fields)) await page.getByLabel(label).fill(value);
  await press(page, button);
  return page;
}

async function register(name) {
  const page = await newPage(url);
  await page.getByRole('link', { name: 'Register as a new user' }).click();
  return connected(await submit(page, 'Register', { 'Name': name, 'Email': emailOf(name), 'New password': PASSWORD, 'Repeat': PASSWORD }));
}

async function openRegistration(code) {
  const page = await newPage(`${url}/Account/Register?code=${code}`);
  await submit(page, 'Register', { 'Name': 'Olga', 'Email': emailOf('Olga'), 'New password': PASSWORD, 'Repeat': PASSWORD });
  await page.getByLabel('Anybody can register').check();
  await press(page, 'Save');
  await page.getByRole('status').waitFor();
  assert.ok((await page.getByLabel('Whoever has this link').inputValue()).startsWith(`${url}/Account/Register?code=`));
  await inspect(page, 'invite');
  await page.close();
}

const logIn = async name => connected(await submit(await newPage(url), 'Log in', { Email: emailOf(name), Password: PASSWORD }));

async function inspect(page, name) {
  await page.evaluate(axe.source);
  for (const [colorScheme, width] of [['dark', 375], ['light', 1100]]) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 700 });
    await page.evaluate(async () => { for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame); }); // Resize observers run.
    const { violations } = await page.evaluate('axe.run()');
    if (process.env.PAGE_PHOTOS) await page.screenshot({ path: `${process.env.PAGE_PHOTOS}/${name}-${width}.png` });
    assert.deepEqual(violations.filter(({ impact }) => /serious|critical/.test(impact)).map(({ id, nodes }) => id + nodes[0].html), []);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is wider than the screen`);
  }
}

async function endsChat(name, tab, act) {
  await act();
  const began = Date.now();
  await tab.waitForURL(({ href }) => href.startsWith(`${url}/Account/Login`), { waitUntil: 'commit' });
  console.log(`${name}: the other tab left the chat after ${Date.now() - began} ms`);
}

async function chat(ann, bob) {
  await ann.locator('input[type=file]').setInputFiles({ name: 'offer.txt', mimeType: 'text/plain', buffer: Buffer.from('249 €') });
  await say(ann, 'Here is the **offer**.');
  await sees(bob, 'Ann <i>Lee', 'author');
  const [download] = await Promise.all([bob.waitForEvent('download'), bob.locator('[part~=file]').click()]);
  assert.equal(await readFile(await download.path(), 'utf8'), '249 €');
  await bob.locator('[part~=input]').pressSequentially('@An');
  assert.equal((await bob.getByRole('option', { name: 'Ann' }).textContent()).trim(), 'Ann <i>Lee');

  await submit(ann, 'Join or create the public room sales', { 'Name of a room': ' #sales' });
  await shows(ann, 'sales');
  await ann.locator('[part~=details-button]').click();
  await press(ann, 'Leave the room');
  await listed(ann, 'sales').waitFor({ state: 'detached' });
  await ann.getByLabel('Name of a room').fill('BÖB');
  await ann.locator('[part~=finder] li').waitFor();
  await inspect(ann, 'finder');
  await ann.locator('[part~=finder] li button').click();
  await shows(ann, 'Bob');
  await say(ann, 'Only for you');
  await sees(bob, 'Only for you', 'preview');
  await inspect(bob, 'chat');
  await listed(ann, 'lobby').click();
  await ann.goBack();
  await shows(ann, 'Bob');
  await ann.goForward();
  await shows(ann, 'lobby');
}

async function privateRoom(ann, bob) {
  await submit(ann, 'New private room Launch', { 'Name of a room': 'Launch' });
  await shows(ann, 'Launch');
  await press(ann, 'Invite somebody');
  await ann.keyboard.type('Bob\n');
  await listed(bob, 'Launch').click();
  await press(bob, 'Join');
  await say(ann, 'Which day suits you?');
  await bob.locator('[part~=message]').hover();
  await press(bob, 'Reply');
  await bob.keyboard.type('Thursday\n');
  await sees(ann, 'Bob replied in a thread', 'reply-line');
  await sees(ann, 'Bob', 'members');
  await inspect(ann, 'details');
  await inspect(bob, 'thread');

  const linked = await newPage(bob.url(), bob.context());
  await shows(linked, 'Launch');
  await linked.getByRole('searchbox').fill('thursday');
  await linked.getByRole('searchbox').press('Enter');
  await sees(linked, 'Thursday', 'search');
  await inspect(linked, 'search');
  await linked.goto(`${url}/#private=none-such`);
  await sees(linked, 'need an invitation', 'dialog');
  assert.equal(await linked.locator('[part~=unsent]:visible').count(), 0);
  await linked.close();

  await press(ann, 'Delete the room');
  await ann.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  for (const page of [ann, bob]) {
    await listed(page, 'Launch').waitFor({ state: 'detached' });
    await listed(page, 'lobby').click();
    await page.waitForURL(/lobby/);
  }
}

async function missingPage() {
  const page = await newPage(`${url}/no/such/page`);
  await page.getByRole('heading', { name: 'no such page' }).waitFor();
  await inspect(page, 'missing');
}

async function visitTenRooms(page) {
  let sockets = 0;
  page.on('websocket', () => sockets++);
  await page.reload();
  await connected(page);
  const scripts = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name).join('\n').match(/.*\.js$/gm));
  assert.deepEqual(scripts.filter(name => !/\.\w{10}\.js$/.test(name)), []); // A published server lets browsers keep these.
  assert.ok(scripts.length <= 10, `${scripts}`);
  assert.ok(await page.locator('link[rel=modulepreload]').count() >= scripts.length - 2);
  await client(page, own => Promise.all(Array.from({ length: 10 }, (_, index) => own.join(`room-${index}`))));
  for (let index = 0; index < 10; index++) {
    await listed(page, `room-${index}`).click();
    await shows(page, `room-${index}`);
    await sees(page, 'made the room', 'event');
  }
  await listed(page, 'lobby').click();
  console.log(`WebSockets of a tab that visits ten rooms: ${sockets}`);
  assert.equal(sockets, 1);
}

async function endAccounts(witness) {
  const [laptop, phone] = [await register('Carla'), await logIn('Carla')];
  const foreignDraft = 'actor-cluster draft\na user of another server\n';
  await phone.evaluate(key => localStorage.setItem(key, '1'), foreignDraft);
  const linked = await newPage(`data:text/html,<a href="${url}/Index/">From another site</a>`, phone.context());
  await linked.getByRole('link').click();
  await endsChat('logout', await connected(linked), () => press(phone, 'Log out'));
  await phone.waitForURL(/Login/);
  assert.equal(await phone.evaluate(key => localStorage.getItem(key), foreignDraft), '1');
  await inspect(await newPage(url), 'login');
  await say(laptop, 'My secret');
  await sees(witness, 'My secret');

  const account = await newPage(`${url}/Account/Manage`, laptop.context());
  await inspect(account, 'account');
  await submit(account, 'Change name', { Name: 'Carla Díaz' });
  await sees(witness, 'Carla Díaz', 'author');
  const passwords = { 'Current password': PASSWORD, 'New password': `${PASSWORD}!`, 'Repeat': `${PASSWORD}!` };
  await endsChat('password', await logIn('Carla'), () => submit(account, 'Change password', passwords));
  await say(laptop, 'Still here');
  await sees(witness, 'Still here');

  await account.getByText('Delete my account').click();
  await endsChat('deletion', laptop, () => submit(account, 'Delete for good', { 'Your password': `${PASSWORD}!` }));
  await witness.getByText(/My secret|Carla/).first().waitFor({ state: 'detached' });
  await sees(witness, 'Deleted account left', 'event');
}

async function failOver(pages) {
  const nodes = () => Promise.all(pages.map(page => client(page, own => own.node)));
  while (new Set(await nodes()).size < 2) pages.push(await register(`User${pages.length}`));
  for (let number = 0; number < 10; number++) {
    if (number === 3) process.kill(Number(replica), signal);
    await say(pages[number % pages.length], `number ${number}`);
  }
  for (const page of pages) {
    for (let number = 0; number < 10; number++) await sees(page, `number ${number}`);
    assert.equal(await page.locator('[part~=message]', { hasText: 'number' }).count(), 10);
  }
}

try {
  if (process.env.ADMIN_CODE) await openRegistration(process.env.ADMIN_CODE);
  const [ann, bob] = [await register('Ann <i>Lee'), await register('Bob')];
  const cookie = (await ann.context().cookies()).find(({ name }) => name.includes('Identity'));
  assert.deepEqual([cookie.secure, cookie.path], [url.startsWith('https'), new URL(url).pathname]);
  const names = (await ann.context().cookies()).filter(({ path }) => path !== '/').map(({ name }) => name);
  assert.deepEqual(names.filter(name => !name.endsWith('.chat')), []);
  assert.match(await ann.title(), /My\.Chat$/);
  await chat(ann, bob);
  await privateRoom(ann, bob);
  await missingPage();
  await visitTenRooms(bob);
  await endAccounts(bob);
  if (replica) await failOver([ann, bob]);
} finally {
  await browser.close();
}
