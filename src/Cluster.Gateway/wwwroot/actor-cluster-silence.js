// Detects a WebRTC connection that reports itself as connected although the media server's packets do not arrive. A firewall that
// closes in mid-call can cause that: the browser finds another path, and the server keeps the blocked one. A sender then misses the
// requests for key frames, so no participant gets its video. Only a new connection helps.

/** The media server reports to a sender every second. */
const FIRST_PATIENCE_MS = 5000;
const LAST_PATIENCE_MS = 160_000;

export class Silence {
  /** @type {object | null} */
  #connection = null;
  #heard = 0;
  #heardAt = 0;
  #patienceMs = FIRST_PATIENCE_MS;

  /**
   * Whether the connection should be replaced. The timeout doubles for each new connection that is silent too.
   * @param {object} connection
   * @param {number} heard A number that changes whenever something arrives; 0 for nothing so far.
   * @param {boolean} isExpected Whether packets should be arriving.
   * @param {number} now
   */
  isTooLong(connection, heard, isExpected, now) {
    const isSame = connection === this.#connection;
    if (isSame && heard !== this.#heard) this.#patienceMs = FIRST_PATIENCE_MS;
    if (!isSame || heard !== this.#heard || !isExpected) this.#heardAt = now;
    this.#connection = connection;
    this.#heard = heard;
    if (now - this.#heardAt < this.#patienceMs) return false;
    this.#patienceMs = Math.min(LAST_PATIENCE_MS, 2 * this.#patienceMs);
    this.#heardAt = now;
    return true;
  }
}

/**
 * When the last receiver report arrived at a sending connection; 0 for never.
 * @param {RTCPeerConnection} connection
 */
export async function reportedAt(connection) {
  let last = 0;
  (await connection.getStats()).forEach(report => {
    // The timestamp drifts by a fraction of a millisecond between calls.
    if (report.type === 'remote-inbound-rtp') last = Math.max(last, Math.round(report.timestamp / 100));
  });
  return last;
}
