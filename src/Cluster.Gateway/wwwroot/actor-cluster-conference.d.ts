// Types of actor-cluster-conference.js.

import type { ClusterClient, ErrorCode, HistoryPage, MediaKind, Message, MessageContent, Sequenced } from './actor-cluster-client.js';

export type ConferenceAction =
  | 'start' | 'end' | 'lock' | 'unlock' | 'pin' | 'unpin' | 'admit' | 'remove' | 'host' | 'unhost'
  | 'mute' | 'unmute' | 'hand' | 'unhand' | 'send' | 'invite' | 'revokeLinks' | 'stage' | 'unstage';

export interface ConferencePlan {
  /** Unix time in milliseconds. */
  starts?: number;
  expected?: number;
  /** 1 to 1,000. */
  peopleMax?: number;
  /** Whether users who are not invited wait until a host admits them; true by default. */
  lobby?: boolean;
  /** Only hosts and those whom they bring on stage can send. */
  webinar?: boolean;
  media?: readonly MediaKind[];
}

export interface Participant {
  muted: boolean;
  hand: boolean;
  media: MediaKind[];
  /** A host has brought the participant on the stage of a webinar. */
  stage?: true;
}

/** The audio and video of a conference. Broken connections are restored automatically. */
export interface ConferenceMedia {
  /** Delivers a playing element that replaces the previous one of that user and kind; null when the stream has ended. */
  onStream: (user: string, kind: MediaKind, element: HTMLMediaElement | null) => void;
  onSpeaking: (users: Set<string>) => void;
  /** Why sending or receiving has failed for some seconds; null when it works again. */
  onTrouble: (way: 'send' | 'receive', message: string | null, code?: ErrorCode) => void;
  /** The browser plays no sound until the user acts. Show a button that calls `resume`. */
  onSoundBlocked: () => void;
  /** Whether the camera is sent in two sizes, so that others can receive the small one. True by default; set it before `send`. */
  simulcast: boolean;
  /** Plays what the browser has blocked. Call it from a click or a key press. */
  resume(): Promise<void>;
  /** Sets the tracks that the user sends. Null stops a track; omitted kinds are unchanged. An audience member's tracks are held back. */
  send(tracks: Partial<Record<MediaKind, MediaStreamTrack | null>>): Promise<void>;
}

export class Conference {
  /** The client must be connected. */
  constructor(client: ClusterClient, name: string, user?: string);

  readonly name: string;
  /** The sequence number of the user's join. */
  readonly since: number;
  /** The participants. Of a webinar's audience, it has only the current user and those with a raised hand. */
  readonly people: ReadonlyMap<string, Participant>;
  /** The number of all participants. In a large webinar it may be 30 s old. */
  readonly count: number;
  /** The users whose hands are raised, the earliest first. */
  readonly hands: string[];
  readonly webinar: boolean;
  readonly hosts: ReadonlySet<string>;
  readonly waiting: ReadonlySet<string>;
  readonly locked: boolean;
  readonly pinned: boolean;
  readonly ended: boolean;
  /** The node that carries the user's media. */
  readonly node: string | null;
  /** The kinds of media that are allowed. */
  readonly media: readonly MediaKind[];
  readonly streams: ConferenceMedia;

  /** One of the properties above has changed. */
  onChange: () => void;
  onMessage: (item: Message) => void;
  onDeleted: (seq: number) => void;
  /** A host has muted the user. */
  onMuted: () => void;
  /** The database was rolled back: the messages after `after` are gone. */
  onRewound: (after: number) => void;
  /** The conference has ended, a host has removed the user, the user has joined on another device, or the client has ended. */
  onEnded: (code: ErrorCode, message: string) => void;

  /** False for the audience of a webinar. Without an argument, it applies to the current user. */
  maySend(user?: string): boolean;
  schedule(plan?: ConferencePlan): Promise<Sequenced>;
  /** Begins the next meeting of a conference that has ended, with the settings of the last. For hosts. */
  reopen(): Promise<Sequenced>;
  /** Makes a link for people without an account. It expires after a day, or at `until`, within 90 days. For hosts. */
  guestLink(until?: Date | number): Promise<{ token: string; until: number }>;
  /** Moves the start. Without a time, the conference opens at once. */
  reschedule(starts?: Date | number): Promise<Sequenced>;
  /**
   * Resolves when the user is admitted. `onWaiting` is called if they have to wait, and again when the start changes or has come.
   * `starts` is Unix time in milliseconds, and absent once the conference has opened.
   */
  join(onWaiting?: (message: string, starts?: number) => void): Promise<void>;
  leave(): Promise<void>;
  say(text: string, content?: MessageContent): Promise<Sequenced>;
  delete(seq: number): Promise<Sequenced>;
  do(act: ConferenceAction, options?: { whom?: string; media?: readonly MediaKind[] }): Promise<Sequenced>;
  history(after: number, limit: number): Promise<HistoryPage>;
}

/** Returns the content of a guest link, without checking its signature. Null if the text is not a guest link. */
export function readGuestLink(token: string): { conference: string; until: number } | null;

/**
 * Returns the access token of a guest, for a client whose `path` ends in `/guest`. The name has 1 to 40 characters. The same name and
 * secret (16 or more letters, digits or dashes) identify the same guest, who then needs no new admission after a reload.
 */
export function guestPass(token: string, name: string, secret?: string): string;

/** The name that a guest has chosen, from their user id. Null for other users. */
export function guestNameOf(user: string): string | null;
