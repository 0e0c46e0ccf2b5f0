// The chat page says in the SDK's words how available people are.

export { presenceOf } from './room/presence.js';
