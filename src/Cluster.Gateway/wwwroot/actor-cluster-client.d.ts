// Types of actor-cluster-client.js. docs/client-protocol.md specifies the commands, their limits and their errors.

export type Json = string | number | boolean | null | readonly Json[] | { readonly [key: string]: Json | undefined };

/** The name of a public room, or the result of `privateRoom`, `directRoom` or `conferenceKey`. */
export type Room = string;
export type RoomKind = 'room' | 'private' | 'direct' | 'conference';
export type Role = 'owner' | 'moderator' | 'member' | 'guest';
export type RoomAction = Role | 'invite' | 'remove' | 'ban' | 'forgive' | 'title' | 'topic' | 'close' | 'open';
export type Availability = 'available' | 'away' | 'busy' | 'doNotDisturb' | 'invisible';
export type NotifyLevel = 'all' | 'mentions' | 'none';
export type MediaKind = 'audio' | 'camera' | 'screen';

/** Any text is allowed where newer servers may add values. */
type Open<Known extends string> = Known | (string & {});

export type ItemKind = Open<
  | 'message' | 'edited' | 'deleted' | 'reacted' | 'pinned' | 'created' | 'joined' | 'left' | 'digest' | 'did' | 'data' | 'blocked'
  | 'erased' | 'scheduled' | 'waits' | 'placed' | 'assigned' | 'roomDeleted'>;

export type ErrorCode = Open<
  | 'NoUser' | 'OtherUser' | 'Expired' | 'ForeignOrigin' | 'Unreachable' | 'Disposed' | 'ClientReset' | 'HandlerFailed' | 'TooManyWaiting'
  | 'Blocked' | 'OtherDevice' | 'LinkRevoked' | 'RoomDeleted' | 'FileUnreadable' | 'FilesLost' | 'Outdated' | 'Discarded'
  | 'BadCommand' | 'BadRoomName' | 'FrameTooLong' | 'NotSupported' | 'NotInRoom' | 'NotInvited' | 'NotAllowed' | 'Removed' | 'Closed'
  | 'RoomExists' | 'RoomFull' | 'NoSuchMessage' | 'NoSuchFile' | 'FileTooLarge' | 'TextTooLong' | 'UnknownUser' | 'DataTooLarge'
  | 'DataTooDeep' | 'Filtered' | 'FilterFailed' | 'Rejected' | 'UnknownCommand' | 'BadData' | 'TooManyEntities' | 'Faulted'>;

/** Returns the user's token, or nothing to connect without one. The signal is aborted when the client stops waiting. */
export type AccessTokenCallback = (signal: AbortSignal) => string | null | undefined | Promise<string | null | undefined>;

export interface SessionOptions {
  /** The nodes' HTTP or HTTPS URLs in failover order. Their paths and queries are kept. */
  hosts: readonly string[];
  /** The time for a host to accept the socket, and again to welcome the client. 2,000 by default, doubled each round. */
  connectTimeoutMs?: number;
  /** Rounds over all hosts after which the first connect fails. 8 by default. */
  connectRoundsMax?: number;
  /** The most missed items that a room delivers after a reconnect, 0 to 500. All by default. */
  newestMax?: number | null;
  /** When the user reads on another device, call `onRead` and not `onRooms`. False by default. */
  reads?: boolean;
  /** Commands in flight. 128 by default. */
  unansweredMax?: number;
  /** Commands that may wait for a connection. 1,000 by default. */
  waitingMax?: number;
  /** Items of a room that are held while a gap is filled. 1,024 by default. */
  heldItemsMax?: number;
}

