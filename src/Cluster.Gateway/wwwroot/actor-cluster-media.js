// Audio and video of a conference in a browser: what this user sends, and what he receives from the others. Knows no page.
// Whatever breaks, a connection, the media server, its node, is begun anew by itself; until then the last picture stays.

import { Silence, reportedAt } from './actor-cluster-silence.js';
import { PictureSizes, cameraEncodings, packetsOf } from './actor-cluster-sizes.js';

const PICTURES_MAX = 9; // So many a person receives: screens first, then the cameras of whoever spoke last.
const VOICES_MAX = 51; // With the pictures 60 streams, as many as a media server sends to one person.
const RETRY_MS = [100, 200, 400, 800, 1500, 3000, 6000, 10000];
const TOLD_AFTER = 5; // Failures, or three seconds.
const LEFT_BEHIND_MS = 5000;
const SHOWN_WITHIN_MS = 300; // Closing a connection holds up the page, so a new picture is painted first.
const STILL_AFTER_MS = 400;
const LISTEN_EVERY_MS = 300;
const COUNT_EVERY_MS = 2000;
const SPEAKS_ABOVE = 0.02; // Of an audio level from 0 to 1.
const KINDS = ['audio', 'camera', 'screen'];
const keyOf = (user, kind) => JSON.stringify([user, kind]);

