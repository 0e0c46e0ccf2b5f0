// Gets a user into a conference: through the lobby, or into the next meeting of one that has ended.

import { t } from '../language.js';
import { timeOf } from './names.js';

const ASK_AGAIN_MS = 3000;

/**
 * @param {import('../actor-cluster-conference.js').Conference} conference
 * @param {AbortSignal} stopped The user has stopped waiting.
 * @param {(text: string) => void} waits
 * @returns {Promise<boolean>} Whether the user is in.
 */
export async function enter(conference, stopped, waits) {
  stopped.addEventListener('abort', () => conference.leave().catch(() => {})); // The lobby also forgets a user who stops asking.
  while (!stopped.aborted) {
    try {
      await conference.join((_, starts) => waits(starts
        ? t('The conference starts on {time}. You can wait here.', { time: timeOf(starts) })
        : t('You wait until a host lets you in.')));
      break;
    } catch (error) {
      if (Object(error).code !== 'Ended') throw error;
    }
    if (await conference.reopen().catch(() => null)) continue; // Only a host can.
    waits(t('The last meeting has ended. You wait until a host starts the next one.'));
    await new Promise(resolve => setTimeout(resolve, ASK_AGAIN_MS));
  }
  return !stopped.aborted;
}
