// Sends the tracks of the user's devices and screen, and reports to the conference whether the microphone is on.

/** @import { MediaKind } from '../actor-cluster-client.js' */

/** @type {MediaKind[]} */
const KINDS = ['audio', 'camera', 'screen'];

export class Sender {
  #conference;
  #devices;
  #showOwn;
  /** @type {Record<MediaKind, MediaStreamTrack | null>} */
  #sent = { audio: null, camera: null, screen: null };
  /** @type {MediaStreamTrack | null} */
  #screen = null;
  #isStopped = false;

  /**
   * @param {import('../actor-cluster-conference.js').Conference} conference
   * @param {import('./devices.js').Devices} devices
   * @param {(kind: MediaKind, video: HTMLVideoElement | null) => void} showOwn
   */
  constructor(conference, devices, showOwn) {
    this.#conference = conference;
    this.#devices = devices;
    this.#showOwn = showOwn;
  }

  get sharesScreen() { return this.#screen !== null; }

  /** The kinds that the user may send. */
  get allowed() { return this.#conference.maySend() ? this.#conference.media : []; }

  /** Closes what the user may not send, so that nothing starts by itself when a host brings them on stage. */
  async restrict() {
    this.#devices.close(this.allowed);
    if (this.#screen && !this.allowed.includes('screen')) await this.toggleScreen();
    else await this.send();
  }

  async toggleMicrophone() {
    await this.#devices.turn('audio', !this.#devices.isOn('audio'));
    await this.#announce();
  }

  async toggleScreen() {
    const former = this.#screen;
    former?.stop();
    this.#screen = null;
    if (!former) {
      const stream = await navigator.mediaDevices.getDisplayMedia().catch(error => {
        if (error.name !== 'NotAllowedError') throw error; // Otherwise the user has cancelled.
      });
      const screen = this.#screen = stream?.getVideoTracks()[0] ?? null;
      if (screen) screen.contentHint = 'detail';
      screen?.addEventListener('ended', () => screen === this.#screen && this.toggleScreen());
    }
    if (this.#isStopped) this.stop();
    else await this.send();
  }

  async send() {
    const wanted = { ...this.#devices.tracks, screen: this.#screen };
    for (const kind of KINDS) if (!this.allowed.includes(kind)) wanted[kind] = null;
    const changed = KINDS.filter(kind => wanted[kind] !== this.#sent[kind]);
    if (changed.length === 0 || this.#isStopped) return;
    this.#sent = wanted;
    for (const kind of changed) if (kind !== 'audio') this.#showOwn(kind, mirrorOf(wanted[kind]));
    await Promise.all([changed.includes('audio') && this.#announce(), this.#conference.streams.send(wanted)]);
  }

  stop() {
    this.#isStopped = true;
    this.#screen?.stop();
  }

  /** The conference remembers that a user left muted, but what counts is what the page shows. Without a track, no audio is sent. */
  async #announce() {
    if (this.#devices.tracks.audio) await this.#conference.do(this.#devices.isOn('audio') ? 'unmute' : 'mute');
  }
}

/** @param {MediaStreamTrack | null} track */
const mirrorOf = track => track && Object.assign(document.createElement('video'), {
  autoplay: true, playsInline: true, muted: true, srcObject: new MediaStream([track]),
});
