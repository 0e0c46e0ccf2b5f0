// The roles of a room's members. The server enforces them; a page only hides what would be rejected.

/** From the lowest to the highest. */
export const ROLES = ['guest', 'member', 'moderator', 'owner'];

/**
 * A user's role after an item.
 * @param {import('../actor-cluster-client.js').Item} item
 * @param {string | null} user
 * @param {string} role
 */
export const roleAfter = ({ act = '', whom }, user, role) => (whom === user && ROLES.includes(act) ? act : role);

/**
 * @param {string} kind The kind of room.
 * @param {string} role
 */
export const mayModerate = (kind, role) => kind !== 'direct' && ROLES.indexOf(role) >= ROLES.indexOf('moderator');
