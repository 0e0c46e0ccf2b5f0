// Declares the elements for React's JSX.

import type { DetailedHTMLProps, HTMLAttributes } from 'react';
import type { ActorClusterRoomList, ActorClusterRoomListAttributes, ActorClusterRoomListEvents } from './actor-cluster-room-list.js';
import type { ActorClusterRoom, ActorClusterRoomAttributes, ActorClusterRoomEvents } from './actor-cluster-room.js';

type Props<Element, Properties extends keyof Element, Events> = DetailedHTMLProps<HTMLAttributes<Element>, Element>
  & Partial<Pick<Element, Properties>>
  & { [Name in keyof Events & string as `on${Name}`]?: (event: Events[Name]) => void };

declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'actor-cluster-room': ActorClusterRoomAttributes
        & Props<ActorClusterRoom, 'accessToken' | 'storage' | 'store' | 'renderMessage' | 'renderRow' | 'actions', ActorClusterRoomEvents>;
      'actor-cluster-room-list': ActorClusterRoomListAttributes
        & Props<ActorClusterRoomList, 'accessToken' | 'storage' | 'store' | 'selected' | 'renderRow', ActorClusterRoomListEvents & ActorClusterRoomEvents>;
    }
  }
}

export {};
