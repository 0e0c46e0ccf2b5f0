// Simulcast: the two sizes in which a camera is sent, and which of them a receiver asks for.

const SMALL_SCALE = 3;
/** The shorter side of the small picture has at most this many pixels, whatever the camera's size. */
const SMALL_SIDE_MAX = 180;
const SMALL_BITS_PER_SECOND = 60_000;
const SMALL_FRAMES_PER_SECOND = 12;
/** An element up to this width, in CSS pixels, gets the small picture. */
const SMALL_UP_TO = 360;
/** With more cameras than this, a camera that is not on the page yet starts with the small picture. */
const LARGE_AT_FIRST_MAX = 4;
const LOSS_MAX = 0.05;
const PACKETS_MIN = 100;
const FIRST_PAUSE_MS = 15_000;
const LAST_PAUSE_MS = 240_000;

/**
 * The encodings of a camera, the large one first, as the media server expects them.
 * @param {boolean} isSimulcast
 * @param {number} scale The factor by which the large picture is reduced.
 * @param {MediaTrackSettings} [camera]
 * @returns {RTCRtpEncodingParameters[]}
 */
export function cameraEncodings(isSimulcast, scale, { width = 0, height = 0 } = {}) {
  if (!isSimulcast) return [{ scaleResolutionDownBy: scale }];
  const smallScale = scale * Math.max(SMALL_SCALE, Math.min(width, height) / SMALL_SIDE_MAX);
  return [
    { rid: 'h', scaleResolutionDownBy: scale },
    { rid: 'l', scaleResolutionDownBy: smallScale, maxBitrate: SMALL_BITS_PER_SECOND, maxFramerate: SMALL_FRAMES_PER_SECOND },
  ];
}

export class PictureSizes {
  #counted = { received: 0, lost: 0 };
  #weakUntil = -Infinity;
  #pauseMs = FIRST_PAUSE_MS;

  /**
   * @param {{isConnected: boolean, clientWidth: number} | undefined} element The element that shows the camera.
   * @param {number} cameras The number of cameras that are received.
   * @param {number} now
   * @param {number} [pageWidth] On a phone, a narrow element may be the main picture.
   */
  isSmall(element, cameras, now, pageWidth = Infinity) {
    if (now < this.#weakUntil) return true;
    if (!element) return cameras > LARGE_AT_FIRST_MAX;
    // An element that is not on the page may be drawn elsewhere, in any size.
    return element.isConnected && element.clientWidth <= Math.min(SMALL_UP_TO, pageWidth / 2);
  }

  /**
   * Records the packet totals of the receiving connection. After packet loss, all pictures are small for a period. The period doubles if
   * the loss recurs soon after it ends.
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
 * Counts a retransmitted packet as lost too, although the browser's statistics do not.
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
