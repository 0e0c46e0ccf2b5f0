// What users read for the server's error codes. The other English texts are the keys of the catalogs.
// A code without an entry has a message that the application has written, or that names a detail.

export default {
  'error BadRoomName': 'A name has 1 to 64 characters and no control characters. “.” and “..” are not possible.',
  'error Banned': 'You are banned from this room.',
  'error Blocked': 'This person does not accept messages or invitations from you.',
  'error Closed': 'The room is closed. It can only be read.',
  'error Ended': 'The conference has ended.',
  'error FileTooLarge': 'The file is larger than this server allows.',
  'error NoSuchFile': 'The file does not exist, or is not meant for you.',
  'error NotInRoom': 'You are not in this room.',
  'error NotSupported': 'This will be possible once all servers are updated.',
  'error Removed': 'You were removed.',
  'error RoomDeleted': 'The room was deleted.',
  'error RoomFull': 'The room is full.',
  'error TextTooLong': 'The text is too long. A message has at most 8,000 characters.',
  'error Unavailable': 'The server is not available at the moment. Try again soon.',
  'error UnknownUser': 'There is no such user. The name may be mistyped, or the account deleted.',
};
