// Many users of the browser SDK in one page, which costs far less than a page for each. The test calls them through `callers`.

const { ClusterClient } = await import('/actor-cluster-client.js');
const { Conference } = await import('/actor-cluster-conference.js');

const devices = await navigator.mediaDevices.getUserMedia({ audio: true, video: { width: 640, height: 360, frameRate: 24 } });
const users = new Map();
const CLOSED = { connectionState: 'closed', signalingState: 'closed' };

/** What a user gets of one stream: its element, its frames, and the longest time without one. */
function watch(seen, element) {
  // A removed element goes on playing, and a page can have only so many players.
  if (seen.element && seen.element !== element) Object.assign(seen.element, { srcObject: null }).remove();
  seen.element = element;
  if (element?.localName !== 'video') return;
  document.body.append(Object.assign(element, { width: seen.width }));
  element.style = 'position: fixed; top: 0';
  const next = () => {
    if (seen.element !== element) return;
    seen.longest = Math.max(seen.longest, performance.now() - (seen.last ?? performance.now()));
    seen.last = performance.now();
    seen.frames++;
    element.requestVideoFrameCallback(next);
  };
  element.requestVideoFrameCallback(next);
}

function screen() {
  const canvas = Object.assign(document.createElement('canvas'), { width: 320, height: 200 });
  const paint = canvas.getContext('2d');
  setInterval(() => paint.fillRect(Math.random() * 320, Math.random() * 200, 20, 20), 100);
  return canvas.captureStream(10).getTracks()[0];
}

const trackOf = kind =>
  (kind === 'screen' ? screen() : devices.getTracks().find(track => (track.kind === 'audio') === (kind === 'audio')).clone());

async function reportsOf(track) {
  const connection = window.connections.find(one => one.connectionState === 'connected' && one.getReceivers().some(r => r.track === track));
  return connection ? [...(await connection.getStats(track)).values()] : [];
}

window.callers = {
  async join(user, name, kinds) {
    const client = new ClusterClient({ hosts: [location.origin], user });
    await client.connect();
    const conference = new Conference(client, name);
    const own = { client, conference, streams: new Map(), tracks: [], ended: '' };
    users.set(user, own);
    conference.streams.onStream = (sender, kind, element) => watch(this.seen(user, `${sender} ${kind}`), element);
    conference.onEnded = code => { own.ended = code; };
    await conference.join();
    await this.send(user, kinds);
  },

  async send(user, kinds) {
    const tracks = kinds.map(kind => [kind, trackOf(kind)]);
    users.get(user).tracks.push(...tracks.map(([, track]) => track));
    if (kinds.length > 0) await users.get(user).conference.streams.send(Object.fromEntries(tracks));
  },

  async leave(user) {
    const { client, conference, tracks } = users.get(user);
    await conference.leave();
    client.close();
    for (const track of tracks) track.stop();
    for (const seen of users.get(user).streams.values()) watch(seen, null);
    users.delete(user);
    // Chromium allows a page 500 connections, and counts a closed one for as long as anything refers to it.
    window.connections.forEach((one, index, all) => { if (one.signalingState === 'closed') all[index] = CLOSED; });
  },

  seen(user, stream) {
    const { streams } = users.get(user);
    if (!streams.has(stream)) streams.set(stream, { element: null, frames: 0, longest: 0, last: null, width: 640 });
    return streams.get(stream);
  },

  /** The number of the connection that brings a stream. */
  connection(user, stream) {
    const [track] = this.seen(user, stream).element.srcObject.getTracks();
    return window.connections.findIndex(one => one.connectionState === 'connected' && one.getReceivers().some(r => r.track === track));
  },

  /** Frames of a picture, or packets of a voice. */
  async count(user, stream) {
    const { element, frames } = this.seen(user, stream);
    if (!stream.endsWith(' audio')) return frames;
    const reports = element ? await reportsOf(element.srcObject.getTracks()[0]) : [];
    return reports.find(report => report.type === 'inbound-rtp')?.packetsReceived ?? 0;
  },

  resize(user, stream, width) {
    const seen = this.seen(user, stream);
    seen.width = seen.element.width = width;
  },

  async sentBytes() {
    const all = await Promise.all(window.connections.filter(one => one.connectionState === 'connected').map(one => one.getStats()));
    return all.flatMap(stats => [...stats.values()]).filter(report => report.type === 'outbound-rtp')
      .reduce((sum, report) => sum + report.bytesSent + report.headerBytesSent, 0);
  },

  async sendingPorts() {
    const sending = window.connections.filter(one => one.connectionState === 'connected' && one.getSenders().some(sender => sender.track));
    const all = await Promise.all(sending.map(one => one.getStats()));
    return all.flatMap(stats => [...stats.values()]).filter(report => report.type === 'local-candidate').map(report => report.port);
  },

  of: user => users.get(user),
};