export class ConferenceMedia {
  #calls;
  #conference;
  #me;
  #iceServers = [];
  #tracks = new Map();
  #sending = null;
  #receiving = null;
  #former = [];
  #shown = new Map();
  #lastSpoke = new Map();
  #turn = 0;
  #leftBehind = null;
  #jobs = {
    send: new Job(() => this.#send(), (message, code) => this.onTrouble('send', message, code)),
    receive: new Job(() => this.#receive(), (message, code) => this.onTrouble('receive', message, code)),
  };
  #listening = null;
  #sizes = new PictureSizes();
  #silence = { send: new Silence(), receive: new Silence() };
  #maySend = true;
  #countedAt = 0;
  #lookedAt = '';
  #blocked = new Set();
  /** Tracks whose element has nothing to show yet. */
  #starting = new WeakMap();
  #unsentCandidates = new WeakMap();

  constructor(conference, calls, me) {
    [this.#conference, this.#calls, this.#me] = [conference, calls, me];
    /** (user, kind, element): an audio or video element that plays already, in place of the former one for that user and kind; null: no more. */
    this.onStream = () => {};
    /** (users): the set of those who speak now. */
    this.onSpeaking = () => {};
    /** (way, message, code): why nothing can be sent, or received, for some seconds now; null when it can again. It is tried on by itself. */
    this.onTrouble = () => {};
    /** (): the browser plays no sound until the user acts; call resume() from a click. */
    this.onSoundBlocked = () => {};
    /** Whether the camera is sent in two sizes. */
    this.simulcast = true;
  }

  /** Plays what the browser has blocked. */
  async resume() {
    const blocked = [...this.#blocked].filter(element => element.srcObject);
    this.#blocked.clear();
    await Promise.all(blocked.map(element => this.#start(element)));
  }

  /** What this user sends from now on: {audio, camera, screen}, each a MediaStreamTrack or null. Those that are not named stay. */
  async send(tracks) {
    for (const kind of KINDS) {
      if (!(kind in tracks)) continue;
      if (tracks[kind]) this.#tracks.set(kind, tracks[kind]);
      else this.#tracks.delete(kind);
    }
    await this.#jobs.send.run();
  }

  /** The user is in the conference, or it has another node: all connections begin anew. */
  begin(iceServers) {
    this.#turn++;
    this.#iceServers = iceServers ?? this.#iceServers;
    this.#listening ??= setInterval(() => this.#listen(), LISTEN_EVERY_MS);
    this.#leaveBehind(this.#sending);
    this.#giveUpReceiving();
    this.#sending = null;
    this.#maySend = this.#conference.maySend();
    if (this.#tracks.size > 0) this.#jobs.send.run();
    this.#jobs.receive.run();
  }

  /** The media server is gone: nothing is encoded for it any more. */
  lose() {
    this.#sending?.pc.close();
    this.#sending = null;
  }

  /** Somebody sends something else, or is gone. */
  look() {
    if (this.#maySend !== this.#conference.maySend()) {
      this.#maySend = !this.#maySend;
      this.lose();
      if (this.#tracks.size > 0) this.#jobs.send.run();
    }
    for (const key of this.#shown.keys()) if (!this.#sends(...JSON.parse(key))) this.#show(key, null);
    if (this.#receiving && this.#receiving.wanted !== textOf(this.#wanted())) this.#jobs.receive.run();
  }

  /** Somebody sends by a new connection: what came by the former one never will again. */
  renew() {
    if (this.#receiving) this.#receiving.wanted = null;
    this.look();
  }

  end() {
    this.#turn++;
    clearInterval(this.#listening);
    this.#listening = null;
    for (const job of Object.values(this.#jobs)) job.stop();
    for (const pc of [this.#sending?.pc, this.#receiving?.pc, ...this.#former.splice(0)]) pc?.close();
    [this.#sending, this.#receiving] = [null, null];
    for (const key of this.#shown.keys()) this.#show(key, null);
  }

  #sends(user, kind) { return user !== this.#me && this.#conference.people.get(user)?.media.includes(kind) === true; }

  /** Whoever spoke last comes first. */
  #wanted() {
    const others = [...this.#conference.people.keys()].filter(user => user !== this.#me).sort((a, b) => (this.#lastSpoke.get(b) ?? 0) - (this.#lastSpoke.get(a) ?? 0));
    const all = kind => others.filter(user => this.#sends(user, kind)).map(user => ({ user, kind }));
    const isMuted = ({ user }) => this.#conference.people.get(user).muted; // Last in line: who is not received is never heard to speak, and would never get a place.
    const cameras = all('camera');
    for (const camera of cameras) {
      const element = this.#shown.get(keyOf(camera.user, 'camera'))?.element;
      if (this.#sizes.isSmall(element, cameras.length, performance.now(), globalThis.innerWidth)) camera.small = true;
    }
    return [...all('audio').sort((a, b) => isMuted(a) - isMuted(b)).slice(0, VOICES_MAX), ...[...all('screen'), ...cameras].slice(0, PICTURES_MAX)];
  }

  /** One connection for all that is sent; a track that takes another's place needs no new offer. */
  async #send() {
    if (!this.#maySend) return;
    const turn = this.#turn;
    const sending = this.#sending ?? { senders: new Map(), pc: this.#connect(pc => this.#sendAgain(pc)) };
    let isNew = this.#sending === null;
    try {
      for (const kind of KINDS) {
        const [track, sender] = [this.#tracks.get(kind) ?? null, sending.senders.get(kind)];
        if (sender) await sender.replaceTrack(track);
        else if (track) {
          const sendEncodings = kind === 'camera' ? cameraEncodings(this.simulcast, this.#cameraScale, track.getSettings?.()) : [{}];
          sending.senders.set(kind, sending.pc.addTransceiver(track, { direction: 'sendonly', sendEncodings }).sender);
          isNew = true;
        }
      }
      if (isNew && sending.senders.size > 0) {
        await sending.pc.setLocalDescription();
        const { sdp } = await this.#calls.publish({ sdp: sending.pc.localDescription.sdp, kinds: [...sending.senders.keys()] });
        await sending.pc.setRemoteDescription({ type: 'answer', sdp });
        this.#trickle(sending.pc, 'send');
      }
      this.#stillIn(turn);
      if (!this.#maySend) throw new Error('The user has left the stage meanwhile.');
    } catch (error) {
      sending.pc.close();
      if (this.#sending === sending) this.#sending = null;
      throw error;
    }
    this.#sending = sending;
    this.#scaleCamera(sending);
    await this.#conference.do('send', { media: [...this.#tracks.keys()] });
  }

  async #receive() {
    const turn = this.#turn;
    const streams = this.#wanted();
    let pc = this.#receiving?.pc ?? null;
    if (!pc && streams.length > 0) await this.#calls.subscribe({ streams: [] }); // The server may still have the connection that is gone.
    const offer = pc || streams.length > 0 ? await this.#calls.subscribe({ streams }) : { sections: [] };
    this.#stillIn(turn);
    if (offer.sdp) {
      const isNew = offer.new || !pc;
      if (isNew) {
        this.#giveUpReceiving();
        pc = this.#connect(failed => this.#receiveAgain(failed));
      }
      try {
        await pc.setRemoteDescription({ type: 'offer', sdp: offer.sdp });
        await pc.setLocalDescription();
        await this.#calls.answer({ sdp: pc.localDescription.sdp });
        this.#stillIn(turn);
        this.#trickle(pc, 'receive');
      } catch (error) {
        if (isNew) pc.close();
        throw error;
      }
    } else if (offer.sections.length === 0) {
      this.#giveUpReceiving();
      pc = null;
    }
    this.#receiving = { pc, wanted: textOf(streams) };
    const tracks = new Map(pc?.getTransceivers().map(t => [t.mid, t.receiver.track]));
    for (const { mid, user, kind } of offer.sections) {
      const key = keyOf(user, kind);
      const track = tracks.get(mid);
      if (!track || this.#shown.get(key)?.track === track || this.#starting.get(track) === key) continue;
      this.#starting.set(track, key);
      play(track, element => this.#start(element), async element => {
        if (kind !== 'audio' && this.#moves(key)) await settled(this.#shown.get(key).element, element);
        if (this.#starting.get(track) !== key) return void (element.srcObject = null); // The section carries another stream by now.
        this.#starting.delete(track);
        if (this.#shown.get(key)?.track !== track && this.#receiving?.pc === pc && this.#sends(user, kind)) this.#show(key, { track, element });
        else element.srcObject = null;
      });
    }
    const wanted = new Set(streams.map(s => keyOf(s.user, s.kind)));
    for (const key of this.#shown.keys()) if (!wanted.has(key)) this.#show(key, null);
    if (offer.sections.length < streams.length) throw new StillMissing(); // Who says that he sends has sent his offer by then, and his pictures follow.
  }

  #sendAgain(failed) {
    if (this.#sending?.pc !== failed) return;
    this.lose();
    this.#jobs.send.run();
  }

  #receiveAgain(failed) {
    if (this.#receiving?.pc !== failed) return;
    this.#giveUpReceiving();
    this.#jobs.receive.run();
  }

  async #checkSending(pc) {
    const isExpected = pc.connectionState === 'connected' && [...this.#tracks].some(([kind, track]) => kind !== 'screen' && track.readyState === 'live');
    if (this.#silence.send.isTooLong(pc, await reportedAt(pc), isExpected, performance.now())) this.#sendAgain(pc);
  }

  /** A screen that does not change may send nothing, and a muted voice is not forwarded. */
  async #checkReceiving(pc) {
    const totals = await packetsOf(pc);
    this.#sizes.count(totals, performance.now());
    const flows = ({ user, kind }) => kind === 'camera' || (kind === 'audio' && !this.#conference.people.get(user).muted);
    const isExpected = pc.connectionState === 'connected' && this.#wanted().some(flows);
    if (this.#silence.receive.isTooLong(pc, totals.received, isExpected, performance.now())) this.#receiveAgain(pc);
  }

  /** Others see it until they have the next. */
  #leaveBehind(sending) {
    if (!sending) return;
    this.#leftBehind?.pc.close();
    this.#leftBehind = sending;
    this.#scaleCamera(sending);
    setTimeout(() => {
      sending.pc.close();
      if (this.#leftBehind === sending) this.#leftBehind = null;
      this.#scaleCamera(this.#sending);
    }, LEFT_BEHIND_MS);
  }

  /** While it is sent twice it is smaller, so that neither the processor nor the line has more to carry than before. */
  get #cameraScale() { return this.#leftBehind ? 2 : 1; }

  #scaleCamera(sending) {
    const sender = sending?.senders.get('camera');
    const parameters = sender?.getParameters();
    if (!parameters?.encodings[0] || parameters.encodings[0].scaleResolutionDownBy === this.#cameraScale) return;
    const scaled = cameraEncodings(parameters.encodings.length > 1, this.#cameraScale, sender.track?.getSettings?.());
    parameters.encodings.forEach((encoding, i) => { encoding.scaleResolutionDownBy = scaled[i].scaleResolutionDownBy; });
    sender.setParameters(parameters).catch(() => {}); // The connection has ended.
  }

  async #start(element) {
    try {
      await element.play();
    } catch (error) {
      if (error.name !== 'NotAllowedError') return; // The track has ended.
      for (const earlier of this.#blocked) if (!earlier.srcObject?.active) this.#blocked.delete(earlier);
      this.#blocked.add(element);
      this.onSoundBlocked();
    }
  }

  #stillIn(turn) { if (turn !== this.#turn) throw new Error('All connections have begun anew meanwhile.'); }

  /** What it shows stays until the next connection has something, or for some seconds. */
  #giveUpReceiving() {
    if (this.#receiving?.pc) {
      this.#former.push(this.#receiving.pc);
      closeLater(this.#receiving.pc, LEFT_BEHIND_MS);
    }
    this.#receiving = null;
  }

  /** Whether the picture that is shown has had a new frame a moment ago. */
  #moves(key) { return performance.now() - this.#shown.get(key)?.frameAt < STILL_AFTER_MS; }

  /** What is shown gives way only to something that is there: nobody sees a gap. */
  #show(key, shown) {
    if (shown) this.#shown.set(key, shown);
    else this.#shown.delete(key);
    if (shown?.track.kind === 'video') noteFrames(shown);
    this.onStream(...JSON.parse(key), shown?.element ?? null);
    this.#closeFormer();
  }

  /** The server waits for it where it is to stop. */
  #closeFormer() {
    const present = new Set(this.#receiving?.pc?.getReceivers().map(receiver => receiver.track));
    if ([...this.#shown.values()].every(shown => present.has(shown.track))) for (const pc of this.#former.splice(0)) closeLater(pc, SHOWN_WITHIN_MS);
  }

  #connect(onFailed) {
    const pc = new RTCPeerConnection({ iceServers: this.#iceServers });
    pc.onconnectionstatechange = () => { if (pc.connectionState === 'failed') onFailed(pc); };
    this.#unsentCandidates.set(pc, []);
    pc.addEventListener('icecandidate', ({ candidate }) => candidate?.candidate && this.#unsentCandidates.get(pc).push(candidate.candidate));
    return pc;
  }

  /** A description does not wait for the ICE candidates. They follow once the server has the connection. */
  #trickle(pc, way) {
    pc.onicecandidate = () => {
      const candidates = this.#unsentCandidates.get(pc).splice(0);
      if (candidates.length === 0 || pc.connectionState === 'connected') return;
      this.#calls.candidates({ way, candidates }).catch(() => {}); // The connection has been replaced.
    };
    pc.onicecandidate();
  }

  #listen() {
    const speaking = new Set();
    for (const receiver of this.#receiving?.pc?.getReceivers() ?? []) {
      if (receiver.track.kind !== 'audio' || !((receiver.getSynchronizationSources()[0]?.audioLevel ?? 0) > SPEAKS_ABOVE)) continue;
      for (const [key, { track }] of this.#shown) if (track === receiver.track) speaking.add(JSON.parse(key)[0]);
    }
    for (const user of speaking) this.#lastSpoke.set(user, Date.now());
    this.onSpeaking(speaking);
    if (performance.now() - this.#countedAt >= COUNT_EVERY_MS) {
      this.#countedAt = performance.now();
      // They fail if the connection has ended.
      Promise.allSettled([this.#receiving?.pc && this.#checkReceiving(this.#receiving.pc), this.#sending && this.#checkSending(this.#sending.pc)]);
    }
    const wanted = textOf(this.#wanted());
    if (wanted !== this.#lookedAt) this.look(); // Only on a change, which keeps the pauses between failed attempts.
    this.#lookedAt = wanted;
  }
}

/** Everything was done, but somebody's stream does not flow yet: nothing to tell the user. */
class StillMissing extends Error {}

/** Runs one at a time, again if asked meanwhile, and again after a pause if it fails. */
class Job {
  #work;
  #tell;
  #running = null;
  #isAsked = false;
  #isStopped = false;
  #hasTold = false;
  #goOn = () => {};

  constructor(work, tell) { [this.#work, this.#tell] = [work, tell]; }

  /** Fulfilled when it has succeeded after this call, was refused for good, or was stopped. */
  run() {
    this.#isAsked = true;
    this.#isStopped = false;
    this.#goOn(true);
    return this.#running ??= this.#loop();
  }

  stop() {
    this.#isStopped = true;
    this.#goOn(true);
  }

  async #loop() {
    for (let failures = 0; this.#isAsked && !this.#isStopped;) {
      this.#isAsked = false;
      try {
        await this.#work();
        if (this.#hasTold) this.#tell(null);
        this.#hasTold = false;
        failures = 0;
      } catch (error) {
        const isFinal = ['MediaRefused', 'NotAllowed', 'NotInRoom', 'Ended', 'Removed', 'Disposed'].includes(error.code);
        if (!this.#isStopped && !(error instanceof StillMissing) && (isFinal || failures === TOLD_AFTER)) {
          this.#hasTold = true;
          this.#tell(error.message, error.code);
        }
        if (isFinal) continue;
        this.#isAsked = true;
        const pause = RETRY_MS[Math.min(failures++, RETRY_MS.length - 1)];
        if (await new Promise(done => { this.#goOn = done; setTimeout(done, pause, false); })) failures = 0;
      }
    }
    this.#running = null;
  }
}

const textOf = streams => streams.map(s => `${keyOf(s.user, s.kind)}${s.small ? ' small' : ''}`).sort().join();

function closeLater(pc, ms) {
  setTimeout(() => pc.close(), ms);
}

/** Keeps the time of an element's last frame. A browser that does not tell it shows a new picture at once. */
function noteFrames(shown) {
  shown.element.requestVideoFrameCallback?.(() => {
    shown.frameAt = performance.now();
    noteFrames(shown);
  });
}

/** The first picture of a connection is large, and the next ones come late. So a new video takes the place of the former one when it flows, or at once where that stands still. */
async function settled(former, next) {
  const frames = video => video?.getVideoPlaybackQuality().totalVideoFrames ?? 0;
  for (let i = 0; i < 15; i++) {
    const before = [frames(former), frames(next)];
    await new Promise(done => setTimeout(done, 200));
    if (frames(former) === before[0] || frames(next) >= before[1] + 2) return;
  }
}

/** Calls back with an element that plays the track as soon as it has something to show or to be heard. */
function play(track, start, then) {
  const begin = () => {
    const element = Object.assign(document.createElement(track.kind), {
      autoplay: true, playsInline: true, muted: track.kind === 'video', srcObject: new MediaStream([track]),
    });
    element.addEventListener('loadeddata', () => then(element), { once: true });
    start(element);
  };
  if (track.muted && track.kind === 'audio') track.addEventListener('unmute', begin, { once: true });
  else begin();
}
