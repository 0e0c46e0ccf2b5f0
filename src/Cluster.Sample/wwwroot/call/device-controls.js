// The buttons and lists by which the user switches and chooses devices, before a call and in it.

import { t } from '../language.js';
import { element } from '../room/dom.js';
import { labelIcon } from '../shell/controls.js';

/** @import { Devices } from './devices.js' */

/**
 * @param {Devices} devices
 * @param {HTMLElement} audio
 * @param {HTMLElement} camera
 * @param {boolean} isCutOff Whether nothing reaches the others. A device can still be turned off for when that ends.
 */
export function drawSwitches(devices, audio, camera, isCutOff = false) {
  if (devices.isOn('audio')) labelIcon(audio, t('Turn the microphone off'), isCutOff ? 'mic-off' : 'mic');
  else labelIcon(audio, t('Turn the microphone on'), 'mic-off');
  if (devices.isOn('camera')) labelIcon(camera, t('Turn the camera off'), isCutOff ? 'video-off' : 'video');
  else labelIcon(camera, t('Turn the camera on'), 'video-off');
  audio.classList.toggle('cut-off', isCutOff && devices.isOn('audio'));
  camera.classList.toggle('cut-off', isCutOff && devices.isOn('camera'));
}

/**
 * Keeps a list of each kind in a part of the page. Browsers name devices only once the user has allowed one.
 * @param {Devices} devices
 * @param {HTMLElement} part
 */
export function offerDevices(devices, part) {
  /** @type {[MediaDeviceKind, string][]} */
  const kinds = [['audioinput', t('Microphone')], ['videoinput', t('Camera')], ['audiooutput', t('Speaker')]];
  const lists = kinds.map(([kind, title]) => {
    const select = element('select', { id: `${part.id}-${kind}` });
    select.addEventListener('change', () => devices.choose(kind, select.value));
    return { kind, title, select, label: element('label', { for: select.id }, title) };
  });
  part.replaceChildren(...lists.flatMap(({ label, select }) => [label, select]));

  async function fill() {
    const all = await navigator.mediaDevices?.enumerateDevices() ?? [];
    for (const { kind, title, select, label } of lists) {
      const found = all.filter(device => device.kind === kind && device.deviceId !== '');
      const chosen = devices.chosen(kind);
      select.replaceChildren(...found.map(({ label: name, deviceId }) => new Option(name || title, deviceId, false, deviceId === chosen)));
      label.hidden = select.hidden = found.length === 0 || (kind === 'audiooutput' && !('setSinkId' in HTMLMediaElement.prototype));
    }
  }

  devices.addEventListener('change', fill);
  fill();
}
