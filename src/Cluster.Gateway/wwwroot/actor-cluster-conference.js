// A conference in a browser: who is in it, who waits, what they do and say. Knows no page.
//
//   const conference = new Conference(client, 'standup');   // client: a connected ClusterClient
//   conference.onChange = () => draw(conference);  conference.onMessage = item => …;
//   await conference.join();  await conference.say('hello');  await conference.do('hand');
//
// A promise is fulfilled when the server has it on stable storage, and rejected with a code such as NotHost (docs/reference/errors.md).

import { ConferenceMedia } from './actor-cluster-media.js';

export { guestNameOf, guestPass, readGuestLink } from './actor-cluster-guests.js';

const LOBBY_PAUSE_MS = 1000;

export class Conference {
  #calls;
  #user;
  #early = [];
  #isIn = false;
  #wants = 0;
  #stateSeq = 0;
  /** The item with which each participant last raised their hand. */
  #raisedAt = new WeakMap();

  /** Vue wraps only plain objects in its proxies, which private fields reject. */
  get [Symbol.toStringTag]() { return 'Conference'; }

  /** user: whose name it is that the server knows; the client's own by default. */
  constructor(client, name, user = client.user) {
    this.name = name;
    this.#user = user;
    /** Sequence since which this user is in it: what was said before is in the history, what is said after it comes to onMessage. */
    this.since = 0;
    /** user: {muted, hand, media, stage}, the earliest first. Of a webinar's audience, only this user and those with a raised hand. */
    this.people = new Map();
    /** The number of all participants, with a webinar's audience. */
    this.count = 0;
    this.webinar = false;
    this.hosts = new Set();
    this.waiting = new Set();
    this.locked = false;
    this.pinned = false;
    this.ended = false;
    /** Over which node its audio and video go; null for none. */
    this.node = null;
    this.media = ['audio', 'camera', 'screen'];
    /** Something above is different. */
    this.onChange = () => {};
    /** (item): a message of its chat, {seq, user, text, at}. */
    this.onMessage = () => {};
    /** (seq): that message of its chat was deleted. */
    this.onDeleted = () => {};
    /** (): somebody else has muted this user. */
    this.onMuted = () => {};
    /** (after): the server's database went back; messages after this sequence are gone. */
    this.onRewound = () => {};
    /** (code, message): it ended, a host removed this user, the user joined on another device, or the client has ended. Whoever was away for too long comes back by himself. */
    this.onEnded = () => {};
    this.#calls = client.conference(name, {
      onItems: items => this.#take(items), onEnded: (code, message) => this.#over(code, message), onRewound: after => this.#rewound(after),
      onClosed: (code, message) => { if (this.#isIn) this.#over(code, message); },
    });
    /** What is sent and received (actor-cluster-media.js). */
    this.streams = new ConferenceMedia(this, this.#calls, user);
  }

  /** The users whose hands are raised, the earliest first. */
  get hands() {
    return [...this.people].filter(([, { hand }]) => hand).sort(([, a], [, b]) => this.#raisedAt.get(a) - this.#raisedAt.get(b)).map(([user]) => user);
  }

  /** Whether a participant can send: everybody can, but for the audience of a webinar. */
  maySend(user = this.#user) { return !this.webinar || this.hosts.has(user) || this.people.get(user)?.stage === true; }

  /** Makes it, with this user its host. {starts, expected, peopleMax, lobby, webinar, media} */
  schedule(plan = {}) { return this.#calls.schedule(plan); }

  /** Begins the next meeting of a conference that has ended, as a host, with the settings of the last. */
  async reopen() {
    const { expected, peopleMax, lobby, webinar, media } = await this.#calls.state();
    return this.schedule({ expected, peopleMax, lobby, webinar, media });
  }

  /** Makes a link for people without an account, as a host. It expires after a day, or at `until`. */
  guestLink(until) { return this.#calls.guestLink({ until: until && +until }); }

  /** Moves the start, as a host; without a time it opens at once. */
  reschedule(starts) { return this.#calls.reschedule({ starts: starts && +starts }); }

  /** Fulfilled when the user is in: where there is a lobby, when a host has let him in. onWaiting(message, starts) is called if the user must wait, and again when the start changes or has come. */
  async join(onWaiting = () => {}) {
    const turn = ++this.#wants;
    for (let told = null; turn === this.#wants; await new Promise(done => setTimeout(done, LOBBY_PAUSE_MS))) {
      try {
        this.since = (await this.#calls.join()).seq;
        await this.#begin();
        return;
      } catch (error) {
        if (error.code !== 'Waiting') throw error;
        if (told !== error.starts) onWaiting(error.message, error.starts);
        told = error.starts;
      }
    }
  }

  async leave() {
    this.#wants++;
    this.#isIn = false;
    this.streams.end();
    await this.#calls.leave();
  }

  say(text, { type, data } = {}) { return this.#calls.say({ text, type, data }); }

  /** Deletes a message of its chat: the user's own, or as a host any. */
  delete(seq) { return this.#calls.delete({ seq }); }

  /** start, end, lock, unlock, invite, admit, remove, host, unhost, mute, unmute, hand, unhand, stage, unstage, or send with what is sent from now on. */
  do(act, { whom, media } = {}) { return this.#calls.do({ act, ...(whom && { whom }), ...(media && { media }) }); }

  history(after, limit) { return this.#calls.history({ after, limit }); }

  /** What came before this answer is in it; what came meanwhile is applied on top. */
  async #begin() {
    const state = await this.#calls.state();
    this.people = new Map(state.people.map(({ user, handSince, ...person }) => [user, { muted: false, hand: false, media: [], ...person }]));
    for (const { user, handSince = 0 } of state.people) this.#raisedAt.set(this.people.get(user), handSince);
    this.hosts = new Set(state.hosts);
    this.waiting = new Set(state.waiting);
    Object.assign(this, { locked: state.locked, ended: state.ended, pinned: state.pinned === true, media: state.media, node: state.node ?? null });
    Object.assign(this, { webinar: state.webinar === true, count: state.members ?? this.people.size });
    this.#isIn = true;
    this.#stateSeq = state.seq;
    for (const item of this.#early.splice(0)) this.#apply(item);
    this.streams.begin(state.iceServers);
    this.onChange();
  }

  #take(items) {
    for (const item of items) {
      if (item.kind === 'message') this.onMessage(item);
      else if (item.kind === 'deleted') this.onDeleted(item.of);
      else if (this.#isIn) this.#apply(item);
      else this.#early.push(item);
    }
    if (!this.#isIn) return;
    this.streams.look();
    this.onChange();
  }

  #apply({ seq, kind, user, act, whom, media, node, listed, members }) {
    if (seq <= this.#stateSeq) return;
    if (kind === 'created' || kind === 'joined') {
      this.waiting.delete(user);
      if (!this.people.has(user)) this.count++;
      this.people.set(user, { muted: false, hand: false, media: [] });
      if (kind === 'created') this.hosts.add(user);
    } else if (kind === 'waits') this.waiting.add(user);
    else if (kind === 'left') this.#gone(user);
    else if (kind === 'digest') this.count = members;
    else if (kind === 'assigned' && user === this.#user) this.node = node; // A move to another server comes as a placed item.
    else if (kind === 'did') {
      if (listed && !this.people.has(whom)) this.people.set(whom, { muted: false, hand: false, media: [] });
      this.#did(act, whom, media);
      if (act === 'hand' && this.people.has(whom)) this.#raisedAt.set(this.people.get(whom), seq);
      if (!this.maySend(whom) && this.people.has(whom)) Object.assign(this.people.get(whom), { muted: false, media: [] });
      if (listed === false && whom !== this.#user) this.people.delete(whom);
      if (members > 0) this.count = members;
      if (act === 'mute' && whom === this.#user && user !== whom) this.onMuted();
    } else if (kind === 'placed') {
      this.node = node;
      if (node) this.streams.begin();
      else this.streams.lose();
    }
  }

  #did(act, whom, media) {
    const person = this.people.get(whom);
    if (act === 'lock' || act === 'unlock') this.locked = act === 'lock';
    else if (act === 'pin' || act === 'unpin') this.pinned = act === 'pin';
    else if (act === 'end') this.ended = true;
    else if (act === 'admit' || act === 'invite') this.waiting.delete(whom);
    else if (act === 'remove') {
      this.#gone(whom);
      this.hosts.delete(whom);
    } else if (act === 'host') this.hosts.add(whom);
    else if (act === 'unhost') this.hosts.delete(whom);
    else if (!person) return;
    else if (act === 'mute' || act === 'unmute') person.muted = act === 'mute';
    else if (act === 'hand' || act === 'unhand') person.hand = act === 'hand';
    else if (act === 'stage') Object.assign(person, { stage: true, hand: false });
    else if (act === 'unstage') delete person.stage;
    else if (act === 'send') {
      person.media = media;
      this.streams.renew();
    }
  }

  #gone(user) {
    if (this.people.delete(user)) this.count--;
    this.waiting.delete(user);
  }

  #rewound(after) {
    this.onRewound(after);
    if (!this.#isIn) return;
    this.#isIn = false;
    this.#begin().catch(error => this.onEnded(error.code ?? 'Failed', error.message));
  }

  #over(code, message) {
    const wasIn = this.#isIn;
    this.#isIn = false;
    this.#early = [];
    this.streams.end();
    if (code === 'NotInRoom' && wasIn) this.join().catch(error => this.onEnded(error.code ?? 'Failed', error.message));
    else this.onEnded(code, message);
  }
}
