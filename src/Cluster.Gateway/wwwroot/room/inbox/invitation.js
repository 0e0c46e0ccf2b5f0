// The sentence that tells the user of an invitation.

import { run } from '../../store/client-keys.js';
import { labelOf } from '../../store/membership.js';

/** Offline, the user must still be able to answer. */
const PATIENCE_MS = 1500;

/**
 * @param {import('../../store/store.js').Store} store
 * @param {string} room
 * @param {import('../../text/words.js').Words} words
 */
export async function invitationTo({ connection }, room, words) {
  const { client, list, profiles } = connection;
  const name = labelOf(list.entryOf(room), profiles, words);
  const plain = words.t('You are invited to {name}.', { name });
  async function withInviter() {
    const { inviter } = await run(client, 'inviter', room, {});
    profiles.want(inviter);
    await profiles.loaded();
    return inviter ? words.t('{user} has invited you to {name}.', { user: profiles.nameOf(inviter, words), name }) : plain;
  }
  const named = withInviter().catch(error => {
    connection.warn('The sender of an invitation could not be read.', error);
    return plain;
  });
  return Promise.race([named, /** @type {Promise<string>} */ (new Promise(resolve => setTimeout(resolve, PATIENCE_MS, plain)))]);
}
