// Plays an audio or video file of a message.

import { element } from '../dom.js';
import { plainUrlOf } from './pictures.js';

/** The server says of no such file what it is. @type {Record<string, string>} */
const TYPES = {
  mp3: 'audio/mpeg', m4a: 'audio/mp4', aac: 'audio/aac', wav: 'audio/wav', flac: 'audio/flac', ogg: 'audio/ogg', oga: 'audio/ogg',
  opus: 'audio/ogg', mp4: 'video/mp4', m4v: 'video/mp4', mov: 'video/mp4', webm: 'video/webm', ogv: 'video/ogg',
};
/** A larger file is not downloaded whole in order to play it. */
const BLOB_BYTES_MAX = 100 * 2 ** 20;

/** @param {string} name Returns its media type; undefined for a file that is neither audio nor video. */
export const mediaTypeOf = name => Object.entries(TYPES).find(([ending]) => name.toLowerCase().endsWith(`.${ending}`))?.[1];

/**
 * The file's URL expires after a minute, so the player continues with a new one. Safari plays only what has a type, so a file that does not
 * even begin gets a second try as a blob.
 * @param {import('../../store/conversation.js').Conversation} conversation
 * @param {import('../../actor-cluster-client.js').RoomFile} file
 * @param {() => void} failed
 */
export function playerOf(conversation, { id, name, bytes }, failed) {
  const type = mediaTypeOf(name) ?? '';
  const player = element(type.startsWith('audio') ? 'audio' : 'video', {
    part: 'player', controls: '', autoplay: '', playsinline: '', crossorigin: '', 'aria-label': name,
  });
  let failedAt = -1;
  const play = (/** @type {string} */ url, at = 0) => Object.assign(player, { src: url, currentTime: at });
  async function recover() {
    const at = player.currentTime;
    if (at === failedAt || (at === 0 && bytes > BLOB_BYTES_MAX)) return failed();
    failedAt = at;
    const url = await plainUrlOf(conversation, id);
    if (at > 0) return play(url, at);
    const blobUrl = URL.createObjectURL((await (await fetch(url)).blob()).slice(0, bytes, type));
    revoker.register(player, blobUrl);
    return play(blobUrl);
  }
  player.addEventListener('error', () => recover().catch(failed));
  plainUrlOf(conversation, id).then(play, failed);
  return player;
}

const revoker = new FinalizationRegistry((/** @type {string} */ url) => URL.revokeObjectURL(url));
