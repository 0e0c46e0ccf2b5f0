const query = new URLSearchParams(location.search);
const user = query.get('user') ?? 'c-17';
const chat = /** @type {import('actorcluster-client/room').ActorClusterRoom} */ (document.querySelector('actor-cluster-room'));

async function getToken() {
  const answer = await fetch(`/token?user=${encodeURIComponent(user)}`);
  return answer.text();
}

/** @type {import('actorcluster-client/room').MessageRenderer} */
function renderOrder(item) {
  // A client can send any type and data, but only the server can post a system message.
  if (item.type !== 'order' || !item.system) return null;
  const order = /** @type {{article: string, total: number}} */ (item.data);
  const card = document.createElement('div');
  card.part.add('order');
  card.textContent = `${order.article}: ${order.total.toFixed(2)} €`;
  return card;
}

chat.accessToken = getToken;
chat.renderMessage = renderOrder;
chat.setAttribute('direct', user === 'support' ? query.get('customer') ?? 'c-17' : 'support');

document.querySelector('#buy')?.addEventListener('click', async () => {
  await fetch('/orders', { method: 'POST', headers: { Authorization: `Bearer ${await getToken()}` } });
});
