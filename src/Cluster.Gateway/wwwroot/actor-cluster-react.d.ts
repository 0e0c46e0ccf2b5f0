// Types of actor-cluster-react.js.

import type { ReactElement, ReactNode } from 'react';
import type { Json, PersonStatus } from './actor-cluster-client.js';
import type {
  ChatStore, ConnectionSnapshot, Profile, QueuedAct, RoomActions, RoomAddress, RoomSnapshot, RoomsSnapshot, ThreadActions, ThreadSnapshot,
} from './actor-cluster-store.js';

/** Gives its store to the hooks below it. Without a provider, they use `openStore()`. */
export function StoreProvider(props: { store: ChatStore; children?: ReactNode }): ReactElement;
export function useStore(): ChatStore;
export function useConnection(): ConnectionSnapshot;
export function useRooms(): RoomsSnapshot;
export function useQueue(): readonly QueuedAct[];
/** The actions keep their identity as long as the address names the same room. */
export function useRoom<Data = Json>(address: RoomAddress): RoomSnapshot<Data> & RoomActions;
export function useThread<Data = Json>(address: RoomAddress, seq: number): ThreadSnapshot<Data> & ThreadActions;
export function useProfile(user: string): Profile;
export function usePresence(user: string): Readonly<PersonStatus> | null;
