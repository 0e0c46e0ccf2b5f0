// The texts of reports in German. Only a page that shows reports loads them.

export default {
  'reports: Report this message of {name}': 'Diese Nachricht von {name} melden',
  'reports: Report {name}': '{name} melden',
  'reports: Reason': 'Grund',
  'reports: Spam': 'Spam',
  'reports: Harassment': 'Belästigung',
  'reports: Something else': 'Etwas anderes',
  'reports: Details (optional)': 'Einzelheiten (optional)',
  'reports: Also block {name}': '{name} außerdem blockieren',
  'reports: Moderators see your name. {name} does not see this report.':
    'Die Moderation sieht Ihren Namen. {name} sieht diese Meldung nicht.',
  'reports: Open reports': 'Offene Meldungen',
  'reports: There are no open reports.': 'Es gibt keine offenen Meldungen.',
  'reports: a direct conversation': 'einem direkten Gespräch',
  'reports: The message has been deleted since.': 'Die Nachricht wurde inzwischen gelöscht.',
  'reports: Delete the message': 'Die Nachricht löschen',
  'reports: Uphold the report': 'Der Meldung stattgeben',
  'reports: Ban {name}': '{name} sperren',
  'reports: Their other messages': 'Weitere Nachrichten dieser Person',
  'reports: Keep them': 'Behalten',
  'reports: Delete those of the last hour': 'Die der letzten Stunde löschen',
  'reports: Delete those of the last 24 hours': 'Die der letzten 24 Stunden löschen',
  'reports: Delete those of the last 7 days': 'Die der letzten 7 Tage löschen',
  'reports: Delete all': 'Alle löschen',
  'reports: This applies in all rooms that you moderate. So does a ban, wherever messages are deleted.':
    'Das gilt in allen Räumen, die Sie moderieren. Eine Sperre gilt überall, wo Nachrichten gelöscht werden.',
  'reports: What {name} is told': 'Was {name} erfährt',
  'reports: Dismiss': 'Verwerfen',
  'reports: Apply': 'Anwenden',
  'reports: Delete these messages of {name} for everybody? This cannot be undone.':
    'Diese Nachrichten von {name} für alle löschen? Das lässt sich nicht rückgängig machen.',
  'reports: Somebody else has decided this report.': 'Jemand anderes hat über diese Meldung entschieden.',
  'reports: A moderator has acted on your report of {name}.': 'Die Moderation hat auf Ihre Meldung zu {name} reagiert.',
  'reports: A moderator has checked your report of {name}, and took no action.':
    'Die Moderation hat Ihre Meldung zu {name} geprüft und nichts unternommen.',
  'reports: You are banned from {room}.': 'Sie sind in {room} gesperrt.',
  'reports: You are banned from the rooms concerned.': 'Sie sind in den betroffenen Räumen gesperrt.',
  'reports: Reason: {reason}': 'Grund: {reason}',
  'reports: {name} is told nothing of a dismissal. Discard your note?':
    '{name} erfährt nichts von einer Abweisung. Die Notiz verwerfen?',
  'reports: Further reports: {count}': 'Weitere Meldungen: {count}',
  'reports: Your messages in {room} and in its moderator’s other rooms were deleted.':
    'Ihre Nachrichten in {room} und in den anderen Räumen derselben Moderation wurden gelöscht.',
  'reports: A report of your message in {room} was upheld. It is deleted.':
    'Eine Meldung Ihrer Nachricht in {room} wurde bestätigt. Die Nachricht ist gelöscht.',
  'reports: Thank you. You will be told the decision, unless the account is deleted first.':
    'Danke. Sie erfahren die Entscheidung, wenn das Konto nicht vorher gelöscht wird.',
};
