// The user's camera, microphone and speaker. Each is opened separately, and the choices are kept across page loads.

import { t } from '../language.js';

/** @typedef {'audio' | 'camera'} Source */
/** @typedef {{audio: boolean, camera: boolean, ids: Partial<Record<MediaDeviceKind, string>>}} Choices */

const STORED_AS = 'devices';
/** The browser sends less if the connection needs that. Small machines are spared the encoding of 720 lines. */
const LINES = navigator.hardwareConcurrency >= 4 ? 720 : 360;
const PICTURE = { width: { ideal: LINES * 16 / 9 }, height: { ideal: LINES }, frameRate: { ideal: 24 } };
const SOURCES = /** @type {const} */ (['audio', 'camera']);
const KINDS = /** @type {const} */ ({ audio: 'audioinput', camera: 'videoinput' });

/** Sends `change` when a track or the list of devices has changed, and `trouble` with a message as its `detail`. */
export class Devices extends EventTarget {
  /** @type {Record<Source, MediaStreamTrack | null>} */
  tracks = { audio: null, camera: null };
  /** @type {Choices} */
  choices = { audio: true, camera: true, ids: {}, ...stored() };
  #turns = { audio: 0, camera: 0 };
  /** The devices that are being opened and will then be on. The page already shows them as on, so that nothing starts unnoticed. */
  #coming = { audio: false, camera: false };

  constructor() {
    super();
    navigator.mediaDevices?.addEventListener('devicechange', () => this.#changed());
  }

  /** Opens the devices that the user had on last time. If one fails, the other is still opened. */
  start() {
    for (const source of SOURCES) if (this.choices[source]) this.#open(source);
  }

  /** @param {Source} source */
  isOn(source) { return this.#coming[source] || this.tracks[source]?.enabled === true; }

  /**
   * A microphone stays open while it is off, so that the user is heard at once when it is on again.
   * @param {Source} source
   * @param {boolean} isOn
   */
  async turn(source, isOn) {
    this.#keep({ ...this.choices, [source]: isOn });
    const track = this.tracks[source];
    if (track && source === 'audio') track.enabled = isOn;
    else if (isOn) await this.#open(source);
    else this.#stop(source);
    this.#changed();
  }

  /** A host has muted the user. That is not saved as the user's choice. */
  silence() {
    if (this.tracks.audio) this.tracks.audio.enabled = false;
    else this.#stop('audio');
    this.#changed();
  }

  /**
   * @param {MediaDeviceKind} kind
   * @param {string} id
   */
  async choose(kind, id) {
    this.#keep({ ...this.choices, ids: { ...this.choices.ids, [kind]: id } });
    const source = kind === 'audioinput' ? 'audio' : kind === 'videoinput' ? 'camera' : null;
    if (source && this.tracks[source]) await this.#open(source, this.isOn(source));
    this.#changed();
  }

  /** @param {MediaDeviceKind} kind */
  chosen(kind) {
    const track = kind === 'audioinput' ? this.tracks.audio : kind === 'videoinput' ? this.tracks.camera : null;
    return track?.getSettings().deviceId ?? this.choices.ids[kind] ?? '';
  }

  /** @param {readonly string[]} [but] The sources that stay open. */
  close(but = []) {
    for (const source of SOURCES) if (!but.includes(source)) this.#stop(source);
  }

  /**
   * @param {Source} source
   * @param {boolean} isOn
   */
  async #open(source, isOn = true) {
    this.#stop(source); // Phones open one camera at a time.
    const turn = this.#turns[source];
    this.#coming[source] = isOn;
    this.#changed();
    try {
      const track = await trackOf(source, this.choices.ids[KINDS[source]]);
      if (turn !== this.#turns[source]) return track.stop();
      track.enabled = isOn;
      track.addEventListener('ended', () => this.#lost(source, track));
      this.tracks[source] = track;
    } catch (error) {
      if (turn !== this.#turns[source]) return undefined;
      this.#tell(troubleWith(source, Object(error).name));
    }
    this.#coming[source] = false;
    return this.#changed();
  }

  /** @param {Source} source */
  #stop(source) {
    this.#turns[source]++;
    this.#coming[source] = false;
    this.tracks[source]?.stop();
    this.tracks[source] = null;
  }

  /**
   * @param {Source} source
   * @param {MediaStreamTrack} track
   */
  async #lost(source, track) {
    if (this.tracks[source] !== track) return;
    if (source === 'audio') {
      this.#tell(t('The microphone was disconnected.'));
      await this.#open(source, track.enabled);
      if (this.tracks.audio) this.#tell(t('Now using {name}.', { name: this.tracks.audio.label }));
      return;
    }
    this.#stop(source); // Another camera might show what the user does not expect.
    this.#tell(t('The camera was disconnected. Connect one, then turn it on again.'));
    this.#changed();
  }

  /** @param {Choices} choices */
  #keep(choices) {
    this.choices = choices;
    try {
      localStorage.setItem(STORED_AS, JSON.stringify(choices));
    } catch {
      // The choice lasts as long as the page.
    }
  }

  /** @param {string} detail */
  #tell(detail) { this.dispatchEvent(new CustomEvent('trouble', { detail })); }

  #changed() { this.dispatchEvent(new Event('change')); }
}

function stored() {
  try {
    return JSON.parse(localStorage.getItem(STORED_AS) ?? '{}');
  } catch {
    return {};
  }
}

/**
 * @param {Source} source
 * @param {string} [id] If that device is gone, the browser's default is used.
 * @returns {Promise<MediaStreamTrack>}
 */
async function trackOf(source, id) {
  const device = id ? { deviceId: { exact: id } } : {};
  try {
    const wanted = source === 'camera' ? { video: { ...PICTURE, ...device } } : { audio: device };
    return (await navigator.mediaDevices.getUserMedia(wanted)).getTracks()[0];
  } catch (error) {
    if (id && ['OverconstrainedError', 'NotFoundError'].includes(Object(error).name)) return trackOf(source);
    throw error;
  }
}

/**
 * @param {Source} source
 * @param {string} cause The name of the browser's error.
 */
function troubleWith(source, cause) {
  const isCamera = source === 'camera';
  if (!navigator.mediaDevices) return t('This browser gives cameras and microphones only to pages of https or of localhost.');
  if (cause === 'NotAllowedError') {
    return isCamera
      ? t('The camera is blocked. Allow it in the address bar of your browser, then turn it on again.')
      : t('The microphone is blocked. Allow it in the address bar of your browser, then turn it on again.');
  }
  if (cause === 'NotFoundError') return isCamera ? t('No camera was found.') : t('No microphone was found.');
  return isCamera
    ? t('The camera cannot be opened. Another program may be using it.')
    : t('The microphone cannot be opened. Another program may be using it.');
}
