// Where the tiles of a conference go.

/** @typedef {{left: number, top: number, width: number, height: number}} Box */

const GAP = 8;
const ASPECT = 16 / 9;
/** The fraction of the available area that the tiles beside a stage take. */
const STRIP = 0.19;

/**
 * @param {number} count
 * @param {boolean} hasStage The first tile is large.
 * @param {number} width
 * @param {number} height
 * @returns {Box[]}
 */
export function layoutOf(count, hasStage, width, height) {
  const whole = { left: 0, top: 0, width, height };
  if (count === 1) return [whole];
  if (!hasStage) return grid(count, whole);
  if (width > 1.4 * height) {
    const strip = width * STRIP;
    return [{ ...whole, width: width - strip - GAP }, ...grid(count - 1, { ...whole, left: width - strip, width: strip })];
  }
  const strip = height * STRIP;
  return [{ ...whole, height: height - strip - GAP }, ...grid(count - 1, { ...whole, top: height - strip, height: strip })];
}

/**
 * Tiles of one size, as large as possible, centred in the available area (`room`).
 * @param {number} count
 * @param {Box} room
 */
function grid(count, room) {
  let best = { columns: 1, width: 0 };
  for (let columns = 1; columns <= count; columns++) {
    const rows = Math.ceil(count / columns);
    const width = Math.min((room.width - GAP * (columns - 1)) / columns, ASPECT * (room.height - GAP * (rows - 1)) / rows);
    if (width > best.width) best = { columns, width };
  }
  const { columns, width } = best;
  const height = width / ASPECT;
  const top = room.top + (room.height + GAP - Math.ceil(count / columns) * (height + GAP)) / 2;
  return Array.from({ length: count }, (_, i) => {
    const row = Math.floor(i / columns);
    const left = room.left + (room.width + GAP - Math.min(columns, count - row * columns) * (width + GAP)) / 2;
    return { left: left + (i % columns) * (width + GAP), top: top + row * (height + GAP), width, height };
  });
}
