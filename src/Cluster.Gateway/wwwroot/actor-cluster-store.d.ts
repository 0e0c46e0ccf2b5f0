// Types of actor-cluster-store.js. docs/store.md describes how they work together.

import type {
  AccessTokenCallback, Availability, ClusterClient, ClusterClientOptions, ErrorCode, Json, NotifyLevel, PersonStatus, Role, Room,
  RoomAction, RoomFile, RoomKind, Sequenced,
} from './actor-cluster-client.js';
import type { TextStorage } from './actor-cluster-outbox.js';

export interface StoreOptions {
  /** The nodes' URLs. The page's origin by default. */
  server?: string | readonly string[] | null;
  /** The path that the server passed to `MapClusterGateway`. `/ws` by default. */
  path?: string | null;
  /** The access token, or a callback that returns the current one. Without it and `tokenUrl`, the site's cookie signs in. */
  token?: AccessTokenCallback | string | null;
  /** A route of your own that returns the token. */
  tokenUrl?: string | null;
  /** Sent as `?user=`, for servers that trust it. */
  user?: string | null;
  /** Keeps drafts and the queue. `localStorage` by default; null for none. */
  storage?: TextStorage | null;
  /** Names the server in the storage. By default `server` and `path` do, so a change of those leaves drafts and the queue behind. */
  storageScope?: string | null;
  /** The language of labels and reasons. The browser's by default. It also changes that of a store that is open. */
  language?: string;
  /** The WebSocket class, where there is no global one. */
  WebSocket?: ClusterClientOptions['WebSocket'];
}

/** A public room by its name, a private one by its id, a direct conversation by the other user's id, or a room's `id`. */
export type RoomAddress = { room: string } | { private: string } | { direct: string } | Room;

/** A message's sequence number, or a key while the message is in the queue. */
export type MessageId = number | string;

/** A value that changes. Its members need no `this`. */
export interface Source<Snapshot> {
  /** Immutable. It stays the same object until something in it changes, and so does each of its parts. */
  readonly snapshot: Snapshot;
  /** Calls the listener after each change, until the result is called. The store loads a value only while it has a subscriber. */
  readonly subscribe: (listener: (snapshot: Snapshot) => void) => () => void;
}

export interface Failure {
  readonly code: ErrorCode;
  /** For users, in the store's language. */
  readonly reason: string;
  /** For developers. */
  readonly message: string;
}

export interface Rejection extends Failure {
  /** False if the same act would be rejected again. */
  readonly canRetry: boolean;
  /** The outcome is unknown, so the user should look before they retry. */
  readonly mayHaveArrived: boolean;
}

export interface Profile {
  /** Empty for the server. */
  readonly id: string;
  /** The display name. Until it has loaded, it is the id, or "…" in place of a GUID. */
  readonly name: string;
  readonly avatarUrl: string | null;
  readonly isBot: boolean;
  readonly isMe: boolean;
}

export interface Reaction {
  readonly emoji: string;
  readonly users: readonly Profile[];
  readonly isMine: boolean;
}

interface MessageContents<Data> {
  readonly kind: 'message';
  /** For a framework's lists. Unlike `id`, it stays the same when the message is sent. */
  readonly key: string;
  readonly author: Profile;
  /** Unix time in milliseconds. */
  readonly at: number;
  /** It grows while `stream` is `open`, and is empty once the message is deleted. */
  readonly text: string;
  readonly type: string;
  /** It comes from another client: check its shape before you use it. */
  readonly data: Data | undefined;
  /** Their ids are empty until the message is sent. */
  readonly files: readonly Readonly<RoomFile>[];
  readonly reactions: readonly Reaction[];
  /** The first message of the thread to which this one is a reply. */
  readonly thread: number | null;
  /** The message of that thread that it answers. */
  readonly answers: number | null;
  /** Whether the author of a reply wants it shown in the room too. */
  readonly inRoom: boolean;
  readonly isEdited: boolean;
  readonly isDeleted: boolean;
  readonly isSystem: boolean;
  readonly mentionsMe: boolean;
  readonly stream: 'open' | 'complete' | 'stopped' | 'interrupted' | null;
  /** From 0 to 1 while its files are uploaded. */
  readonly progress: number | null;
}

export type MessageRow<Data = Json> = MessageContents<Data> & (
  | { readonly state: 'sent'; readonly id: number; readonly seq: number; readonly rejection: null }
  | { readonly state: 'waiting'; readonly id: string; readonly seq: null; readonly rejection: null }
  | { readonly state: 'rejected'; readonly id: string; readonly seq: null; readonly rejection: Rejection });

/** Something else that has happened in a room, such as a join. */
export interface EventRow {
  readonly kind: 'event';
  readonly key: string;
  readonly id: number;
  readonly seq: number;
  readonly at: number;
  /** Such as `joined`, `left`, `invite` or `topic`. */
  readonly event: string;
  readonly user: Profile;
  readonly whom: Profile | null;
  /** A sentence in the store's language. */
  readonly text: string;
}

