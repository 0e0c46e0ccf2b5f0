// For acts whose rejection the page shows itself, so that the queue need not keep it.

/**
 * @param {import('../store/store.js').Store} store
 * @param {Promise<{seq: number}>} outcome
 */
export async function reported(store, outcome) {
  try {
    return await outcome;
  } catch (error) {
    const entry = store.queue.entries.find(other => other.outcome === outcome);
    if (entry) store.queue.remove(entry);
    if (Object(error).code === 'Discarded') return { seq: 0 };
    throw error;
  }
}
