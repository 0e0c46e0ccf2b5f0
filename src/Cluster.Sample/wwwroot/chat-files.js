// Files on the chat page: those that go with the next message, and those that messages carry.

import { explain, t } from './language.js';
import { $, apart, attempt, button, element, notice } from './page.js';

const FILES_MAX = 10;
const PICTURES_MAX = 200;

/** What goes with the next message of each room. It is on its way while one writes. */
export class Files {
  #client;
  #room = null;
  #chosen = new Map();

  constructor(client) {
    this.#client = client;
    $('attach').addEventListener('click', () => $('files').click());
    $('files').addEventListener('change', () => {
      this.#add($('files').files);
      $('files').value = ''; // The same file may be chosen again.
    });
    $('text').addEventListener('paste', event => {
      const { files, types } = event.clipboardData;
      if (files.length === 0 || (types.includes('text/plain') && types.includes('text/html'))) return; // A picture beside a text, as from tables, is the text.
      event.preventDefault();
      this.#add(files);
    });
    const hasFiles = event => event.dataTransfer?.types.includes('Files');
    document.addEventListener('dragover', event => { if (hasFiles(event)) event.preventDefault(); });
    document.addEventListener('drop', event => {
      if (!hasFiles(event)) return;
      event.preventDefault(); // The browser would go there, and leave the chat.
      this.#add(event.dataTransfer.files);
    });
  }

  open(room) {
    this.#room = room;
    this.#show();
  }

  /** What is chosen in a room, to be said now: {name, sent}, where `sent` is fulfilled with the file. */
  take(room) {
    const taken = this.#of(room);
    this.#set(room, []);
    return taken;
  }

  /** They were not said. */
  giveBack(room, files) { this.#set(room, [...files.filter(f => !f.failed), ...this.#of(room)]); }

  #of(room) { return this.#chosen.get(room?.key) ?? []; }

  #set(room, files) {
    this.#chosen.set(room.key, files);
    this.#show();
  }

  #add(files) {
    const room = this.#room;
    if (!room) return;
    notice('');
    const places = FILES_MAX - this.#of(room).length;
    if (files.length > places) notice(t('A message carries {count} files at most.', { count: FILES_MAX }));
    this.#set(room, [...this.#of(room), ...[...files].slice(0, places).map(file => this.#send(room, file))]);
    $('text').focus();
  }

  #send(room, file) {
    const stop = new AbortController();
    const chosen = { name: file.name, bytes: file.size, isSent: false, failed: false, stop: () => stop.abort() };
    chosen.sent = this.#client.attach(room.key, file, { signal: stop.signal });
    chosen.sent.then(() => { chosen.isSent = true; }, error => {
      chosen.failed = true;
      if (!stop.signal.aborted) notice(`${file.name}: ${explain(error)}`);
      this.#chosen.set(room.key, this.#of(room).filter(f => f !== chosen));
    }).then(() => this.#show());
    return chosen;
  }

  #show() {
    const [files, list] = [this.#of(this.#room), $('messages')];
    const isAtEnd = list.scrollHeight - list.scrollTop - list.clientHeight < 60;
    $('attached').hidden = files.length === 0;
    $('attached').replaceChildren(...files.map(file => {
      const line = element('li');
      const drop = button('×', () => {
        file.stop();
        this.#set(this.#room, this.#of(this.#room).filter(f => f !== file));
        $('text').focus();
      });
      drop.ariaLabel = t('Do not send {name}', { name: file.name });
      line.append(apart(file.name), element('span', ` ${sizeOf(file.bytes)}${file.isSent ? '' : `, ${t('sending…')}`} `, 'note'), drop);
      return line;
    }));
    if (isAtEnd) list.scrollTop = list.scrollHeight; // It has less room now.
  }
}

/** What a message carries. addressOf(file): a promise of where it is, for a minute. */
export function filesOf(files, addressOf) {
  const all = element('span', '', 'files');
  all.append(...files.map(file => (file.type.startsWith('image/') ? pictureOf(file, addressOf) : linkOf(file, addressOf))));
  return all;
}

/** What a message is to carry that is on its way. */
export const namesOf = files => element('span', files.map(f => ` 📎 ${f.name}`).join(''), 'note');

function linkOf(file, addressOf) {
  const made = button('', async () => {
    const link = element('a');
    Object.assign(link, { href: await addressOf(file), download: file.name, target: '_blank' }); // The page stays, whatever comes.
    link.click();
  }, 'file');
  made.append('📎 ', apart(file.name), element('span', ` ${sizeOf(file.bytes)}`, 'note'));
  return made;
}

/** By id: a line that is made anew takes its pictures with it. */
const pictures = new Map();

const inView = new IntersectionObserver(entries => {
  for (const { target, isIntersecting } of entries) {
    if (!isIntersecting) continue;
    inView.unobserve(target);
    target.load();
  }
}, { rootMargin: '300px' });

function pictureOf(file, addressOf) {
  if (pictures.has(file.id)) return pictures.get(file.id);
  const picture = element('img');
  picture.alt = file.name;
  const made = button('', () => {
    const tab = open('about:blank', '_blank'); // At once, or it would be a pop-up that nobody asked for.
    return attempt(async () => { tab.location = await addressOf(file); }, () => tab?.close());
  }, 'picture');
  made.title = `${file.name}, ${sizeOf(file.bytes)}`;
  made.append(picture);
  let tries = 0;
  made.load = async () => {
    if (!made.isConnected && tries > 0) return;
    try { picture.src = await addressOf(file); } catch { /* Its name stands there. */ }
  };
  picture.addEventListener('error', () => setTimeout(made.load, Math.min(30_000, 1000 * 2 ** tries++) * (0.5 + Math.random()))); // Of many at once some are put off.
  inView.observe(made);
  pictures.set(file.id, made);
  if (pictures.size > PICTURES_MAX) pictures.delete(pictures.keys().next().value);
  return made;
}

const sizeOf = bytes => (bytes < 1000 ? `${bytes} B` : bytes < 1e6 ? `${Math.round(bytes / 1000)} kB` : `${(bytes / 1e6).toFixed(1)} MB`);
