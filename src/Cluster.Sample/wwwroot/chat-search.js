// The chat page searches messages with the SDK's toolbar.

export { Search } from './room/inbox/search.js';
