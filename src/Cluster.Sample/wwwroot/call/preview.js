// What the user sees before joining: their own picture and level. Nothing is sent yet.

import { $, notice } from '../page.js';
import { byId, onUse } from '../shell/controls.js';
import { drawSwitches, offerDevices } from './device-controls.js';

const LEVEL_EVERY_MS = 100;

export class Preview {
  #devices;
  #closed = new AbortController();
  #joining = new AbortController();
  /** @type {{track: MediaStreamTrack, stop: () => void} | null} */
  #meter = null;

  /**
   * @param {import('./devices.js').Devices} devices
   * @param {string} title
   * @param {boolean} isAudience The devices of a webinar's viewer stay closed.
   */
  constructor(devices, title, isAudience) {
    this.#devices = devices;
    $('preview-title').textContent = title;
    onUse('try-audio', () => devices.turn('audio', !devices.isOn('audio')));
    onUse('try-camera', () => devices.turn('camera', !devices.isOn('camera')));
    onUse('give-up', () => this.#joining.abort());
    devices.addEventListener('change', () => this.#draw(), { signal: this.#closed.signal });
    devices.addEventListener('trouble', event => notice(`${$('notice').textContent} ${/** @type {CustomEvent} */ (event).detail}`.trim()));
    offerDevices(devices, $('preview-devices'));
    this.#draw();
    $('watches').hidden = !isAudience;
    if (!isAudience) devices.start();
  }

  /** @param {(stopped: AbortSignal) => Promise<void>} join */
  async whileJoining(join) {
    const button = byId('join', HTMLButtonElement);
    button.disabled = true;
    this.#joining = new AbortController();
    try {
      await join(this.#joining.signal);
    } finally {
      button.disabled = false;
      this.tell('');
    }
  }

  /** @param {string} text Why the user waits; empty if they do not. */
  tell(text) {
    $('waits').textContent = text;
    $('give-up').hidden = text === '';
  }

  close() {
    this.#closed.abort();
    this.#meter?.stop();
    byId('mirror', HTMLVideoElement).srcObject = null;
  }

  #draw() {
    const { audio, camera } = this.#devices.tracks;
    const mirror = byId('mirror', HTMLVideoElement);
    drawSwitches(this.#devices, $('try-audio'), $('try-camera'));
    const shown = /** @type {MediaStream | null} */ (mirror.srcObject)?.getTracks()[0];
    if (shown !== camera) mirror.srcObject = camera && new MediaStream([camera]);
    mirror.hidden = !camera;
    $('no-picture').hidden = this.#devices.isOn('camera');
    if (this.#meter?.track === audio) return;
    this.#meter?.stop();
    this.#meter = audio && { track: audio, stop: showLevel(audio, byId('level', HTMLMeterElement)) };
  }
}

/**
 * @param {MediaStreamTrack} track
 * @param {HTMLMeterElement} meter
 * @returns {() => void} Stops it.
 */
function showLevel(track, meter) {
  const context = new AudioContext();
  const analyser = context.createAnalyser();
  const samples = new Float32Array(analyser.fftSize);
  context.createMediaStreamSource(new MediaStream([track])).connect(analyser);
  const timer = setInterval(() => {
    analyser.getFloatTimeDomainData(samples);
    meter.value = Math.sqrt(Math.max(0, ...samples));
  }, LEVEL_EVERY_MS);
  return () => {
    clearInterval(timer);
    meter.value = 0;
    context.close();
  };
}