export interface ClusterClientOptions extends SessionOptions {
  /** The path that the server passed to `MapClusterGateway`. `/ws` by default. */
  path?: string;
  /**
   * Called before each connection attempt, within `connectTimeoutMs`, and after 80 % of a token's lifetime, within 10 s. A renewal that
   * fails, or brings no later expiry, is retried after 250 ms; that pause doubles up to 30 s.
   */
  accessToken?: AccessTokenCallback | null;
  /** Sent as `?user=`, for servers that trust it. */
  user?: string | null;
  /** Another client of the same user and cluster. This one starts with its hosts, and falls back on its last token. */
  predecessor?: ClusterClient;
  /** The WebSocket class, where there is no global one. */
  WebSocket?: new (url: string, protocols?: string[]) => object;
}

/** For a reply or an edit that is sent long after the user has chosen its message. */
export interface Targeted {
  /** That message. If a rollback of the database has lost it, the command fails with `NoSuchMessage`. */
  asOf?: { seq: number; at: number };
}

/** The application's own type and data of a message or room. */
export interface MessageContent {
  /** At most 64 characters. */
  type?: string;
  /** A value that `JSON.stringify` turns into at most 8,192 bytes and 16 levels. Not null. */
  data?: {};
}

export interface RoomFile {
  id: string;
  name: string;
  type: string;
  bytes: number;
  /** The id of a small copy of a picture, which `file` takes too. Its sender has made it, and has given the picture's size in pixels. */
  thumbnail?: string;
  width?: number;
  height?: number;
}

/** An item of a room's stream. It covers the sequence numbers `from` to `seq`. */
export interface Item {
  from: number;
  seq: number;
  kind: ItemKind;
  /** Empty in digests and system messages. */
  user: string;
  /** Null only in an `edited` item that a later change has superseded. */
  text: string | null;
  /** Unix time in milliseconds. */
  at: number;
  /** The counts of a digest. */
  joined: number;
  left: number;
  members: number;
  type?: string;
  /** It comes from another client: check its shape before you use it. */
  data?: Json;
  system?: true;
  /** On `created`: members may read what precedes their join. */
  sharedHistory?: true;
  reply?: number;
  /** The message that this one answers, within the thread that begins with `reply`. */
  answers?: number;
  /** A reply that is shown in the room too, where threads are kept apart. */
  inRoom?: true;
  /** The item that ended a streamed message. The message is unread until the read position reaches it. */
  endSeq?: number;
  edited?: boolean;
  deleted?: boolean;
  /** Set on a streamed message, and on the `edited` item that ends it with its whole text. */
  stream?: 'open' | 'complete' | 'stopped' | 'interrupted';
  reactions?: Record<string, string[]>;
  files?: RoomFile[];
  /** The message that an edit, deletion, reaction or pin refers to. */
  of?: number;
  off?: boolean;
  act?: string;
  whom?: string;
  media?: MediaKind[];
  node?: string | null;
  /** In a webinar: whether the participants see `whom` by name from now on. */
  listed?: boolean;
  /** In an `erased` item: the user stays, but cannot read up to this item. */
  upTo?: number;
}

export interface Message extends Item {
  kind: 'message';
  text: string;
  /** The sequence number of the message that this one replies to, or 0. */
  reply: number;
  edited: boolean;
  deleted: boolean;
  reactions: Record<string, string[]>;
  files: RoomFile[];
}

export interface OpenReport {
  report: number;
  at: number;
  /** Empty for a conversation, whose `users` are given instead. */
  room: Room;
  users?: string[];
  title?: string;
  /** The reported user. */
  user: string;
  /** Empty once they are erased. */
  reporter: string;
  reason: string;
  /** The message as it was when it was reported; absent for a report of a user. */
  item?: Message;
  /** The message has been deleted since, or has expired. */
  gone?: true;
  /** How many open reports this message or member has, if several. The first five are listed. */
  count?: number;
}

export interface ReportDecision {
  /** Deletes the reported message. */
  delete?: boolean;
  /** Bans the user from the report's room, and from each room that the removal covers. */
  ban?: boolean;
  /** Deletes all of the user's messages from `since` to `until` (Unix time in ms), in each room that the moderator moderates. */
  remove?: boolean;
  since?: number;
  until?: number;
  /** What the reported user is told. */
  reason?: string;
}

