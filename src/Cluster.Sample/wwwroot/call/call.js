// A running conference on the page: its controls, and the wiring between its parts.

import { explain, t } from '../language.js';
import { $, attempt, notice, sure } from '../page.js';
import { setText } from '../room/dom.js';
import { byId, field, labelIcon, onUse } from '../shell/controls.js';
import { drawSwitches, offerDevices } from './device-controls.js';
import { KeptHand } from './hand.js';
import { titleOf } from './names.js';
import { drawRoster } from './roster.js';
import { Sender } from './sender.js';
import { offerSharing } from './sharing.js';
import { SideChat } from './side-chat.js';
import { Stage } from './stage.js';

/** @typedef {{code: string, message: string} | null} Ending Null if the user has left. */

const LEAVE_MS = 2000;

export class Call {
  #client;
  #conference;
  #devices;
  #me;
  #stage;
  #chat;
  #sender;
  #hand;
  /** Why the user cannot send or receive now, by that direction. @type {Map<string, string>} */
  #troubles = new Map();
  #maySend = true;
  /** @type {(ending: Ending) => void} */
  #end = () => {};
  /** @type {Promise<Ending>} */
  #ended = new Promise(resolve => { this.#end = resolve; });

  /**
   * Create it before the user joins. It does not change the page until `run` is called.
   * @param {import('../actor-cluster-client.js').ClusterClient} client
   * @param {import('../actor-cluster-conference.js').Conference} conference
   * @param {import('./devices.js').Devices} devices
   */
  constructor(client, conference, devices) {
    this.#client = client;
    this.#conference = conference;
    this.#devices = devices;
    this.#me = client.user ?? '';
    this.#stage = new Stage(conference, this.#me);
    this.#chat = new SideChat(conference);
    this.#sender = new Sender(conference, devices, (kind, video) => this.#stage.show(this.#me, kind, video));
    const { streams } = conference;
    conference.onEnded = (code, message) => this.#end({ code, message });
    streams.onStream = (user, kind, player) => (kind === 'audio' ? this.#play(user, player) : this.#stage.show(user, kind, player));
    streams.onSpeaking = users => this.#stage.hear(users);
    streams.onSoundBlocked = () => { $('unblock').hidden = false; };
    streams.onTrouble = (way, message, code) => {
      const reason = code === 'MediaUnavailable' ? t('No media server is available.') : explain({ code, message: message ?? '' });
      if (message === null) this.#troubles.delete(way);
      else {
        console.warn(message);
        this.#troubles.set(way, way === 'send'
          ? t('You cannot be seen or heard: {reason}', { reason })
          : t('You cannot see or hear the others: {reason}', { reason }));
      }
      this.#drawTrouble();
    };
    this.#hand = new KeptHand(conference, this.#me);
  }

