// Whom a typed name means to a page.

import assert from 'node:assert/strict';
import { Profiles } from '../../src/Cluster.Gateway/wwwroot/store/profiles.js';
import { runCases } from './cases.mjs';

await runCases({
  async 'a shown name means its one user, and never takes the place of an id'() {
    const names = { 101: 'Ann', 102: 'Ann', 103: 'Carl', 104: '103' };
    const client = { users: async users => ({ profiles: users.map(user => ({ user, displayName: names[user] })) }) };
    const profiles = new Profiles(client, () => {});
    for (const user of Object.keys(names)) profiles.want(user);
    await profiles.loaded();
    const typed = [' carl', 'Ann', 'Ann (102)', '103', 'Eve'];
    assert.deepEqual(typed.map(name => profiles.userNamed(name)), ['103', 'Ann', '102', '103', 'Eve']);
  },

  async 'an imported id shows as its successor, and makes no namesake'() {
    const known = { U1: { displayName: 'Zoë', noAccount: true, successor: '101' }, 101: { displayName: 'Zoë' } };
    const profiles = new Profiles({ users: async users => ({ profiles: users.map(user => ({ user, ...known[user] })) }) }, () => {});
    for (const user of Object.keys(known)) profiles.want(user);
    await profiles.loaded();
    assert.deepEqual(['U1', '101'].map(user => profiles.nameOf(user, {})), ['Zoë', 'Zoë']);
  },
});
