const user = new URLSearchParams(location.search).get('user') ?? 'acme.ann';
const query = `user=${encodeURIComponent(user)}`;
const main = /** @type {HTMLElement} */ (document.querySelector('main'));

/** @param {string} name A user's id or a room's name. */
const pathOf = name => `/t/${encodeURIComponent(name.split('.')[0])}`;

/**
 * Asks each front end in turn.
 * @param {string[]} frontEnds
 * @param {string} path
 */
async function read(frontEnds, path) {
  let failure;
  for (const frontEnd of frontEnds) {
    try {
      const reply = await fetch(frontEnd + path, { signal: AbortSignal.timeout(5000) });
      if (reply.ok) return await reply.text();
      const { message = reply.statusText } = reply.headers.get('Content-Type')?.includes('json') ? await reply.json() : {};
      failure = Object.assign(new Error(message), { status: reply.status });
    } catch (error) {
      failure ??= error;
    }
  }
  throw failure;
}

async function show() {
  const frontEnds = [...new Set([location.origin, ...JSON.parse(await read([''], '/front-ends'))])];
  /** @type {string[]} */
  const rooms = JSON.parse(await read([''], `${pathOf(user)}/rooms-of?${query}`));

  // Elements with the same servers and the same function share a store, so there is one for each tenant.
  const tokens = new Map(rooms.map(pathOf).map(path => [path, () => read(frontEnds, `${path}/token?${query}`)]));
  /** @type {(tag: string, room: string, attributes: Record<string, string>) => HTMLElement} */
  const make = (tag, room, attributes) => {
    const made = Object.assign(document.createElement(tag), { accessToken: tokens.get(pathOf(room)) });
    const server = frontEnds.map(frontEnd => frontEnd + pathOf(room)).join(' ');
    for (const [name, value] of Object.entries({ server, 'storage-scope': pathOf(room), ...attributes })) made.setAttribute(name, value);
    return made;
  };
  const [lobby, ...shared] = rooms;
  main.replaceChildren(
    make('actor-cluster-room-list', lobby, { for: 'own', toolbar: '', 'room-prefix': `${user.split('.')[0]}.` }),
    make('actor-cluster-room', lobby, { id: 'own', room: lobby, header: '' }),
    ...shared.map(room => make('actor-cluster-room', room, { room, header: '' })));
}

function start() {
  show().catch(error => {
    main.textContent = error.message;
    if (error.status !== 404) setTimeout(start, 1000);
  });
}

start();
