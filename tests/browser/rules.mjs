// Properties of the rules that several views share: how a typed text ranks, and what a block hides.

import assert from 'node:assert/strict';
import { withoutBlocked } from '../../src/Cluster.Gateway/wwwroot/store/blocks.js';
import { meantIn, rankOf, ranked } from '../../src/Cluster.Gateway/wwwroot/text/ranking.js';
import { runCases } from './cases.mjs';

let seed = 100;
const below = limit => (seed = seed * 48271 % 2147483647) % limit;
const pick = choices => choices[below(choices.length)];
const some = (most, make) => Array.from({ length: 1 + below(most) }, make);
const rounds = play => Array.from({ length: 2000 }, play);
const name = () => some(3, () => pick(['Ann', 'Anna', 'Lee', 'Zoë', 'for', 'Party', '山田'])).join(' ');

await runCases({
  'a name that the user sees ranks before an account name, unless that is typed whole'() {
    rounds(() => {
      const [label, other] = [name(), name()];
      const typed = label.slice(0, 1 + below(label.length));
      const people = [{ label: `Mx ${below(9)}`, alias: `${typed}x` }, { label: other }, { label }];
      const order = ranked(people, typed, person => person).map(({ one }) => one);
      assert.ok(order.indexOf(people[2]) < order.indexOf(people[0]), typed);
      assert.ok(rankOf({ label: 'Mx', alias: typed }, typed) < rankOf({ label: `${typed}x` }, typed));
    });
  },

  'case, accents and surrounding spaces do not change a rank'() {
    rounds(() => {
      const [named, typed] = [{ label: name(), alias: name() }, name()];
      assert.equal(rankOf(named, ` ${typed.toUpperCase().replaceAll('Ë', 'E')} `), rankOf(named, typed));
    });
  },

  'Enter opens no room while a person matches better, and nothing that shares its whole name'() {
    rounds(() => {
      const typed = name();
      const choices = some(5, (_, index) => ({ key: `${index}`, label: name(), isOwn: below(2) === 0 }));
      const meant = choices[meantIn(choices, typed)];
      if (!meant) return;
      assert.ok(choices.every(choice => rankOf(choice, typed) >= rankOf(meant, typed)));
      assert.ok(meant.isOwn || meant.label === typed);
      assert.ok(choices.filter(({ label }) => label === typed).length <= 1);
    });
    assert.equal(meantIn([{ key: 'party', label: 'Party for Ann', isOwn: true }, { key: '@ann', label: 'Ann' }], 'Ann'), '@ann');
  },

  'nothing that a blocked user wrote is left of an item, and all of the others stays'() {
    const user = () => pick(['ann', 'bob', 'troll']);
    rounds(() => {
      const author = user();
      const item = {
        user: author,
        ...pick([
          { kind: 'message', text: `by ${author}`, reactions: { '👍': some(3, user), '🎉': some(2, user) } },
          { kind: 'did', act: pick(['title', 'topic']), text: `by ${author}` },
          { kind: 'pinned' },
        ]),
      };
      const shown = withoutBlocked(item, one => one === 'troll');
      assert.doesNotMatch(JSON.stringify(shown), /troll|\[\]/);
      if (author !== 'troll') assert.equal(JSON.stringify(shown).match(/ann|bob/g).length, JSON.stringify(item).match(/ann|bob/g).length);
      assert.equal(withoutBlocked(item, () => false), item);
    });
  },
});
