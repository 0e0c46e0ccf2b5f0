// Removes from a photo where it was taken. Its other bytes stay, so it keeps its size, its quality and its orientation.

/** These formats have no checksum over their metadata. */
const TYPES = ['image/jpeg', 'image/heic', 'image/heif', 'image/avif'];
/** Cameras write the metadata before the pixels. */
const HEAD_BYTES = 1 << 20;
const GPS_TAG = 0x8825;
const ENTRY_BYTES = 12;
/** The size of a value of each of TIFF's types. */
const VALUE_BYTES = [0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8];

/**
 * Returns the file itself if it has no location.
 * @param {File} file
 */
export async function withoutLocation(file) {
  if (!TYPES.includes(file.type)) return file;
  const head = new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer());
  const text = new TextDecoder('latin1').decode(head); // One character for each byte.
  const exif = [...text.matchAll(/Exif\0\0(?:II\*\0|MM\0\*)/g)].filter(({ index }) => clearGps(head.subarray(index + 'Exif\0\0'.length)));
  const xmp = [...text.matchAll(/(?<=:Gps(?:Lat|Longt?)itude(?:="|>))[-+]?\d[\d.,]*[NSEW]?/gi)];
  for (const { index, 0: value } of xmp) head.fill(0x20, index, index + value.length);
  return exif.length + xmp.length === 0 ? file : new File([head, file.slice(HEAD_BYTES)], file.name, { type: file.type });
}

/** @param {Uint8Array} tiff Returns whether it had GPS data, whose directory is now empty. */
function clearGps(tiff) {
  const view = new DataView(tiff.buffer, tiff.byteOffset, tiff.length);
  const isLittle = tiff[0] === 0x49;
  const short = (/** @type {number} */ at) => (at + 2 <= tiff.length ? view.getUint16(at, isLittle) : 0);
  const long = (/** @type {number} */ at) => (at + 4 <= tiff.length ? view.getUint32(at, isLittle) : 0);
  /** @param {number} at */
  const entriesAt = at => Array.from({ length: at < 8 ? 0 : short(at) }, (_, index) => at + 2 + index * ENTRY_BYTES);
  const pointer = entriesAt(long(4)).find(entry => short(entry) === GPS_TAG);
  const directory = pointer === undefined ? 0 : long(pointer + 8);
  const entries = entriesAt(directory);
  if (entries.length === 0 || entries.length > 64) return false; // The standard has 32 tags.
  for (const entry of entries) {
    const bytes = (VALUE_BYTES[short(entry + 2)] ?? 0) * long(entry + 4);
    if (bytes > 4 && bytes <= 1024 && long(entry + 8) >= 8) tiff.fill(0, long(entry + 8), long(entry + 8) + bytes);
  }
  tiff.fill(0, directory, directory + 2 + entries.length * ENTRY_BYTES);
  return true;
}
