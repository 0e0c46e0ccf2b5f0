// How the others see whoever uses the chat page, and what he says of himself.

import { t } from './language.js';
import { Shelf, defaultStorage } from './outbox/shelf.js';
import { $, attempt } from './page.js';
import { reported } from './shell/acts.js';

/** So long after a connection it may take until the cluster has noticed it. */
const NOTICED_MS = 5000;

export class OwnStatus {
  #key;
  #shelf = new Shelf(defaultStorage(), '');
  #doubt = 0;
  #store;

  constructor(store) {
    this.#store = store;
    this.#key = `status ${store.user}`;
    this.#show(this.#shelf.read(this.#key) ?? { show: 'available', text: '' });
    $('own').hidden = false;
    $('own-status').addEventListener('change', ({ target }) => {
      const said = { show: $('status').value, text: $('doing').value.trim() };
      const keepShow = target === $('doing'); // This page may not know yet that another device has made the user invisible.
      if (!keepShow) this.#show(said);
      attempt(() => reported(store, store.actsIn('').status({ ...said, ...(keepShow ? { keepShow } : { keepText: true }) })));
    });
    $('own-status').addEventListener('submit', event => {
      event.preventDefault();
      $('own-status').hidePopover();
    });
  }

  /** What the cluster tells the others. Somebody invisible is not there for himself either; nor is who has just come, for a moment. */
  heard({ online, show, text = '' }) {
    clearTimeout(this.#doubt);
    if (this.#store.queue.waiting.some(({ command }) => command?.kind === 'status' && !command.fields.keepShow)) return;
    if (online) this.#show({ show, text });
    else this.#doubt = setTimeout(() => this.#show({ show: 'invisible', text: $('doing').value.trim() }), NOTICED_MS);
  }

  #show(said) {
    const option = [...$('status').options].find(({ value }) => value === said.show);
    if (!option) return; // Said by a newer page.
    this.#shelf.write(this.#key, said);
    $('status').value = said.show;
    if (document.activeElement !== $('doing')) $('doing').value = said.text;
    $('own').textContent = option.textContent;
    $('own').className = said.show;
    $('own').ariaLabel = t('Your status: {status}', { status: option.textContent });
  }
}
