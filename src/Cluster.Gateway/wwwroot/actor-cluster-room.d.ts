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
  room?: string;
  private?: string;
  direct?: string;
  /** Space-separated URLs. The page's origin and path base by default. */
  server?: string;
  path?: string;
  'token-url'?: string;
  user?: string;
  /** Unless it is absent or `false`, messages are shown with their Markdown. */
  markdown?: boolean | '';
}

/** The events of `<actor-cluster-room>`. They bubble. */
export interface ActorClusterRoomEvents {
  'actor-cluster-items': CustomEvent<{ room: Room; items: Item[] }>;
  'actor-cluster-error': CustomEvent<{ code: ErrorCode; message: string }>;
  'actor-cluster-connection': CustomEvent<ConnectionChange>;
}

export class ActorClusterRoom extends HTMLElement {
  /** Takes precedence over the attribute `token-url`. */
  accessToken: AccessTokenCallback | null;
  /** Keeps drafts and unsent messages. `localStorage` by default; null for none. */
  storage: TextStorage | null;
  renderMessage: MessageRenderer | null;
  renderRow: RowRenderer | null;
  actions: MessageActions | null;
  /** The store that it draws. One that you set takes the place of `server`, `path`, `user`, the token and `storage`. */
  store: ChatStore | null;
  /** The element's own client on the store's connection, for further commands. Null without a room or a document. */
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
