// A client's subscriptions to entities (docs/client-protocol.md, "Entities"). This module is part of `actor-cluster-session.js`, and
// like that module it uses no clock, socket or DOM.

/**
 * @typedef {{ id: number, isAbandoned?: boolean }} Command
 * @typedef {{ kind: string, entity: string, after: number, at?: number }} Cursor
 * @typedef {{ fields: Cursor, command?: Command }} Stream `command` is its `follow` on this connection.
 * @typedef {{ id: number, code?: string, message?: string, retry?: boolean }} End
 * @typedef {object} Commands
 * @property {boolean} isOpen
 * @property {(kind: string, room: string, fields: object) => Command} first
 * @property {(command: object) => object | null} faultOf
 * @property {(effects: object[]) => void} advance
 */

export class EntityStreams {
  /** @type {Set<Stream>} */
  #streams = new Set();
  #commands;

  /** @param {Commands} commands */
  constructor(commands) { this.#commands = commands; }

  /** @param {Stream} stream @param {object[]} effects */
  follow(stream, effects) {
    const ended = this.#commands.faultOf({ kind: 'follow', room: '', fields: stream.fields });
    if (ended) {
      effects.push({ stream, ended });
      return;
    }
    this.#streams.add(stream);
    if (this.#commands.isOpen) this.#ask(stream);
    this.#commands.advance(effects);
  }

  /** @param {Stream} stream @param {object[]} effects */
  unfollow(stream, effects) {
    if (!this.#streams.delete(stream) || !stream.command || !this.#commands.isOpen) return;
    stream.command.isAbandoned = true;
    if (stream.command.id > 0) this.#commands.first('unfollow', '', { stream: stream.command.id });
    this.#commands.advance(effects);
  }

  /** Subscribes to each entity again on a new connection, from its cursor. */
  resume() { for (const stream of this.#streams) this.#ask(stream); }

  /** Forgets all streams, and returns them. */
  clear() {
    const all = [...this.#streams];
    this.#streams.clear();
    return all;
  }

  /** @param {Command} command @param {{ after: number, at?: number }} frame @param {object[]} effects */
  opened(command, { after, at }, effects) {
    const stream = this.#find(command.id);
    if (!stream) {
      this.#commands.first('unfollow', '', { stream: command.id }); // The first one may have overtaken the follow.
      return;
    }
    if (after < stream.fields.after) effects.push({ stream, rewound: after });
    Object.assign(stream.fields, { after, at: at ?? 0 });
  }

  /** @param {{ id: number, seq: number, at: number, user?: string, name: string, data: unknown }} frame @param {object[]} effects */
  event({ id, seq, at, user, name, data }, effects) {
    const stream = this.#find(id);
    if (!stream) return;
    if (seq <= stream.fields.after) effects.push({ stream, rewound: seq - 1 });
    Object.assign(stream.fields, { after: seq, at });
    effects.push({ stream, event: { seq, at, user: user ?? null, name, data } });
  }

  /** @param {End} frame @param {object[]} effects */
  unfollowed(frame, effects) {
    const stream = this.#find(frame.id);
    if (stream && frame.retry) this.#ask(stream);
    else this.end(frame, effects);
  }

  /** @param {End} frame @param {object[]} effects */
  end({ id, code, message }, effects) {
    const stream = this.#find(id);
    if (!stream) return;
    this.#streams.delete(stream);
    effects.push({ stream, ended: { code, message: message ?? '' } });
  }

  /** @param {Stream} stream */
  #ask(stream) {
    stream.command = this.#commands.first('follow', '', { ...stream.fields });
  }

  /** @param {number} id */
  #find(id) { return [...this.#streams].find(stream => stream.command?.id === id); }
}
