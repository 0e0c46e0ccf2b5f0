// The dialog "New chat": finds people and public rooms, and creates a room.

import { directRoom } from './_content/ActorCluster.Gateway/actor-cluster-client.js';

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 */
export const find = (tag, selector = '') => /** @type {HTMLElementTagNameMap[Tag]} */ (document.querySelector(tag + selector));

/**
 * @param {HTMLElementTagNameMap['actor-cluster-room-list']} list
 * @param {(room: string) => void} open
 */
export function setUpFinder(list, open) {
  const [dialog, input, problem, found] = [find('dialog'), find('input', '#find'), find('p', '#problem'), find('div', '#found')];
  const report = (/** @type {Error} */ error) => { problem.textContent = error.message; };
  let timer = 0;

  /**
   * @param {string} label
   * @param {string} room
   */
  function choice(label, room) {
    const button = Object.assign(document.createElement('button'), { textContent: label });
    button.addEventListener('click', () => {
      dialog.close();
      open(room);
    });
    return button;
  }

  async function search() {
    const [typed, client] = [input.value, list.client];
    const text = typed.trim().replace(/^[#@]\s*/, '');
    problem.textContent = client?.node ? '' : 'Waiting for the connection…';
    if (!client) return;
    const [{ rooms }, { profiles }] = await Promise.all([client.directory(text), text ? client.searchUsers(text) : { profiles: [] }]);
    if (typed !== input.value) return;
    const name = text.normalize().toLowerCase().replace(/\s+/g, '-');
    const others = profiles.filter(person => person.user !== client.user);
    problem.textContent = '';
    found.replaceChildren(
      ...others.map(person => choice(`@ ${person.displayName}`, directRoom(person.user))),
      ...rooms.map(({ room }) => choice(`# ${room}`, room)),
      name && !rooms.some(({ room }) => room === name) ? choice(`Start the public room # ${name}`, name) : '',
    );
  }

  function searchSoon() {
    clearTimeout(timer);
    found.replaceChildren();
    timer = setTimeout(() => search().catch(report), 150);
  }

  input.addEventListener('input', searchSoon);
  input.addEventListener('keydown', event => {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    found.querySelector('button')?.focus();
  });
  find('button', '#new').addEventListener('click', () => {
    input.value = '';
    searchSoon();
    dialog.showModal();
  });
}