/** The decision of an own report has `report` and `upheld`. One against the user has the decision's fields, and a deleted message. */
export interface ReportOutcome extends ReportDecision {
  at: number;
  room: Room;
  title?: string;
  user: string;
  report?: number;
  upheld?: boolean;
  item?: Message;
}

/** The sequence number of a command's effect; 0 if nothing changed. */
export interface Sequenced { seq: number }
/** `stored`: the room as lists and read positions name it, if it was joined by another spelling. */
export interface Joined extends Sequenced { members: number; head: number; after: number; stored?: Room }
export interface HistoryPage { items: Item[]; head: number; begins: number; stale: boolean }
export interface SearchPage {
  found: { room: Room; item: Message }[];
  /** Pass it to get the next page; 0 on the last page. A short page need not be the last. */
  before: number;
  /** The server's index is off, so only the newest messages were searched. */
  partial?: true;
}
export interface SearchOptions { room?: Room; author?: string; since?: Date | number; until?: Date | number; before?: number; limit?: number }
export interface ListedRoom { room: string; title: string; topic: string; type: string; members: number; head: number }
/** `admin`: the user has an owner's permissions here, whatever their role. */
export interface RoomInfo { title: string; topic: string; type: string; data?: Json; members: number; head: number; admin?: true }
/** `locked`: the user cannot sign in. `ambiguous`: another user's name looks the same, so show the id too. */
export interface UserProfile {
  user: string; displayName: string; avatarUrl?: string; locked?: true; ambiguous?: true; bot?: true;
  /** The user directory does not know the id, which is usually an imported author's. */
  noAccount?: true;
  /** The id that a later import has given to that person. */
  successor?: string;
}
export interface PersonStatus { user: string; online: boolean; show: Availability; text: string; seen: number }
export interface Server { name: string; url: string; description?: string }

export interface OwnRoom {
  room: Room;
  title: string;
  type: string;
  role: Role | '';
  invited: boolean;
  since: number;
  head: number;
  read: number;
  unread: number;
  /** How many of the unread messages mention the user; absent for none. */
  mentions?: number;
  /** Absent for the default: `mentions` in a public room, and `all` elsewhere. */
  notify?: NotifyLevel;
  /** Unix time in milliseconds. */
  mutedUntil?: number;
  /** With `withLast`: the newest message, shortened. */
  last?: Message;
  at: number;
}

/** A committed event of one of the application's entities. */
export interface EntityEvent {
  /** The sequence number, which counts from 1 without gaps. */
  seq: number;
  /** Unix time in milliseconds. */
  at: number;
  /** The user whose command caused the event; null for the application itself, and for a timer. */
  user: string | null;
  /** The name in its `JsonDerivedType`. */
  name: string;
  data: Json;
}

/** One of the application's entities. The server's `IEntityPolicy` decides who may use it. */
export interface Entity<State = Json> {
  /**
   * Resolves when the command's events are on stable storage. It takes effect once, through any reconnect. If the rules reject it,
   * the error's code is `Rejected`, and its message is their reason. Await it before sending a command that must come after it.
   * JavaScript rounds integers above 2^53 and decimals with more than 15 digits, so send those as text. `NaN`, `Infinity`, an invalid
   * `Date` and built-in objects that JSON would empty, such as a `Map` or a `Blob`, are rejected.
   */
  send(name: string, data?: {}): Promise<Sequenced>;
  /** Returns the state, which reflects every command acknowledged so far, and the `seq` of its newest event. */
  get(): Promise<{ state: State; seq: number }>;
  /**
   * Delivers the events after the `seq` `after`, in order and each once, through any reconnect. A handler that throws ends the client.
   * An `async` handler is not awaited, so it must catch its own errors. Events of an older shape come in their current shape.
   * Resolves when `signal` is aborted. Rejects if the server denies or ends the stream, or the client ends.
   * `onRewound`: the database was rolled back, so drop the events after `after`.
   */
  follow(
    after: number,
    onEvent: (event: EntityEvent) => void,
    options?: { signal?: AbortSignal; onRewound?: (after: number) => void },
  ): Promise<void>;
}