export type Row<Data = Json> = MessageRow<Data> | EventRow;

interface RoomFacts {
  /** Pass it to `store.room`. */
  readonly id: Room;
  readonly kind: RoomKind;
  /** A public room's name, a private room's id, or the other user's id. */
  readonly name: string;
  /** What to call the room: its title, its name, or the other user's name. */
  readonly label: string;
  readonly title: string;
  readonly role: Role | '';
  readonly unread: number;
  readonly notify: NotifyLevel;
  /** Unix time in milliseconds. It may have passed. */
  readonly mutedUntil: number | null;
}

export interface RoomEntry extends RoomFacts {
  readonly type: string;
  /** `join()` accepts the invitation, and `leave()` declines it. */
  readonly isInvited: boolean;
  /** How many of the unread messages mention the user. */
  readonly mentions: number;
  /** The time of the last activity. */
  readonly at: number;
  /** The newest message, with at most 200 characters and one file, and without data and reactions. */
  readonly last: MessageRow | null;
}

export interface RoomsSnapshot {
  /** Invitations come first, and then the rooms with the newest messages. */
  readonly rooms: readonly RoomEntry[];
  readonly isLoaded: boolean;
  readonly failure: Failure | null;
}

export interface RoomSnapshot<Data = Json> extends RoomFacts {
  /** `ended`: the user cannot read the room. If the `failure` has the code `NotInRoom`, `join()` may help. */
  readonly status: 'loading' | 'ready' | 'ended';
  /** Why the room has ended, or why the last page could not be loaded. */
  readonly failure: Failure | null;
  readonly topic: string;
  /** Their number. */
  readonly members: number | null;
  readonly mayModerate: boolean;
  /** The loaded messages, the oldest first, and then the user's waiting and rejected ones. */
  readonly messages: readonly MessageRow<Data>[];
  /** The same with the events between them. */
  readonly rows: readonly Row<Data>[];
  readonly pinned: readonly MessageRow<Data>[];
  readonly hasEarlier: boolean;
  /** The rows do not reach the room's end. */
  readonly hasLater: boolean;
  /** A page of history is on its way. */
  readonly isLoading: boolean;
  /** The first message that was unread when the room was opened. */
  readonly firstUnread: number | null;
  readonly typing: readonly Profile[];
  /** Each other member at the user's last message that they have read, if the server has receipts turned on. */
  readonly receipts: readonly { readonly seq: number; readonly users: readonly Profile[] }[];
  /** In a direct conversation: the user has blocked the other. */
  readonly isBlocked: boolean;
  readonly draft: string;
}

export interface ThreadSnapshot<Data = Json> {
  /** `ended`: the thread does not exist for this user. Its draft is then in the room's. */
  readonly status: 'loading' | 'ready' | 'ended';
  /** Why it could not be loaded. `loadEarlier()` tries again. */
  readonly failure: Failure | null;
  /** The first message and its replies. */
  readonly messages: readonly MessageRow<Data>[];
  readonly hasEarlier: boolean;
  readonly draft: string;
}

export interface SendOptions {
  files?: ArrayLike<File> | null;
  type?: string;
  data?: {};
  /** The message that this one answers. It joins that message's thread. */
  replyTo?: number | null;
  /** Shows a reply in the room too, in elements that keep threads apart. */
  inRoom?: boolean;
}

/**
 * Settles when the server has accepted or rejected the act. You need not wait for it: the snapshots show both.
 * It fails with `Discarded` if the act was cancelled, or another tab has sent it.
 */
export type Outcome = Promise<Sequenced>;

export interface ThreadActions {
  /** It clears the draft if that is this text. A blank text without files, type and data is not sent. */
  readonly send: (text: string, options?: SendOptions) => Outcome;
  /** Stores the text box's content, and tells the others that the user is typing. */
  readonly setDraft: (text: string) => void;
  readonly loadEarlier: () => void;
}

/**
 * Those with an `Outcome` show at once and go through the queue. They throw if the queue is full, the store is closed,
 * or it has ended with `OtherUser`.
 */
