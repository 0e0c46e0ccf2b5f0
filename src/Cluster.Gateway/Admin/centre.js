// The control centre: what the node pushes, put on the page. Rooms and conferences are asked for a page at a time.

import { DEEDS, erasureOf, isMember } from './centre-actions.js';
import { absentNodes, backupAge } from './centre-attention.js';
import { element, fill, write } from './centre-table.js';
import { drawCharts } from './centre-usage.js';
import { t, translatePage } from './language.js';

const PAGED = ['rooms', 'conferences', 'erasures'];
const SILENT_AFTER_MS = 6000;
const PAGE_AGAIN_MS = 3000;
const CHARTS_AGAIN_MS = 10000;
const ANSWER_WITHIN_MS = 30000;

const $ = id => document.getElementById(id);
const all = selector => [...document.querySelectorAll(selector)];
const dialog = document.querySelector('dialog');

let overview = { nodes: [] };
let part = '';
/** Where each page up to the present one begins. */
let trail = [''];
let page = {};
let pageTurn = 0;
let pageTimer = 0;

/** The page's own query goes along: a server may know its user by it. */
const urlOf = (name, query = {}) => `cluster/api/${name}?${new URLSearchParams([...new URLSearchParams(location.search), ...Object.entries(query)])}`;

async function call(url, options) {
  try {
    return await (await fetch(url, { ...options, signal: AbortSignal.timeout(ANSWER_WITHIN_MS) })).json();
  } catch {
    return { done: false, reason: options ? t('No answer. It may have been done: look before you try again.') : t('No answer.') };
  }
}

function alarmOf({ storeFault, databases = [] }) {
  if (storeFault) return t('The database is unavailable: {reason} What you see may be old.', { reason: storeFault });
  return databases[0]?.state === 'one copy' ? t('Commits have only one copy. Repair the standby before the primary fails too.') : '';
}

function listen() {
  const source = new EventSource(urlOf('live'));
  let silence = setTimeout(again, SILENT_AFTER_MS);
  source.onmessage = ({ data }) => {
    clearTimeout(silence);
    silence = setTimeout(again, SILENT_AFTER_MS);
    const news = JSON.parse(data);
    if (!news) return;
    overview = { ...overview, storeFault: '', ...news };
    write($('live'), t('Live from {node}', { node: overview.node }));
    write($('description'), overview.description ?? '');
    write($('alarm'), alarmOf(overview));
    $('databases').hidden = !overview.databases?.length;
    draw();
  };

  function again() {
    source.close();
    write($('live'), t('Not connected'));
    write($('alarm'), t('This node does not answer, or you are signed out. What you see is old. Reload, or open another node.'));
    listen();
  }
}

async function loadPage() {
  const turn = ++pageTurn;
  clearTimeout(pageTimer);
  if (!PAGED.includes(part)) return;
  const answer = document.hidden ? page : await call(urlOf(part, { ...Object.fromEntries(new FormData($('filter'))), after: trail.at(-1) }));
  if (turn !== pageTurn) return;
  if (answer.reason) write($('outcome'), answer.reason);
  else page = answer;
  draw();
  pageTimer = setTimeout(loadPage, PAGE_AGAIN_MS);
}

async function loadCharts() {
  if (part !== 'nodes' || document.hidden) return;
  const answer = await call(urlOf('history'));
  if (answer.history) drawCharts($('charts'), answer);
}

function draw() {
  const members = overview.nodes.filter(isMember).map(node => node.name);
  const unwell = overview.nodes.filter(node => node.health !== 'up').length;
  write($('summary'), overview.node ? t('{well} of {all} nodes are well', { well: overview.nodes.length - unwell, all: overview.nodes.length }) : '');
  write($('version'), t('Shared by all nodes, version {version}', { version: overview.version ?? '' }));
  write($('absent'), absentNodes(overview.nodes));
  write($('backup-age'), overview.backup ? backupAge(overview.backup[0], Date.now()) : '');
  $('backup-age').className = overview.backup?.length === 0 ? 'bad' : '';
  offer($('filter').node, ['', ...members]);
  $('back').disabled = trail.length === 1;
  $('further').disabled = !page.next;
  for (const table of all(`[data-part=${part}] table`)) {
    const name = table.dataset.rows;
    const rows = (PAGED.includes(name) || part === 'conferences' ? page : overview)[name];
    if (rows) fill(table, rows, row => DEEDS[name]?.(row, members) ?? [], ask);
  }
}

function offer(select, choices, chosen = select.value) {
  if (select.length === choices.length && choices.every((choice, i) => select[i].value === choice)) return;
  select.replaceChildren(...choices.map(choice => new Option(choice || t('any'), choice, false, choice === chosen)));
}

function ask({ label, question, follows = '', action, body, field }) {
  const input = Object.assign(element(field?.choices ? 'select' : 'input'), { value: field?.value ?? '' });
  if (field?.choices) offer(input, field.choices, field.value);
  $('field').replaceChildren(...field ? [field.label, input] : []);
  for (const [id, text] of Object.entries({ question, follows, yes: label, refusal: '', outcome: '' })) write($(id), text);
  dialog.onsubmit = async event => {
    event.preventDefault();
    $('yes').disabled = true;
    const sent = JSON.stringify(field ? { ...body, [field.name]: input.value } : body);
    const { done, reason } = await call(urlOf(action), { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: sent });
    $('yes').disabled = false;
    if (done) dialog.close();
    write($(dialog.open ? 'refusal' : 'outcome'), done ? t('Done: {reason}', { reason }) : reason);
  };
  dialog.showModal();
}

async function download(user) {
  const { done, reason } = await call(urlOf('export', { of: user, check: 'true' }));
  write($('outcome'), done ? '' : reason);
  if (done) Object.assign(element('a'), { href: urlOf('export', { of: user }), download: '' }).click();
}

function turnTo(pages) {
  [trail, page] = [pages, {}];
  draw();
  loadPage();
}

function show() {
  const links = all('#parts a');
  const chosen = links.find(link => link.hash === location.hash) ?? links[0];
  part = chosen.hash.slice(1);
  for (const link of links) link.ariaCurrent = link === chosen ? 'page' : null;
  for (const section of all('[data-part]')) section.hidden = !section.dataset.part.includes(part);
  write($('outcome'), '');
  turnTo(['']);
  loadCharts();
}

$('no').onclick = () => dialog.close();
$('filter').oninput = () => turnTo(['']);
$('filter').onsubmit = event => event.preventDefault();
$('user-data').onsubmit = event => {
  event.preventDefault();
  const user = $('user-data').user.value;
  if (event.submitter === $('erase')) ask(erasureOf(user));
  else download(user);
};
$('back').onclick = () => turnTo(trail.slice(0, -1));
$('further').onclick = () => turnTo([...trail, page.next]);
addEventListener('hashchange', show);
setInterval(loadCharts, CHARTS_AGAIN_MS);
await translatePage(language => `cluster/centre-${language}.json`);
show();
listen();
const { links = [] } = await call(urlOf('links'));
$('pages').prepend(...links.map(({ title, url }) => Object.assign(element('a', t(title)), { href: url, ...location.search && { search: location.search } })));