export type ConnectionChange =
  | { state: 'connected'; node: string; resumed: boolean }
  | { state: 'lost' | 'goAway'; reason: string }
  | { state: 'attemptFailed'; host: string; reason: string }
  | { state: 'frameRefused'; code: ErrorCode; message: string }
  | { state: 'ended'; code: ErrorCode; reason: string };

export class ClusterClientError extends Error {
  constructor(code: ErrorCode, message: string, options?: { cause?: unknown });
  code: ErrorCode;
  /** With `Waiting`: when the conference opens, as Unix time in milliseconds. Undefined if it has opened. */
  starts?: number;
}

/** Fails over and resumes without losing, duplicating or reordering items. Commands reject with a `ClusterClientError`. */
export class ClusterClient {
  constructor(options: ClusterClientOptions);

  /** In order, each item once. A handler that throws ends the client. */
  onItems: (room: Room, items: Item[]) => void;
  /** Items up to `after` were left out because they have expired, or because of `newestMax`. */
  onSkipped: (room: Room, after: number) => void;
  /** The database was rolled back: drop the items after `after`. */
  onRewound: (room: Room, after: number) => void;
  /** Reports the text so far of a message that is being streamed. It is also called after a join or a reconnect. */
  onGrowth: (room: Room, seq: number, text: string) => void;
  onTyping: (room: Room, user: string) => void;
  /** The result of `rooms()` has changed. */
  onRooms: () => void;
  /** With the option `reads`: the user has read elsewhere. The counts are as of the item `head`. Ignore a `read` that is not above yours. */
  onRead: (position: { room: Room; head: number; read: number; unread: number; mentions: number }) => void;
  /** These profiles have changed since `users()` returned them. Call `users()` again, and also after a reconnect. */
  onProfiles: (users: string[]) => void;
  /** Called only after `receipts()` on the same connection. Keep the highest `read` of each user. */
  onReceipt: (receipt: { room: Room; user: string; read: number }) => void;
  onPeople: (people: PersonStatus[]) => void;
  onRoomEnded: (room: Room, code: ErrorCode, message: string) => void;
  onConnection: (change: ConnectionChange) => void;

  /** Empty while there is no connection. */
  readonly node: string;
  readonly user: string | null;
  readonly servers: Server[];
  readonly clientId: string;
  readonly failOvers: number;
  /** Whether the client was closed or has given up. */
  readonly hasEnded: boolean;
  /** Where the stream of a room stands, for an outbox to store with a message. */
  seenIn(room: Room): { seenSeq?: number; seenAt?: number };

  /** Resolves at the first welcome. The client then stays connected until `close()`. */
  connect(): Promise<void>;
  close(): void;
  ping(): Promise<Sequenced>;

