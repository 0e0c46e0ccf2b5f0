// Sends what the user's devices and screen give, and keeps the microphone in step with what the conference says of it.

/** @import { MediaKind } from '../actor-cluster-client.js' */

/** @type {MediaKind[]} */
const KINDS = ['audio', 'camera', 'screen'];

export class Sender {
  #conference;
  #devices;
  #me;
  #showOwn;
  /** @type {Record<MediaKind, MediaStreamTrack | null>} */
  #sent = { audio: null, camera: null, screen: null };
  /** @type {MediaStreamTrack | null} */
  #screen = null;
  #wasMuted = false;
  /** Mutes that this page has asked for, and whose items have not arrived. The microphone may be on again by then. */
  #ownMutes = 0;
  #isStopped = false;

  /**
   * @param {import('../actor-cluster-conference.js').Conference} conference
   * @param {import('./devices.js').Devices} devices
   * @param {string} me
   * @param {(kind: MediaKind, video: HTMLVideoElement | null) => void} showOwn
   */
  constructor(conference, devices, me, showOwn) {
    this.#conference = conference;
    this.#devices = devices;
    this.#me = me;
    this.#showOwn = showOwn;
  }

  get sharesScreen() { return this.#screen !== null; }

  get #isMuted() { return this.#conference.people.get(this.#me)?.muted === true; }

  /** The conference remembers that a user left muted, but the preview has just shown them whether their microphone is on. */
  async start() {
    this.#wasMuted = this.#isMuted;
    await Promise.all([this.#announce(), this.send()]);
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

  /** The conference has changed, perhaps by a host who has muted the user. */
  follow() {
    const isNewlyMuted = this.#isMuted && !this.#wasMuted;
    this.#wasMuted = this.#isMuted;
    if (isNewlyMuted && this.#ownMutes === 0) this.#devices.silence();
    else if (isNewlyMuted) this.#ownMutes--;
  }

  async send() {
    const wanted = { ...this.#devices.tracks, screen: this.#screen };
    for (const kind of KINDS) if (!this.#conference.media.includes(kind)) wanted[kind] = null;
    const changed = KINDS.filter(kind => wanted[kind] !== this.#sent[kind]);
    if (changed.length === 0 || this.#isStopped) return;
    this.#sent = wanted;
    for (const kind of changed) if (kind !== 'audio') this.#showOwn(kind, mirrorOf(wanted[kind]));
    await this.#conference.streams.send(wanted);
  }

  stop() {
    this.#isStopped = true;
    this.#screen?.stop();
  }

  async #announce() {
    if (!this.#devices.tracks.audio) return; // The others see that no audio is sent.
    if (this.#devices.isOn('audio')) {
      await this.#conference.do('unmute');
      return;
    }
    this.#ownMutes++;
    const { seq } = await this.#conference.do('mute').catch(() => ({ seq: 0 })); // The track is silent in any case.
    if (seq === 0) this.#ownMutes = Math.max(0, this.#ownMutes - 1);
  }
}

/** @param {MediaStreamTrack | null} track */
const mirrorOf = track => track && Object.assign(document.createElement('video'), {
  autoplay: true, playsInline: true, muted: true, srcObject: new MediaStream([track]),
});
