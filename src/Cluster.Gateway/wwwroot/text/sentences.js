// Says what has happened in a room, such as a join or a new topic.

/**
 * @template {Node | string} Value
 * @param {import('../actor-cluster-client.js').Item} item
 * @param {{user: Value, whom: Value, text: Value}} values
 * @param {import('./words.js').Words} words
 */
export function sentenceOf({ kind, user, act, whom, text, off, joined, left, sharedHistory, upTo }, values, { tNodes }) {
  switch (act ?? kind) {
    case 'digest': return tNodes('{joined} joined, {left} left', { joined, left });
    case 'created': return sharedHistory
      ? tNodes('{user} made the room. Whoever is invited can read all of its messages.', values) : tNodes('{user} made the room', values);
    case 'joined': return tNodes('{user} joined', values);
    case 'left': return tNodes('{user} left', values);
    case 'blocked': return off ? tNodes('{user} ended the block', values) : tNodes('{user} blocked further messages', values);
    case 'pinned': return off ? tNodes('{user} unpinned a message', values) : tNodes('{user} pinned a message', values);
    case 'erased':
      return upTo ? tNodes('Earlier messages are hidden from one of you', {})
        : tNodes('A member’s account and messages were deleted', {});
    case 'invite': return tNodes('{user} invited {whom}', values);
    case 'remove': return whom === user ? tNodes('{user} declined the invitation', values) : tNodes('{user} removed {whom}', values);
    case 'ban': return user ? tNodes('{user} banned {whom}', values) : tNodes('{whom} was banned', values);
    case 'forgive': return tNodes('{user} lifted the ban on {whom}', values);
    case 'owner': return tNodes('{user} made {whom} an owner', values);
    case 'moderator': return tNodes('{user} made {whom} a moderator', values);
    case 'member': return tNodes('{user} made {whom} a plain member', values);
    case 'guest': return tNodes('{user} made {whom} a guest', values);
    case 'title': return text ? tNodes('{user} calls the room “{text}”', values) : tNodes('{user} changed the title', values);
    case 'topic': return text ? tNodes('{user} set the topic “{text}”', values) : tNodes('{user} changed the topic', values);
    case 'close': return tNodes('{user} closed the room', values);
    case 'open': return tNodes('{user} opened the room', values);
    default: return tNodes('{user} changed something', values);
  }
}