  create(room: Room, options?: MessageContent & { title?: string; topic?: string; sharedHistory?: boolean }): Promise<Joined>;
  /** For owners, if the server allows it. */
  deleteRoom(room: Room): Promise<Sequenced>;
  /** The members' read positions. Fails with `NotAllowed` unless the server has turned receipts on. */
  receipts(room: Room): Promise<{ receipts: { user: string; read: number }[] }>;
  /** Chooses the user's notices, mutes the room until a time, or both. An `until` of 0 ends a mute. */
  notify(room: Room, choice: { level?: NotifyLevel | 'default'; until?: Date | number }): Promise<Sequenced>;
  /** `newest`: how many earlier items the stream starts with, 0 to 500. Without it, it starts at the user's first join. */
  join(room: Room, options?: { newest?: number }): Promise<Joined>;
  /** Like `join`, but fails with `NotInRoom` instead of making the user a member. `newest` is 0 by default. */
  subscribe(room: Room, options?: { newest?: number }): Promise<Joined>;
  /** Ends a chat room's stream, and keeps the membership. Await the room's join first. */
  unsubscribe(room: Room): Promise<Sequenced>;
  /** A direct conversation is only hidden, and with `upTo` only if it has no message after that item. */
  leave(room: Room, options?: { upTo?: number }): Promise<Sequenced>;
  do(room: Room, act: RoomAction, options?: { whom?: string; text?: string }): Promise<Sequenced>;
  /** Replaces the room's type and data. An omitted field is cleared. */
  setData(room: Room, content?: MessageContent): Promise<Sequenced>;
  info(room: Room): Promise<RoomInfo>;
  members(room: Room, options?: { behind?: string; invited?: boolean; banned?: boolean; limit?: number }): Promise<{ members: { user: string; role: Role | '' }[] }>;
  /** Returns up to 1,000 entries. If there are more, pass the result's `after` to get the next page. */
  rooms(options?: {
    after?: number;
    /** The entries that you have. The server sends only those that differ, and the result is still complete. */
    known?: OwnRoom[];
    withLast?: boolean;
  }): Promise<{ rooms: OwnRoom[]; after?: number }>;
  /**
   * For work that can wait after a reconnect, such as `watch`. It calls `action` within 8 s, and sooner on a node with few clients.
   * On a node with 1,000 clients it waits 3 to 6 s. If the connection ends first, it does not call it.
   */
  defer(action: () => void): void;
  /** Lists the public rooms, if the server allows that. The result's `behind` leads to the next page; it is empty on the last. */
  directory(text?: string, options?: { behind?: string; limit?: number }): Promise<{ rooms: ListedRoom[]; behind: string }>;
  /** Stops a user's direct messages, invitations, mentions and notices. With the server's `BlocksHide`, it also hides their messages. */
  block(user: string, options?: { off?: boolean }): Promise<Sequenced>;
  blocked(): Promise<{ users: string[] }>;
  /**
   * Reports a message, or a member by their id. The reason has 1 to 1,000 characters. Repeating an open report with the
   * same reason returns its id, unless the message has been edited since.
   */
  report(room: Room, report: ({ seq: number } | { whom: string }) & { reason: string }): Promise<{ report: number }>;
  /** The open reports that the user may decide, the newest first. `onRooms` tells a room's moderators of changes; an `admin` must ask. */
  reports(options?: { room?: Room; before?: number; limit?: number }):
    Promise<{ reports: OpenReport[]; open: number; before: number; admin: boolean }>;
  /** Without a flag, it dismisses the report. */
  decide(report: number, decision?: ReportDecision): Promise<unknown>;
  /** The newest 50 decisions of the user's reports, and against the user. `onRooms` tells of a new one. */
  decisions(): Promise<{ decisions: ReportOutcome[] }>;

  /** Resolves when the message is on stable storage. */
  say(
    room: Room,
    text: string,
    options?: MessageContent & Targeted & {
      reply?: number; answers?: number; inRoom?: boolean;
      files?: readonly { id: string; thumbnail?: string; width?: number; height?: number }[];
      outboxKey?: string; seenSeq?: number; seenAt?: number;
    },
  ): Promise<Sequenced>;
  /** Without `data`, the message keeps its data. */
  edit(room: Room, seq: number, text: string, options?: Pick<MessageContent, 'data'> & Targeted): Promise<Sequenced>;
  delete(room: Room, seq: number): Promise<Sequenced>;
  react(room: Room, seq: number, emoji: string, options?: { off?: boolean }): Promise<Sequenced>;
  /** Ends a streamed message with its text so far. Users may end their own messages and replies to them; moderators may end any. */
  stopMessage(room: Room, seq: number): Promise<Sequenced>;
  /** Returns the text that `onGrowth` last reported for a message that is being streamed. */
  textSoFar(room: Room, seq: number): string | undefined;
  pinMessage(room: Room, seq: number): Promise<Sequenced>;
  unpinMessage(room: Room, seq: number): Promise<Sequenced>;
  read(room: Room, seq: number): Promise<Sequenced>;
  /** Repeat it every 5 s while the user types. */
  typing(room: Room): Promise<Sequenced>;
  /** From now on `onTyping` is called only for this room; without a room, not at all. It lasts across reconnects. */
  focus(room?: Room): void;
  /** Uploads a file for a later `say`. A Blob needs a `name`. Only uploads to the page's own origin report progress. */
  attach(room: Room, file: Blob, options?: { name?: string; signal?: AbortSignal; onProgress?: (bytes: number) => void }): Promise<RoomFile>;
  /** A download URL that is valid for a minute. */
  file(room: Room, id: string): Promise<string>;

