// The keyboard navigation of the chat page's lists is that of the SDK.

export { byArrows } from './room/keys.js';
