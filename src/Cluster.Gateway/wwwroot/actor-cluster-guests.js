// Guest links of conferences. docs/conferences.md specifies the formats.

const SIGNATURE_BYTES = 32;

/** @param {string} token */
export function readGuestLink(token) {
  try {
    const bytes = Uint8Array.from(atob(token.trim().replaceAll('-', '+').replaceAll('_', '/')), character => character.charCodeAt(0));
    const [until, , conference] = new TextDecoder().decode(bytes.subarray(0, -SIGNATURE_BYTES)).split('\n');
    return conference && /^\d+$/.test(until) ? { conference, until: Number(until) } : null;
  } catch {
    return null;
  }
}

/**
 * @param {string} token
 * @param {string} name
 * @param {string} [secret]
 */
export function guestPass(token, name, secret = crypto.getRandomValues(new Uint32Array(5)).join('-')) {
  const encoded = btoa(String.fromCharCode(...new TextEncoder().encode(name.slice(0, 200))));
  return `${token.trim()}.${secret}.${encoded.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
}

/** @param {string} user */
export function guestNameOf(user) {
  return /^(.+) \(guest [\w-]{11}\)$/su.exec(user)?.[1] ?? null;
}
