// Types of actor-cluster-room-list.js.

import type { AccessTokenCallback, ClusterClient, OwnRoom, Room, RoomKind } from './actor-cluster-client.js';
import type { TextStorage } from './actor-cluster-outbox.js';
import type { ActorClusterRoomAttributes } from './actor-cluster-room.js';
import type { ChatStore } from './actor-cluster-store.js';

/** Returns the content of a room's button, or null for the standard one. */
export type RoomRenderer = (entry: OwnRoom, texts: { label: string; preview: string }) => Node | null | undefined;

export interface ActorClusterRoomListAttributes extends Omit<ActorClusterRoomAttributes, 'room' | 'private' | 'direct' | 'threads' | 'header'> {
  /** The id of the `<actor-cluster-room>` that shows the chosen room. */
  for?: string;
  /**
   * Adds the fields that find and create rooms and conversations, and that search messages. The list then also shows who is online, and
   * asks before it accepts an invitation. New private rooms share their history with later members.
   */
  toolbar?: boolean | '';
  /** Begins the name of each room that the toolbar creates, such as a tenant's `acme.`. At most 41 characters. */
  'room-prefix'?: string;
  /** Keeps the selected room in the fragment of the page's URL, and follows links to rooms and messages. */
  links?: boolean | '';
  /** Offers desktop notifications, by the user's choice for each room. They need an open page. */
  notifications?: boolean | '';
}

/** They bubble. The element also raises `actor-cluster-error` and `actor-cluster-connection`. */
export interface ActorClusterRoomListEvents {
  /** The user has chosen a room. `preventDefault()` keeps the former one. */
  'actor-cluster-select': CustomEvent<{ room: Room; kind: RoomKind; name: string }>;
  /** `selectedLabel` has changed. */
  'actor-cluster-label': CustomEvent<{ label: string }>;
  /** `rooms` has changed, such as for a badge. */
  'actor-cluster-rooms': CustomEvent<{ rooms: OwnRoom[] }>;
}

/**
 * The user's invitations and rooms. It lists up to 5,000 rooms, and sees changes in 1,000 of them at once, and in the
 * others within a minute. Below the list, the user chooses the notices of the selected room. A mute ends by the
 * device's clock.
 *
 * Style it with `::part`: `frame`, `rooms`, `room` (with `selected` and `unread`), `label`, `preview`, `note`,
 * `count`, `mentions`, `avatar`, `draft`, `empty`, `notify`, `status`, `unsent`, `error`, `toolbar`, `finder`, `search` and `allow`.
 */
export class ActorClusterRoomList extends HTMLElement {
  accessToken: AccessTokenCallback | null;
  /** Give it the same storage as the room element. */
  storage: TextStorage | null;
  /** The highlighted room. With `for`, it is the room of that element. */
  selected: Room | null;
  /** The title of the selected room, or the name of the conversation's other user. */
  readonly selectedLabel: string;
  readonly rooms: OwnRoom[];
  /** For a badge: the invitations, and the rooms with unread messages that are neither silent nor muted. */
  readonly unreadRooms: number;
  renderRow: RoomRenderer | null;
  store: ChatStore | null;
  /** The element's own client on the store's connection. Null outside a document. */
  readonly client: ClusterClient | null;
  /** Reads the list again. The list also does so by itself. */
  refresh(): void;
}

declare global {
  interface HTMLElementTagNameMap {
    'actor-cluster-room-list': ActorClusterRoomList;
  }

  interface GlobalEventHandlersEventMap extends ActorClusterRoomListEvents {}
}
