// A participant's hand goes down when they leave. After a reload or a long disconnection, this raises it again.

export class KeptHand {
  #conference;
  #me;
  #key;
  /** The join in which the hand was last seen. */
  #since = 0;

  /**
   * @param {import('../actor-cluster-conference.js').Conference} conference
   * @param {string} me
   */
  constructor(conference, me) {
    this.#conference = conference;
    this.#me = me;
    this.#key = `hand ${me} ${conference.name}`;
  }

  /** Call it whenever the conference has changed. */
  async update() {
    const { since, people } = this.#conference;
    const self = people.get(this.#me);
    if (!self) return;
    const isBack = since !== this.#since;
    this.#since = since;
    if (self.hand) sessionStorage.setItem(this.#key, 'raised');
    else if (!isBack) this.forget();
    else if (sessionStorage.getItem(this.#key)) await this.#conference.do('hand');
  }

  forget() { sessionStorage.removeItem(this.#key); }
}
