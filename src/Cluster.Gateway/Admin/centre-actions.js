// What can be done with a row of each table: its button, the question before it, and what is sent. A field is asked for, and added to the body.

const MODES = ['Worker', 'Controller', 'FrontEnd', 'BackEnd'];

export const isMember = node => !['out', 'joining'].includes(node.health);

const target = (members, but) => ({ name: 'to', label: 'To node', choices: members.filter(name => name !== but) });

export const erasureOf = user => ({
  label: 'Erase', question: `Erase ${user} for good?`, action: 'erase', body: { user },
  follows: 'Their messages, files, reactions and status are deleted, and they leave their rooms. Lock the account first. Backups keep what they have.',
});

export const DEEDS = {
  nodes: node => !isMember(node) ? [] : [
    node.drains
      ? { label: 'Undrain', question: `Let ${node.name} take its share again?`, action: 'undrain', body: { node: node.name } }
      : {
        label: 'Drain', question: `Empty ${node.name}?`, follows: 'Rooms, conferences and controllers go to other nodes. Its clients stay connected.',
        action: 'drain', body: { node: node.name }, field: { name: 'within', label: 'Spread over seconds', value: '0' },
      },
    {
      label: 'Set mode', question: `Change the mode of ${node.name}?`, follows: 'A front end gives away its rooms; a back end sends away its clients.',
      action: 'mode', body: { node: node.name }, field: { name: 'mode', label: 'Mode', choices: MODES, value: node.mode },
    },
  ],
  controllers: ({ name, node, term }, members) => [{
    label: 'Switch', question: `Switch ${name}?`, follows: 'Its work ends before it begins on the other node.',
    action: 'switch', body: { controller: name, term }, field: target(members, node),
  }],
  rooms: ({ room, shard, node }, members) => [{
    label: 'Move', question: `Move ${room}?`, follows: `All rooms of shard ${shard} go with it, and stay there until its pin in Settings is reset.`,
    action: 'move', body: { shard }, field: target(members, node),
  }],
  conferences: ({ conference, node }, members) => [{
    label: 'Move', question: `Move ${conference}?`, follows: 'Its people connect to the other media server before they leave this one.',
    action: 'move', body: { conference }, field: target(members, node),
  }],
  kinds: ({ kind }) => [{ label: 'Submit', question: `Queue a job ${kind}?`, action: 'submit', body: { kind }, field: { name: 'input', label: 'Input' } }],
  jobs: ({ id, kind, state }) => state === 'Done' ? [] : [['Queued', 'Running'].includes(state)
    ? { label: 'Cancel job', question: `Cancel ${kind} ${id}?`, follows: 'What it has done so far stays done.', action: 'cancel', body: { id } }
    : { label: 'Retry', question: `Queue ${kind} ${id} again?`, action: 'retry', body: { id } }],
  settings: ({ key, value, from }) => [
    ...from === 'operator' ? [{ label: 'Reset', question: `Let the configuration decide ${key} again?`, action: 'settings', body: { [key]: null } }] : [],
    { label: 'Change', question: `Change ${key} on all nodes?`, action: 'settings', body: {}, field: { name: key, label: 'Value', value } },
  ],
};
