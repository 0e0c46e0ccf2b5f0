// The texts of reports in French. Only a page that shows reports loads them.

export default {
  'reports: Report this message of {name}': 'Signaler ce message de {name}',
  'reports: Report {name}': 'Signaler {name}',
  'reports: Reason': 'Motif',
  'reports: Spam': 'Spam',
  'reports: Harassment': 'Harcèlement',
  'reports: Something else': 'Autre chose',
  'reports: Details (optional)': 'Précisions (facultatif)',
  'reports: Also block {name}': 'Bloquer aussi {name}',
  'reports: Moderators see your name. {name} does not see this report.':
    'Les modérateurs voient votre nom. {name} ne voit pas ce signalement.',
  'reports: Open reports': 'Signalements en attente',
  'reports: There are no open reports.': 'Aucun signalement en attente.',
  'reports: a direct conversation': 'une conversation directe',
  'reports: The message has been deleted since.': 'Le message a été supprimé depuis.',
  'reports: Delete the message': 'Supprimer le message',
  'reports: Uphold the report': 'Donner raison au signalement',
  'reports: Ban {name}': 'Bannir {name}',
  'reports: Their other messages': 'Ses autres messages',
  'reports: Keep them': 'Les conserver',
  'reports: Delete those of the last hour': 'Supprimer ceux de la dernière heure',
  'reports: Delete those of the last 24 hours': 'Supprimer ceux des dernières 24 heures',
  'reports: Delete those of the last 7 days': 'Supprimer ceux des 7 derniers jours',
  'reports: Delete all': 'Tout supprimer',
  'reports: This applies in all rooms that you moderate. So does a ban, wherever messages are deleted.':
    'Cela vaut dans tous les salons que vous modérez. Un bannissement vaut partout où des messages sont supprimés.',
  'reports: What {name} is told': 'Ce qui sera dit à {name}',
  'reports: Dismiss': 'Rejeter',
  'reports: Apply': 'Appliquer',
  'reports: Delete these messages of {name} for everybody? This cannot be undone.':
    'Supprimer ces messages de {name} pour tout le monde ? C’est irréversible.',
  'reports: Somebody else has decided this report.': 'Quelqu’un d’autre a traité ce signalement.',
  'reports: A moderator has acted on your report of {name}.': 'Un modérateur a donné suite à votre signalement de {name}.',
  'reports: A moderator has checked your report of {name}, and took no action.':
    'Un modérateur a examiné votre signalement de {name}, sans y donner suite.',
  'reports: You are banned from {room}.': 'L’accès à {room} vous est interdit.',
  'reports: You are banned from the rooms concerned.': 'L’accès aux salons concernés vous est interdit.',
  'reports: Reason: {reason}': 'Motif : {reason}',
  'reports: {name} is told nothing of a dismissal. Discard your note?': '{name} ne saura rien d’un rejet. Abandonner votre note ?',
  'reports: Further reports: {count}': 'Autres signalements : {count}',
  'reports: Your messages in {room} and in its moderator’s other rooms were deleted.':
    'Vos messages dans {room} et dans les autres salons de son modérateur ont été supprimés.',
  'reports: A report of your message in {room} was upheld. It is deleted.':
    'Un signalement de votre message dans {room} a été retenu. Le message est supprimé.',
  'reports: Thank you. You will be told the decision, unless the account is deleted first.':
    'Merci. La décision vous sera communiquée, sauf si le compte est supprimé avant.',
};
