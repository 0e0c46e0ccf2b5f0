// What can be done with a row of each table: its button, the question before it, and what is sent. A field is asked for, and added to the body.

import { t } from './language.js';

const MODES = ['Worker', 'Controller', 'FrontEnd', 'BackEnd'];

export const isMember = node => !['out', 'joining'].includes(node.health);

const target = (members, but) => ({ name: 'to', label: t('To node'), choices: members.filter(name => name !== but) });

export const erasureOf = user => ({
  label: t('Erase'), question: t('Erase {user} for good?', { user }), action: 'erase', body: { user },
  follows: t('Their messages, files, reactions and status are deleted, and they leave their rooms. Lock the account first. Backups keep what they have.'),
});

export const DEEDS = {
  nodes: node => !isMember(node) ? [] : [
    node.drains
      ? { label: t('Undrain'), question: t('Let {node} take its share again?', { node: node.name }), action: 'undrain', body: { node: node.name } }
      : {
        label: t('Drain'), question: t('Empty {node}?', { node: node.name }),
        follows: t('Rooms, conferences and controllers go to other nodes. Its clients stay connected.'),
        action: 'drain', body: { node: node.name }, field: { name: 'within', label: t('Spread over seconds'), value: '0' },
      },
    {
      label: t('Set mode'), question: t('Change the mode of {node}?', { node: node.name }),
      follows: t('A front end gives away its rooms; a back end sends away its clients.'),
      action: 'mode', body: { node: node.name }, field: { name: 'mode', label: t('Mode'), choices: MODES, value: node.mode },
    },
  ],
  controllers: ({ name, node, term }, members) => [{
    label: t('Switch'), question: t('Switch {name}?', { name }), follows: t('Its work ends before it begins on the other node.'),
    action: 'switch', body: { controller: name, term }, field: target(members, node),
  }],
  rooms: ({ room, shard, node }, members) => [{
    label: t('Move'), question: t('Move {room}?', { room }),
    follows: t('All rooms of shard {shard} go with it, and stay there until its pin in Settings is reset.', { shard }),
    action: 'move', body: { shard }, field: target(members, node),
  }],
  conferences: ({ conference, node }, members) => [{
    label: t('Move'), question: t('Move {conference}?', { conference }), follows: t('Its people connect to the other media server before they leave this one.'),
    action: 'move', body: { conference }, field: target(members, node),
  }],
  kinds: ({ kind }) => [{
    label: t('Submit'), question: t('Queue a job {kind}?', { kind }),
    action: 'submit', body: { kind }, field: { name: 'input', label: t('Input') },
  }, {
    label: t('Retry failed'), question: t('Queue all failed jobs {kind} again?', { kind }),
    follows: t('Those whose workflow has gone on are left out.'), action: 'retry', body: { kind },
  }, {
    label: t('Dismiss failed'), question: t('Mark all failed jobs {kind} as cancelled?', { kind }),
    follows: t('Those whose workflow has gone on are left out.'), action: 'dismiss', body: { kind },
  }],
  jobs: ({ id, kind, state }) => state === 'Done' ? [] : [['Queued', 'Running'].includes(state)
    ? {
      label: t('Cancel job'), question: t('Cancel {kind} {id}?', { kind, id: `${id}` }),
      follows: t('What it has done so far stays done.'), action: 'cancel', body: { id },
    }
    : { label: t('Retry'), question: t('Queue {kind} {id} again?', { kind, id: `${id}` }), action: 'retry', body: { id } }],
  stuck: ({ handler, room, seq, event }) => [
    {
      label: t('Retry'), question: t('Give event {seq} of {room} to {handler} again now?', { seq: `${seq}`, room, handler }),
      action: 'feed-retry', body: { handler, event },
    },
    {
      label: t('Skip'), question: t('Skip event {seq} of {room} for {handler}?', { seq: `${seq}`, room, handler }),
      follows: t('The handler will not get this event. The later events of its room follow.'),
      action: 'feed-skip', body: { handler, event },
    },
  ],
  stuckEffects: ({ effect, sender, receiver }) => [
    {
      label: t('Retry'), question: t('Try the effect from {sender} to {receiver} again now?', { sender, receiver }),
      action: 'effect-retry', body: { effect },
    },
    {
      label: t('Skip'), question: t('Skip the effect from {sender} to {receiver}?', { sender, receiver }),
      follows: t('The receiver will never get it. The later effects follow.'),
      action: 'effect-skip', body: { effect },
    },
  ],
  settings: ({ key, value, from }) => [
    ...from === 'operator'
      ? [{ label: t('Reset'), question: t('Let the configuration decide {key} again?', { key }), action: 'settings', body: { [key]: null } }]
      : [],
    { label: t('Change'), question: t('Change {key} on all nodes?', { key }), action: 'settings', body: {}, field: { name: key, label: t('Value'), value } },
  ],
};
