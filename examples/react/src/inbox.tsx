import { StoreProvider, useConnection, useQueue, useRoom, useRooms, useStore } from 'actorcluster-client/react';
import { openStore, type MessageRow, type RoomActions } from 'actorcluster-client/store';
import { StrictMode, memo, useEffect, useRef, useState } from 'react';
import { createRoot } from 'react-dom/client';

// The sample server trusts ?user= on its own machine. Your server needs its cookie, or the option `token`.
const store = openStore({ user: new URLSearchParams(location.search).get('user') ?? 'ann' });

function Inbox() {
  const [open, setOpen] = useState<string | null>(null);
  return (
    <div className="inbox">
      <Notices />
      <Rooms open={open} choose={setOpen} />
      {open !== null && <Room key={open} id={open} />}
    </div>
  );
}

function Notices() {
  const { status, failure } = useConnection();
  const { cancel } = useStore();
  const rejected = useQueue().filter(act => act.rejection && act.kind !== 'send');
  return (
    <div className="notices" role="status">
      {status !== 'connected' && <p>{failure?.reason ?? 'Connecting. You can go on writing.'}</p>}
      {rejected.map(act => (
        <p key={act.id}>{act.roomLabel}: {act.text} {act.rejection?.reason} <button onClick={() => cancel(act.id)}>OK</button></p>
      ))}
    </div>
  );
}

function Rooms({ open, choose }: { open: string | null; choose: (id: string) => void }) {
  const { rooms } = useRooms();
  const { room } = useStore();
  const [name, setName] = useState('');
  const join = (id: string) => {
    room(id).join();
    choose(id);
    setName('');
  };
  return (
    <nav>
      <form onSubmit={event => { event.preventDefault(); if (name.trim()) join(name.trim()); }}>
        <input value={name} onChange={event => setName(event.target.value)} aria-label="Join a room" placeholder="Join a room" />
      </form>
      {rooms.map(({ id, label, unread, last, isInvited }) => (
        <button key={id} aria-current={id === open} onClick={() => (isInvited ? join(id) : choose(id))}>
          <bdi>{label}</bdi> <b>{isInvited ? 'invited' : unread || ''}</b>
          <small>{last && `${last.author.name}: ${last.text}`}</small>
        </button>
      ))}
    </nav>
  );
}

function Room({ id }: { id: string }) {
  const room = useRoom(id);
  const { messages, draft, typing, markRead } = room;
  const scroller = useRef<HTMLDivElement>(null);

  // Only the view knows what the user sees. The list is reversed, so its end is at a scroll position of 0.
  const look = () => {
    if (document.hasFocus() && (scroller.current?.scrollTop ?? 0) > -40) markRead();
  };
  useEffect(() => {
    look();
    addEventListener('focus', look);
    return () => removeEventListener('focus', look);
  });

  return (
    <main>
      <h1>{room.label}</h1>
      {room.failure && <p role="alert">{room.failure.reason}</p>}
      <div className="scroller" ref={scroller} onScroll={look} tabIndex={0}>
        <div>
          {room.hasEarlier && <button onClick={room.loadEarlier}>Earlier messages</button>}
          {messages.map(message => <Message key={message.key} message={message} react={room.react} remove={room.delete} />)}
          {room.hasLater && <button onClick={room.loadLater}>Later messages</button>}
        </div>
      </div>
      <p>{typing.length > 0 && `${typing.map(user => user.name).join(', ')} typing…`}</p>
      <form onSubmit={event => { event.preventDefault(); room.send(draft); }}>
        <input value={draft} onChange={event => room.setDraft(event.target.value)} aria-label="Message" autoFocus />
        <button>Send</button>
      </form>
    </main>
  );
}

// An unchanged message keeps its identity, so it is not drawn again.
const Message = memo(({ message, react, remove }: { message: MessageRow; react: RoomActions['react']; remove: RoomActions['delete'] }) => {
  const { retry } = useStore();
  const likes = message.reactions.find(({ emoji }) => emoji === '👍');
  return (
    <article className={message.state}>
      <b><bdi>{message.author.name}</bdi></b>
      <p dir="auto">{message.isDeleted ? <i>Deleted</i> : message.text}</p>
      {message.state === 'sent' && !message.isDeleted && (
        <button aria-pressed={likes?.isMine ?? false} onClick={() => react(message.seq, '👍', !likes?.isMine)}>
          👍 {likes?.users.length}
        </button>
      )}
      {message.state === 'rejected' && <small>Not sent: {message.rejection.reason}</small>}
      {message.state === 'rejected' && message.rejection.canRetry && <button onClick={() => retry(message.id)}>Retry</button>}
      {message.author.isMe && !message.isDeleted && (
        <button onClick={() => remove(message.id)}>{message.state === 'sent' ? 'Delete' : 'Cancel'}</button>
      )}
    </article>
  );
});

createRoot(document.getElementById('root')!).render(<StrictMode><StoreProvider store={store}><Inbox /></StoreProvider></StrictMode>);