  history(room: Room, after: number, limit: number): Promise<HistoryPage>;
  historyBefore(room: Room, before: number, limit: number): Promise<HistoryPage>;
  /** Only messages, 100 at most. */
  messagesBefore(room: Room, before: number, limit: number): Promise<HistoryPage>;
  search(text: string, options?: SearchOptions): Promise<SearchPage>;
  /** The replies to a message, the newest first. */
  thread(room: Room, seq: number, options?: { before?: number; limit?: number }): Promise<SearchPage>;
  /** The read and unread messages that mention the user, the newest first. `limit` is 1 to 100, and 20 by default. */
  mentions(options?: { before?: number; limit?: number }): Promise<SearchPage>;
  pinnedMessages(room: Room, options?: { before?: number }): Promise<SearchPage>;

  /** Describes 1 to 500 users. Unknown users are left out. */
  users(users: readonly string[]): Promise<{ profiles: UserProfile[]; unknown?: string[] }>;
  /** Searches the application's user directory. `limit` is 1 to 50, and 20 by default. */
  searchUsers(text: string, options?: { limit?: number }): Promise<{ profiles: UserProfile[] }>;
  /** `unknown` has the names that the application's user directory does not know. */
  presence(users: readonly string[]): Promise<{ online: Set<string>; unknown: string[] }>;
  /** Replaces the watched users. Repeat it after each reconnect. */
  watch(users: readonly string[]): Promise<Sequenced & { unknown: string[] }>;
  status(
    show: Availability,
    text?: string,
    /** `keepShow` changes only the text, and `keepText` only the availability. */
    options?: { keepShow?: boolean; keepText?: boolean },
  ): Promise<Sequenced>;

  /** One of the application's entities. This sends nothing. */
  entity<State = Json>(kind: string, id: string): Entity<State>;

  /** The raw commands of a conference. Use the class `Conference` instead. */
  conference(
    name: string,
    listener: {
      onItems(items: Item[]): void;
      onEnded(code: ErrorCode, message: string): void;
      onRewound?(after: number): void;
      onClosed?(code: ErrorCode, message: string): void;
    },
  ): Record<ConferenceCommand, (fields?: object) => Promise<unknown>>;
}

type ConferenceCommand =
  | 'schedule' | 'reschedule' | 'join' | 'leave' | 'say' | 'delete' | 'history' | 'do' | 'state' | 'guestLink'
  | 'publish' | 'subscribe' | 'answer' | 'candidates' | 'stop';

/** The protocol without sockets and timers, for other transports. Each input appends the actions to perform to `effects`. */
export class ClientSession {
  constructor(options: SessionOptions);
  readonly isUp: boolean;
  nextHost(): { host: string; pauseMs: number; randomMs: number; limitMs: number };
  opened(effects: object[]): void;
  received(text: string, nowMs: number, effects: object[]): void;
  lost(reason: string, nowMs: number, effects: object[]): void;
  submit(command: { kind: string; room: Room; fields: object }, effects: object[]): void;
  due(timer: object, effects: object[]): void;
  tick(effects: object[]): void;
  end(): object[];
}

export function privateRoom(id: string): Room;
export function directRoom(user: string): Room;
export function conferenceKey(name: string): Room;
export function addressOf(room: Room): { kind: RoomKind; name: string };

export {};
