// Defines both elements. Its types declare them for React's JSX.

import './actor-cluster-room.js';
import './actor-cluster-room-list.js';
