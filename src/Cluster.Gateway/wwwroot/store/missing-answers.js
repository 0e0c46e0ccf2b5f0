// Why an assistant has not answered. Nothing in a room's stream says so, so the server is asked while a question is open.

import { hasAtSign, mentionsIn } from '../text/mentions.js';
import { addressOf } from '../actor-cluster-client.js';
import { run } from './client-keys.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @typedef {{seq: number, user: string, state: 'queued' | 'failed' | 'cancelled'}} MissingAnswer */

const QUESTIONS_MAX = 10;
const KEPT_MAX = 100;
const FIRST_MS = 700;
const LONGEST_MS = 10_000;
/** The server needs a moment to notice a question. */
const ASKS_WITHOUT_JOB_MAX = 4;

export class MissingAnswers {
  #conversation;
  /** By the question. @type {Map<number, {asks: number, answer?: MissingAnswer}>} */
  #questions = new Map();
  #isAsking = false;

  /** @param {import('./conversation.js').Conversation} conversation */
  constructor(conversation) { this.#conversation = conversation; }

  clear() { this.#questions.clear(); }

  /**
   * Returns the state of those of the newest questions that have no answer yet.
   * @param {Item[]} items
   */
  of(items) {
    const answered = new Set(items.filter(({ stream, deleted }) => stream || deleted).map(({ answers }) => answers));
    const open = this.#questionsIn(items).slice(-QUESTIONS_MAX).filter(({ seq }) => !answered.has(seq));
    for (const { seq } of open) if (!this.#questions.has(seq)) this.#questions.set(seq, { asks: 0 });
    for (const oldest of [...this.#questions.keys()].slice(0, -KEPT_MAX)) this.#questions.delete(oldest);
    const questions = open.flatMap(({ seq }) => this.#questions.get(seq) ?? []);
    this.#ask(open.map(({ seq }) => seq).filter(seq => {
      const { asks = 0, answer } = this.#questions.get(seq) ?? {};
      return answer ? answer.state === 'queued' : asks < ASKS_WITHOUT_JOB_MAX;
    }));
    const answers = questions.flatMap(({ answer }) => answer ?? []);
    // Of several waiting questions, the last one stands for all.
    const lastQueued = answers.findLast(({ state }) => state === 'queued');
    return new Map(answers.filter(answer => answer.state !== 'queued' || answer === lastQueued).map(answer => [answer.seq, answer]));
  }

  /** @param {Item[]} items Returns the people's messages that may address a bot. */
  #questionsIn(items) {
    const { profiles, kind, room } = this.#conversation;
    const bots = profiles.all.filter(({ bot }) => bot);
    const isBot = (/** @type {string} */ user) => bots.some(bot => bot.user === user);
    if (bots.length === 0) return [];
    const threads = new Set(items.filter(({ user }) => isBot(user)).map(({ seq, reply }) => reply || seq));
    return items.filter(({ kind: what, user, text, reply = 0, deleted }) => what === 'message' && !deleted && !isBot(user) && (
      kind === 'direct'
        ? isBot(addressOf(room).name) : threads.has(reply) || (hasAtSign(text ?? '') && mentionsIn(text ?? '', () => bots)[0])));
  }

  /** @param {number[]} seqs */
  #ask(seqs) {
    const conversation = this.#conversation;
    const { connection, client, room } = conversation;
    if (this.#isAsking || seqs.length === 0) return;
    this.#isAsking = true;
    const asks = Math.min(...seqs.map(seq => this.#questions.get(seq)?.asks ?? 0));
    connection.after(Math.min(LONGEST_MS, FIRST_MS * 1.5 ** asks), async () => {
      /** @type {{answers: MissingAnswer[]}} */
      const { answers } = await run(client, 'answers', room, { seqs }).catch(error => {
        connection.warn('The state of the answers could not be read.', error);
        return { answers: [] };
      });
      for (const [seq, question] of [...this.#questions].filter(([known]) => seqs.includes(known))) {
        Object.assign(question, { asks: question.asks + 1, answer: answers.find(answer => answer.seq === seq) });
      }
      this.#isAsking = false;
      conversation.changed();
    });
  }
}
