// Types of actor-cluster-room.js.

import type {
  AccessTokenCallback, ClusterClient, ConnectionChange, ErrorCode, Item, Message, MessageContent, Room, Sequenced,
} from './actor-cluster-client.js';
import type { TextStorage } from './actor-cluster-outbox.js';
import type { ChatStore } from './actor-cluster-store.js';

/** Returns the content of a message, or null for its text. Build it from text nodes: the item comes from another user. */
export type MessageRenderer = (item: Message) => Node | null | undefined;

/**
 * Returns the content of the row of a message or of another event, or null for the standard one. `name` is that of the item's user.
 * `standard` has the standard content, which you can place within your own.
 */
export type RowRenderer = (item: Item, row: { name: string; standard: DocumentFragment }) => Node | null | undefined;

/** Returns the actions to add to a message's menu. It is called when the user opens that menu. */
export type MessageActions = (item: Message) => readonly { label: string; run: () => void }[] | null | undefined;

/** The attributes of `<actor-cluster-room>`, for JSX typings. */
export interface ActorClusterRoomAttributes {
  /**
   * Set exactly one of `room`, `private` and `direct`; the element waits until you do. It joins a room when it first shows it to a user in
   * this browser. If the user leaves later, it offers a button to join again.
   */
  room?: string;
  private?: string;
  direct?: string;
  /** Space-separated URLs. The page's origin and path base by default. */
  server?: string;
  path?: string;
  /** After a failing status other than 401 and 403, the element shows that status and keeps trying. */
  'token-url'?: string;
  /** The store's option `storageScope`. */
  'storage-scope'?: string;
  user?: string;
  /** Unless it is absent or `false`, messages are shown with their Markdown. Otherwise only URLs and mentions are highlighted. */
  markdown?: boolean | '';
  /** Replies stay in their threads, except those that are also sent to the room. One that concerns the user shows as a short line. */
  threads?: boolean | '';
  /** Shows the room's name and topic, and a panel with its members, invitations and settings. The slots `start` and `end` are in it. */
  header?: boolean | '';
  /** Offers links to the room and its messages, which a list with the same attribute follows. Back then closes an open panel. */
  links?: boolean | '';
}

/** The events of `<actor-cluster-room>`. They bubble. */
export interface ActorClusterRoomEvents {
  /** New items have arrived. Loading history does not raise it. */
  'actor-cluster-items': CustomEvent<{ room: Room; items: Item[] }>;
  'actor-cluster-error': CustomEvent<{ code: ErrorCode; message: string }>;
  'actor-cluster-connection': CustomEvent<ConnectionChange>;
  /** The user has left, hidden or deleted the room in the header's panel. Choosing a member there raises `actor-cluster-select`. */
  'actor-cluster-left': CustomEvent<{ room: Room }>;
}

/**
 * Its properties may be set before the module has loaded. Elements with the same settings share a connection, which closes with the last of
 * them, once the queue is empty or a minute has passed; the user stays a member. The browser asks before it leaves a page with waiting
 * acts. Messages do not count as read while the window has no focus (in a frame of another origin: the frame), or while the page hides,
 * clips or covers the element, or gives it `inert` or `pointer-events: none`. The element cannot detect a cover that leaves its middle
 * free, lets clicks through, or lies outside its frame or window; set `hidden` on it then.
 */
export class ActorClusterRoom extends HTMLElement {
  /**
   * Takes precedence over the attribute `token-url`. Replacing it causes a reconnect only at the next change of rooms, so pass the same
   * function in each render.
   */
  accessToken: AccessTokenCallback | null;
  /** Keeps drafts and unsent messages. `localStorage` by default; null for none. */
  storage: TextStorage | null;
  /** Called whenever a message is drawn. If it throws, the message's text is shown. */
  renderMessage: MessageRenderer | null;
  renderRow: RowRenderer | null;
  actions: MessageActions | null;
  /** The store that it draws. One that you set takes the place of `server`, `path`, `user`, the token and `storage`. */
  store: ChatStore | null;
  /**
   * The element's own client on the store's connection, for further commands. Null without a room or a document. A changed attribute or a
   * failed first connection replaces it, so read it again on each `actor-cluster-connection` event. Its pending calls then fail with
   * `Disposed`, and may have taken effect.
   */
  readonly client: ClusterClient | null;
  /** Sends a message as the user. Resolves when it is on stable storage. */
  send(text: string, content?: MessageContent): Promise<Sequenced>;
  /** Opens the room at a message, however old it is. It may be called before the element has connected. */
  showMessage(seq: number): void;
  /** Joins the room unless the user is in it, as after a removal, and reconnects if the connection has ended. */
  reopen(): void;
  /** Puts the cursor into the text box. */
  focus(): void;
}

declare global {
  interface HTMLElementTagNameMap {
    'actor-cluster-room': ActorClusterRoom;
  }

  interface GlobalEventHandlersEventMap extends ActorClusterRoomEvents {}
}
