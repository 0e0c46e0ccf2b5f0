// Prints free ports of the loopback on one line, and reserves them until its input ends.
//   node ports.mjs <count>
// Seed nodes and webhooks need their port before they start, so they cannot bind port 0. While a connection that was accepted on a
// port is open, Linux gives that port to no other socket that asks for a free one, but a server that names it can listen on it.

import { once } from 'node:events';
import { connect, createServer } from 'node:net';

async function reserve() {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address();
  connect(port, '127.0.0.1');
  await once(listener, 'connection');
  listener.close();
  return port;
}

console.log((await Promise.all(Array.from({ length: Number(process.argv[2]) }, reserve))).join(' '));
process.stdin.on('end', () => process.exit()).resume();