export interface RoomActions extends ThreadActions {
  /** It also marks as read what the store has received of the room, and shows its end. */
  readonly send: (text: string, options?: SendOptions) => Outcome;
  /** A waiting message keeps its place, and a rejected one is sent again. A text that would leave it blank is ignored. */
  readonly edit: (id: MessageId, text: string, options?: { data?: {} }) => Outcome;
  /** A waiting or rejected message is cancelled. */
  readonly delete: (id: MessageId) => Outcome;
  readonly react: (seq: number, emoji: string, isOn?: boolean) => Outcome;
  readonly pin: (seq: number, isOn?: boolean) => Outcome;
  /** Ends a message that is being streamed. */
  readonly stop: (seq: number) => Outcome;
  /** The user has seen the rows up to this one, or all loaded rows. */
  readonly markRead: (seq?: number) => void;
  /** Marks the whole room as read, whether or not it is loaded. */
  readonly markAllRead: () => void;
  /** An `until` of 0 ends a mute. */
  readonly setNotify: (choice: { level?: NotifyLevel | 'default'; until?: Date | number }) => Outcome;
  /** It creates a public room that does not exist. */
  readonly join: () => Outcome;
  /** A direct conversation is only hidden from the list. */
  readonly leave: () => Outcome;
  /** Invites, removes or bans the user `whom`, changes their role, or sets the title or topic to `text`. */
  readonly manage: (action: RoomAction, options?: { whom?: string; text?: string }) => Outcome;
  /** Blocks the other user of a direct conversation. */
  readonly block: (isOn?: boolean) => Outcome;
  readonly loadLater: () => void;
  /** Loads the rows around a message, however old it is. */
  readonly showMessage: (seq: number) => void;
  readonly showNewest: () => void;
  /** The members whose names begin with a text, the best match first. `mention` is what to put into the message. */
  readonly findPeople: (text: string) => Promise<(Profile & { mention: string })[]>;
  /** A download URL that is valid for a minute. */
  readonly fileUrl: (id: string) => Promise<string>;
}

export interface ThreadHandle<Data = Json> extends Source<ThreadSnapshot<Data>>, ThreadActions {}

export interface RoomHandle<Data = Json> extends Source<RoomSnapshot<Data>>, RoomActions {
  /** The thread that begins with a message. */
  readonly thread: (seq: number) => ThreadHandle<Data>;
}

export type ActKind =
  | 'send' | 'edit' | 'delete' | 'react' | 'pin' | 'stop' | 'notify' | 'join' | 'create' | 'leave' | 'manage' | 'block' | 'status';

/** Something that the user has done, and that waits or was rejected. */
export interface QueuedAct {
  /** For a message, this is also the `id` of its row. */
  readonly id: string;
  readonly kind: ActKind;
  /** Empty for `status`. */
  readonly room: Room;
  readonly roomLabel: string;
  /** The message that it changes. */
  readonly seq: number | null;
  /** Its text, emoji or title. */
  readonly text: string;
  /**
   * False before the page's first connection, and if the storage is off, full or forbidden. The act then lasts only as long as the page.
   */
  readonly isStored: boolean;
  /** Null while it waits. */
  readonly rejection: Rejection | null;
}

export interface ConnectionSnapshot {
  /** While it is `offline`, the store keeps trying. After `ended`, as when the user is signed out, it waits for `reconnect()`. */
  readonly status: 'connecting' | 'connected' | 'offline' | 'ended';
  /** Null until the first connection. */
  readonly me: Profile | null;
  readonly failure: Failure | null;
  /** The server has left something unanswered for 5 s. */
  readonly isSlow: boolean;
  /** The size of the largest file that the server accepts; Infinity if it has not said. */
  readonly fileBytesMax: number;
}

export interface ChatStore {
  readonly connection: Source<ConnectionSnapshot>;
  readonly rooms: Source<RoomsSnapshot>;
  /**
   * The oldest first. Read positions are left out. Beyond 200 messages or 1,000 other acts, an action throws `TooManyWaiting`. An act is
   * rejected as `Outdated` after 23 hours. A tab that has only lost its connection keeps its acts, and later ones that depend on them wait.
   * After a tab has crashed during an upload, later messages of that room wait for 90 s. A message that waits for over 3 s, for a room that
   * its page has not seen, is rejected if that name ever had a deleted room.
   */
  readonly queue: Source<readonly QueuedAct[]>;
  /** Showing a room does not join it. `Data` is the type of your messages' `data`. */
  readonly room: <Data = Json>(address: RoomAddress) => RoomHandle<Data>;
  readonly profile: (user: string) => Source<Profile>;
  /** Null until the server has said. */
  readonly presence: (user: string) => Source<Readonly<PersonStatus> | null>;
  /**
   * Returns the `id` of a new private room, which can be used at once. While one with this title waits, it returns that one.
   * Its name is the `prefix`, such as a tenant's `acme.` of at most 41 characters, and random ones.
   */
  readonly createRoom: (options: { title: string; topic?: string; sharedHistory?: boolean; prefix?: string }) => Room;
  /** With the text `null`, the stored text stays. */
  readonly setStatus: (show: Availability, text?: string | null) => Outcome;
  /** Removes an act from the queue. If the server may have it already, a message is deleted, and another act takes effect. */
  readonly cancel: (id: string) => void;
  /** Queues a rejected act again. */
  readonly retry: (id: string) => void;
  /** For other commands, such as searches. It uses the store's connection. Read it anew for each use. */
  readonly client: ClusterClient;
  /**
   * Replaces the connection, as after a sign-in. The server may then name another user. If it does so without this call, the store ends
   * with `OtherUser`, and no longer shows the rooms and texts.
   */
  readonly reconnect: () => void;
  /** Ends the store for all that use it. The queue and the drafts stay in the storage. */
  readonly close: () => void;
}

/** Connects, and returns the page's store. The same `server`, `path`, `user`, `storage` and token source give the same store. */
export function openStore(options?: StoreOptions): ChatStore;

export {};
