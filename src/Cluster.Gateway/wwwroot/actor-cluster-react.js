// React hooks for the store (docs/store.md).

import { createContext, createElement, useContext, useMemo, useSyncExternalStore } from 'react';
import { openStore } from './actor-cluster-store.js';

/** @import { ChatStore, RoomAddress, Source } from './actor-cluster-store.js' */

const Context = createContext(/** @type {ChatStore | null} */ (null));

/** @param {{store: ChatStore, children?: import('react').ReactNode}} props */
export const StoreProvider = ({ store, children }) => createElement(Context.Provider, { value: store }, children);

export const useStore = () => useContext(Context) ?? openStore();

export const useConnection = () => useSource(useStore().connection);

export const useRooms = () => useSource(useStore().rooms);

export const useQueue = () => useSource(useStore().queue);

/** @param {RoomAddress} address */
export const useRoom = address => useHandle(useStore().room(address));

/**
 * @param {RoomAddress} address
 * @param {number} seq
 */
export const useThread = (address, seq) => useHandle(useStore().room(address).thread(seq));

/** @param {string} user */
export function useProfile(user) {
  const store = useStore();
  return useSource(useMemo(() => store.profile(user), [store, user]));
}

/** @param {string} user */
export function usePresence(user) {
  const store = useStore();
  return useSource(useMemo(() => store.presence(user), [store, user]));
}

/**
 * @template Snapshot
 * @param {Source<Snapshot>} source
 */
function useSource(source) {
  const getSnapshot = () => source.snapshot;
  return useSyncExternalStore(source.subscribe, getSnapshot, getSnapshot);
}

/**
 * @template {object} Snapshot
 * @param {Source<Snapshot>} handle
 */
function useHandle(handle) {
  const snapshot = useSource(handle);
  return useMemo(() => {
    const actions = Object.keys(handle).filter(name => !['snapshot', 'subscribe', 'thread'].includes(name));
    return { ...snapshot, ...Object.fromEntries(actions.map(name => [name, Reflect.get(handle, name)])) };
  }, [handle, snapshot]);
}
