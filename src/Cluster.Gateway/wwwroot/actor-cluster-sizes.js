// Simulcast: the two sizes in which a camera is sent, and which of them a receiver asks for.

const SMALL_SCALE = 3;
const SMALL_BITS_PER_SECOND = 60_000;
const SMALL_FRAMES_PER_SECOND = 12;
/** An element that is no wider, in CSS pixels, gets the small picture. */
const SMALL_UP_TO = 360;
/** With more cameras than this, one that is not on the page yet begins small. */
const LARGE_AT_FIRST_MAX = 4;
const LOSS_MAX = 0.05;
const PACKETS_MIN = 100;
const FIRST_PAUSE_MS = 15_000;
const LAST_PAUSE_MS = 240_000;

/**
 * The encodings of a camera, the large one first, as the media server expects them.
 * @param {boolean} isSimulcast
 * @param {number} scale By which the large picture is reduced.
 * @returns {RTCRtpEncodingParameters[]}
 */
export const cameraEncodings = (isSimulcast, scale) => (isSimulcast
  ? [
    { rid: 'h', scaleResolutionDownBy: scale },
    { rid: 'l', scaleResolutionDownBy: scale * SMALL_SCALE, maxBitrate: SMALL_BITS_PER_SECOND, maxFramerate: SMALL_FRAMES_PER_SECOND },
  ]
  : [{ scaleResolutionDownBy: scale }]);

export class PictureSizes {
  #counted = { received: 0, lost: 0 };
  #weakUntil = -Infinity;
  #pauseMs = FIRST_PAUSE_MS;

  /**
   * @param {{isConnected: boolean, clientWidth: number} | undefined} element What shows the camera.
   * @param {number} cameras How many are received.
   * @param {number} now
   * @param {number} [pageWidth] On a phone, a narrow element may be the main picture.
   */
  isSmall(element, cameras, now, pageWidth = Infinity) {
    if (now < this.#weakUntil) return true;
    if (!element) return cameras > LARGE_AT_FIRST_MAX;
    // One that is not on the page may be drawn elsewhere, in any size.
    return element.isConnected && element.clientWidth <= Math.min(SMALL_UP_TO, pageWidth / 2);
  }

  /**
   * Notes the totals of the receiving connection. After a loss of packets all pictures are small for a time, which doubles
   * if the loss returns soon after it.
   * @param {{received: number, lost: number}} totals
   * @param {number} now
   */
  count(totals, now) {
    const received = totals.received - this.#counted.received;
    const lost = totals.lost - this.#counted.lost;
    if (received >= 0 && received + lost < PACKETS_MIN) return;
    this.#counted = totals;
    if (received < 0 || lost <= LOSS_MAX * (received + lost) || now < this.#weakUntil) return; // Fewer packets: it is a new connection.
    this.#pauseMs = now - this.#weakUntil < this.#pauseMs ? Math.min(LAST_PAUSE_MS, 2 * this.#pauseMs) : FIRST_PAUSE_MS;
    this.#weakUntil = now + this.#pauseMs;
  }
}

/**
 * A packet that had to be sent again was lost too, although the browser does not count it so.
 * @param {RTCPeerConnection} connection
 */
export async function packetsOf(connection) {
  const totals = { received: 0, lost: 0 };
  (await connection.getStats()).forEach(report => {
    if (report.type !== 'inbound-rtp') return;
    totals.received += report.packetsReceived ?? 0;
    totals.lost += Math.max(0, report.packetsLost ?? 0, report.retransmittedPacketsReceived ?? 0);
  });
  return totals;
}