  /** Resolves when the user is no longer in the conference. */
  async run() {
    this.#maySend = this.#conference.maySend();
    this.#conference.onChange = () => {
      if (this.#maySend !== this.#conference.maySend()) this.#changeRole();
      this.#draw();
    };
    this.#conference.onMuted = () => {
      this.#devices.silence();
      notice(t('A host has muted you. You can turn your microphone on again.'));
    };
    this.#devices.close(this.#sender.allowed);
    this.#devices.addEventListener('change', () => {
      for (const voice of $('voices').querySelectorAll('audio')) this.#route(voice);
      this.#sender.send().catch(error => notice(explain(error)));
      this.#draw();
    });
    $('title').textContent = titleOf(this.#conference.name);
    this.#offerControls();
    this.#offerSettings();
    offerSharing(this.#client, this.#conference);
    new ResizeObserver(() => this.#stage.draw()).observe($('people'));
    this.#draw();
    $(this.#maySend ? 'mute' : 'hand').focus();
    this.#chat.start();
    this.#sender.send().catch(error => notice(explain(error)));

    const running = new AbortController();
    addEventListener('beforeunload', event => event.preventDefault(), running);
    document.querySelector('.top')?.addEventListener('click', event => this.#followLink(/** @type {MouseEvent} */ (event)), running);
    const ending = await this.#ended;
    running.abort();
    this.#sender.stop();
    this.#hand.forget();
    this.#troubles.clear();
    this.#drawTrouble();
    for (const dialog of document.querySelectorAll('dialog')) dialog.close();
    if (ending?.code === 'Ended') this.#chat.showAfterEnd();
    return ending;
  }

  /** @param {MouseEvent} event Without a leave, the others would see the user until the connection has timed out. */
  async #followLink(event) {
    const link = event.target;
    if (!(link instanceof HTMLAnchorElement) || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if (!await sure(t('Leave the conference?'), t('Leave'))) return;
    await Promise.race([attempt(() => this.#leave()), new Promise(resolve => setTimeout(resolve, LEAVE_MS))]);
    location.assign(link.href);
  }

  #leave() {
    this.#end(null);
    return this.#conference.leave();
  }

  /** A participant may leave meanwhile. */
  #muteAll() {
    const conference = this.#conference;
    const heard = [...conference.people].filter(([user, { muted }]) => user !== this.#me && !muted && conference.maySend(user));
    return Promise.all(heard.map(([whom]) => conference.do('mute', { whom }).catch(error => {
      if (error.code !== 'NobodyThere') throw error;
    })));
  }

  #changeRole() {
    this.#maySend = !this.#maySend;
    notice(this.#maySend
      ? t('You are on stage. You can turn on your microphone and camera.')
      : t('You are no longer on stage. The others cannot see or hear you.'));
    this.#sender.restrict().catch(error => notice(explain(error)));
  }

  #offerControls() {
    const conference = this.#conference;
    onUse('mute', () => this.#sender.toggleMicrophone());
    onUse('camera', () => this.#devices.turn('camera', !this.#devices.isOn('camera')));
    onUse('screen', () => this.#sender.toggleScreen());
    onUse('hand', () => conference.do(conference.people.get(this.#me)?.hand ? 'unhand' : 'hand'));
    onUse('show-chat', () => {
      togglePanel('chat');
      if ($('chat-panel').hidden) return;
      $('show-chat').classList.remove('unread');
      this.#chat.focus();
    });
    onUse('show-people', () => togglePanel('people'));
    onUse('layout', () => {
      this.#stage.followsSpeaker = !this.#stage.followsSpeaker;
      this.#draw();
    });
    onUse('unblock', () => {
      $('unblock').hidden = true;
      return conference.streams.resume();
    });
    onUse('leave', () => this.#leave());
    onUse('mute-all', () => this.#muteAll());
    onUse('without-tile', () => togglePanel('people'));
  }

  #offerSettings() {
    const conference = this.#conference;
    const dialog = byId('settings', HTMLDialogElement);
    offerDevices(this.#devices, $('call-devices'));
    onUse('options', () => dialog.showModal());
    for (const act of /** @type {const} */ (['lock', 'pin'])) {
      field(act).addEventListener('change', () => attempt(() => conference.do(field(act).checked ? act : `un${act}`), () => this.#draw()));
    }
    onUse('end', async () => {
      dialog.close();
      if (await sure(t('End the conference for everybody?'), t('End for all'))) await conference.do('end');
    });
  }

  /**
   * @param {string} user
   * @param {HTMLMediaElement | null} voice
   */
  #play(user, voice) {
    for (const former of [...$('voices').querySelectorAll('audio')].filter(({ dataset }) => dataset.user === user)) {
      former.remove();
      former.srcObject = null;
    }
    if (!voice) return;
    voice.dataset.user = user;
    this.#route($('voices').appendChild(voice));
  }

  /** @param {HTMLMediaElement} voice */
  #route(voice) {
    const speaker = this.#devices.chosen('audiooutput');
    if (speaker && voice.sinkId !== speaker) voice.setSinkId?.(speaker).catch(() => {}); // If the device is gone, the default one plays.
  }

  /** It stays for as long as it is true, whatever the user does meanwhile. */
  #drawTrouble() {
    setText($('trouble'), this.#troubles.get('send') ?? [...this.#troubles.values()].join(' '));
    drawSwitches(this.#devices, $('mute'), $('camera'), this.#troubles.has('send'));
  }

  #draw() {
    const { people, count, hosts, locked, pinned, node } = this.#conference;
    const media = this.#sender.allowed;
    $('conference').dataset.node = node ?? '';
    $('facts').textContent = [
      t('{count} person|{count} people', { count }), locked && t('locked'), !this.#maySend && t('You are in the audience'),
    ].filter(Boolean).join(' · ');
    for (const part of document.querySelectorAll('.for-hosts')) part.toggleAttribute('hidden', !hosts.has(this.#me));
    this.#drawTrouble();
    this.#hand.update().catch(error => notice(explain(error)));
    $('mute').hidden = !media.includes('audio');
    $('camera').hidden = !media.includes('camera');
    $('screen').hidden = !media.includes('screen') || !navigator.mediaDevices?.getDisplayMedia;
    $('screen').ariaPressed = `${this.#sender.sharesScreen}`;
    $('hand').ariaPressed = `${people.get(this.#me)?.hand === true}`;
    if (this.#stage.followsSpeaker) labelIcon($('layout'), t('Show everybody'), 'layout-grid');
    else labelIcon($('layout'), t('Show the speaker'), 'square-user');
    field('lock').checked = locked;
    field('pin').checked = pinned;
    drawRoster(this.#conference, this.#me);
    this.#stage.draw();
    this.#chat.draw();
  }
}

/** @param {'chat' | 'people'} wanted */
function togglePanel(wanted) {
  for (const name of ['chat', 'people']) {
    const isOpen = name === wanted && $(`${name}-panel`).hidden === true;
    $(`${name}-panel`).hidden = !isOpen;
    $(`show-${name}`).ariaExpanded = `${isOpen}`;
  }
}
