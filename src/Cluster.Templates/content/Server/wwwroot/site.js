// What all pages do: keep notifications on, discard them and unsent texts at a logout, and ignore a double click on a form's button.

import { countUnsent, forgetUnsent } from './_content/ActorCluster.Gateway/actor-cluster-outbox.js';
import { disablePush, enablePush } from './_content/ActorCluster.WebPush/push.js';

const { user, deleted } = document.body.dataset;
if (deleted) forgetUnsent({ user: deleted });

// It waits until the user has allowed notifications, by the list's button. Each page renews it, because a new password ends it.
const home = new URL('.', import.meta.url).href;
if (!user) disablePush();
else enablePush({ page: home, scope: home, icon: `${home}icon.png`, markdown: true })
  .catch(error => console.warn('Only an open page will notify you.', error));

document.getElementById('log-out')?.addEventListener('submit', event => {
  if (countUnsent({ user }) === 0 || confirm('Some messages have not been sent. Log out and discard them?')) forgetUnsent({ user });
  else event.preventDefault();
});

// A link to a room outlasts the way through the registration.
for (const link of document.querySelectorAll('a[data-keeps-room]')) Object(link).hash = location.hash;

for (const form of document.querySelectorAll('form[method=post]')) {
  let submittedAt = -Infinity;
  form.addEventListener('submit', event => {
    if (event.timeStamp - submittedAt < 3000) event.preventDefault();
    else if (!event.defaultPrevented) submittedAt = event.timeStamp;
  });
}
