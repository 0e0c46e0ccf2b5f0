// Makes the small copy of a picture that others see first, so that the server need decode no picture.

import { offersOf } from '../store/client-keys.js';

/** @import { ClusterClient, RoomFile } from '../actor-cluster-client.js' */

/** Twice the size at which it is shown. */
const SIDE_MAX = 640;
/** Twenty pictures then take less than a megabyte. */
const BYTES_MAX = 40_000;
const OWN_PIXELS_MAX = 4_000_000;
/** Each is tried until the result is small enough. */
const ATTEMPTS = [[1, 0.8], [1, 0.6], [0.75, 0.6], [0.5, 0.5], [0.25, 0.5]];

/** A decoded photo takes up to hundreds of megabytes, so pictures take turns. @type {Promise<unknown>} */
let turn = Promise.resolve();

/**
 * Returns an uploaded file with its thumbnail, if it is a picture that this browser can read. It never fails: the file arrives anyway.
 * @param {ClusterClient} client
 * @param {string} room
 * @param {Blob} file
 * @param {RoomFile} uploaded
 * @param {AbortSignal} signal
 * @returns {Promise<RoomFile>}
 */
export async function withThumbnail(client, room, file, uploaded, signal) {
  const { thumbnailBytes } = offersOf(client);
  if (!thumbnailBytes || !uploaded.type?.startsWith('image/') || !globalThis.OffscreenCanvas) return uploaded;
  // A copy of an animation would stand still.
  const making = turn.then(() => shrink(file, uploaded.type === 'image/gif' ? thumbnailBytes : BYTES_MAX));
  turn = making.catch(() => {}); // It is reported below.
  try {
    const { small, width, height } = await making;
    const { id } = small ? await client.attach(room, small, { name: `thumbnail.${small.type.slice('image/'.length)}`, signal }) : uploaded;
    return { ...uploaded, thumbnail: id, width, height };
  } catch (error) {
    if (!signal.aborted) console.warn(`${uploaded.name} is sent without a thumbnail.`, error);
    return uploaded;
  }
}

/**
 * @param {Blob} file
 * @param {number} ownBytesMax Up to this size, a picture is its own thumbnail.
 */
async function shrink(file, ownBytesMax) {
  const picture = await createImageBitmap(file); // It is turned as its EXIF data says.
  const { width, height } = picture;
  try {
    let small = null;
    for (const [share, quality] of file.size <= ownBytesMax && width * height <= OWN_PIXELS_MAX ? [] : ATTEMPTS) {
      small = await encode(picture, share * Math.min(1, SIDE_MAX / Math.max(width, height)), quality);
      if (small.size <= BYTES_MAX) break;
    }
    return { small, width, height };
  } finally {
    picture.close();
  }
}

/**
 * @param {ImageBitmap} picture
 * @param {number} scale
 * @param {number} quality
 */
async function encode(picture, scale, quality) {
  const canvas = new OffscreenCanvas(Math.round(picture.width * scale) || 1, Math.round(picture.height * scale) || 1);
  const context = /** @type {OffscreenCanvasRenderingContext2D} */ (canvas.getContext('2d'));
  context.imageSmoothingQuality = 'high';
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  const webp = await canvas.convertToBlob({ type: 'image/webp', quality });
  if (webp.type === 'image/webp') return webp;
  // Safari writes no WebP, and JPEG has no transparency.
  Object.assign(context, { globalCompositeOperation: 'destination-over', fillStyle: '#b4b4b4' });
  context.fillRect(0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob({ type: 'image/jpeg', quality });
}
