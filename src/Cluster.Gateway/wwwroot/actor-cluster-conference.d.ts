// Types of actor-cluster-conference.js.

import type { ClusterClient, ErrorCode, HistoryPage, MediaKind, Message, MessageContent, Sequenced } from './actor-cluster-client.js';

export type ConferenceAction =
  | 'start' | 'end' | 'lock' | 'unlock' | 'pin' | 'unpin' | 'admit' | 'remove' | 'host' | 'unhost'
  | 'mute' | 'unmute' | 'hand' | 'unhand' | 'send' | 'invite';

export interface ConferencePlan {
  /** Unix time in milliseconds. */
  starts?: number;
  expected?: number;
  /** 1 to 1,000. */
  peopleMax?: number;
  lobby?: boolean;
  media?: readonly MediaKind[];
}

export interface Participant {
  muted: boolean;
  hand: boolean;
  media: MediaKind[];
}

/** The audio and video of a conference. Broken connections are restored automatically. */
export interface ConferenceMedia {
  /** A playing element that replaces the former one of that user and kind; null when the stream has ended. */
  onStream: (user: string, kind: MediaKind, element: HTMLMediaElement | null) => void;
  onSpeaking: (users: Set<string>) => void;
  /** Why sending or receiving has failed for some seconds; null when it works again. */
  onTrouble: (way: 'send' | 'receive', message: string | null) => void;
  /** Sets the tracks that the user sends. Null stops one; kinds that are absent stay as they are. */
  send(tracks: Partial<Record<MediaKind, MediaStreamTrack | null>>): Promise<void>;
}

export class Conference {
  /** The client must be connected. */
  constructor(client: ClusterClient, name: string, user?: string);

  readonly name: string;
  /** The sequence number of the user's join. */
  readonly since: number;
  readonly people: ReadonlyMap<string, Participant>;
  readonly hosts: ReadonlySet<string>;
  readonly waiting: ReadonlySet<string>;
  readonly locked: boolean;
  readonly pinned: boolean;
  readonly ended: boolean;
  /** The node that carries the media. */
  readonly node: string | null;
  /** The kinds of media that are allowed. */
  readonly media: readonly MediaKind[];
  readonly streams: ConferenceMedia;

  /** One of the properties above has changed. */
  onChange: () => void;
  onMessage: (item: Message) => void;
  onDeleted: (seq: number) => void;
  /** The database was rolled back: the messages after `after` are gone. */
  onRewound: (after: number) => void;
  /** The conference has ended, a host has removed the user, or the user has joined on another device. */
  onEnded: (code: ErrorCode, message: string) => void;

  schedule(plan?: ConferencePlan): Promise<Sequenced>;
  /** Moves the start. Without a time, the conference opens at once. */
  reschedule(starts?: Date | number): Promise<Sequenced>;
  /** Resolves when the user is admitted. `onWaiting` is called once if they have to wait. */
  join(onWaiting?: (message: string) => void): Promise<void>;
  leave(): Promise<void>;
  say(text: string, content?: MessageContent): Promise<Sequenced>;
  delete(seq: number): Promise<Sequenced>;
  do(act: ConferenceAction, options?: { whom?: string; media?: readonly MediaKind[] }): Promise<Sequenced>;
  history(after: number, limit: number): Promise<HistoryPage>;
}
