// Types of actor-cluster-outbox.js.

import type { ClusterClient, ErrorCode, MessageContent, Room, Sequenced, Targeted } from './actor-cluster-client.js';

/** The part of the Web Storage interface that the SDK uses. Its members may throw. */
export type TextStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>;

export interface OutboxDraft extends MessageContent, Targeted {
  text: string;
  /** Identifies the message. The outbox makes one if it is absent. */
  key?: string;
  reply?: number;
  answers?: number;
  /** Shows a reply in the room too, where threads are kept apart. */
  inRoom?: boolean;
  files?: File[];
  /** Any `seq` that the user has seen in the room. The message then cannot reach the successor of a deleted room. */
  seenSeq?: number;
  /** The `at` of any item that the user has seen there. It does the same for a private room that a restore has lost. */
  seenAt?: number;
}

export interface OutboxEntry {
  room: Room;
  draft: OutboxDraft & { key: string; files: File[] };
  /** They outlast a reload, unlike the files. */
  fileNames: string[];
  /** Set once the server has all files. */
  uploaded?: { id: string }[];
  /** Null while the message waits. With `ClientReset` or `Outdated`, it may have arrived. */
  rejection: { code: ErrorCode; message: string } | null;
  /** From 0 to 1 until this page has uploaded the message's files; otherwise null. */
  progress: number | null;
  /** False if the storage is off, full or forbidden. The message then lasts only as long as the page. */
  isStored: boolean;
}

export interface OutboxOptions {
  /** `localStorage` by default; null for none. */
  storage?: TextStorage | null;
  /** Separates the outboxes of several servers that one origin's pages use. */
  scope?: string;
  /** The user whom an earlier client of this page has named. With it, messages are stored before the first connection. */
  user?: string;
}

/** Sends a user's messages once and in each room's order, also after a reload. */
export class Outbox {
  /** It connects the client, and sends what earlier pages have left. */
  constructor(client: ClusterClient, options?: OutboxOptions);
  onChange: () => void;
  /** Empty until it is known. */
  readonly user: string;
  /** The user's unsent messages, the oldest first. */
  readonly entries: readonly Readonly<OutboxEntry>[];
  /**
   * Resolves when the server has the message, and stays pending past the end of its client. It fails with `Discarded` if the message was
   * discarded, or another tab has sent it. To retry a rejected entry, pass its room and draft.
   */
  send(room: Room, draft: OutboxDraft): Promise<Sequenced>;
  /** Notes the `seenSeq` and `seenAt` for a room's later messages that give none. */
  see(room: Room, seq: number, at?: number): void;
  /** Removes a message, and cancels its uploads. One that the server has already received still arrives. */
  discard(key: string): void;
  /** Waits until a room's waiting messages are sent or rejected, and returns those that this page has sent. */
  settled(room: Room): Promise<Sequenced[]>;
  /** Stops sending. The entries stay for the user's next outbox. */
  close(): void;
}

/** Counts the messages that `forgetUnsent` would remove. */
export function countUnsent(options?: Pick<OutboxOptions, 'storage' | 'user'>): number;

/** Removes unsent messages and the elements' drafts from the storage, of one user or of all. Call it at sign-out. */
export function forgetUnsent(options?: Pick<OutboxOptions, 'storage' | 'user'>): void;
