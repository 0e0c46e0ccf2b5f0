// The chat page shows a room's details in the SDK's panel.

export { Details as About } from './room/details/details.js';
