import type { Translations } from '../../index.ts'

/** A link that is open, next to the user's own version. */
export const sharedLink: Translations = {
  note: 'Notiz',
  'Shared version': 'Geteilte Version',

  'Your version': 'Ihre Version',
  'your version ({0})': 'Ihre Version ({0})',
  'the shared version ({0})': 'die geteilte Version ({0})',
  'Note from the sender': 'Notiz des Absenders',
  'Comments in the values file': 'Kommentare in der Werte-Datei',
  'Show the first {0}': 'Die ersten {0} zeigen',
  'Show all {0}': 'Alle {0} zeigen',
  'With this, a failed node stops the API {0}.': 'Damit legt ein Node-Ausfall die API {0} lahm.',
  'With this, a failed node loses all data.': 'Damit gehen beim Ausfall eines Nodes alle Daten verloren.',
  'one restart': 'ein Neustart',
  'at once': 'sofort',
  'Runs now': 'Läuft jetzt',
  'Your draft': 'Ihr Entwurf',
  'Starting point': 'Vorlage',
  Proposed: 'Vorgeschlagen',
  'Comparing the configurations': 'Konfigurationen werden verglichen',
  'You can change anything here. Your first change makes a copy that is yours.':
    'Sie können hier alles ändern. Mit Ihrer ersten Änderung entsteht eine Kopie, die Ihnen gehört.',
  'This is your copy now. Your other work is in the drafts.':
    'Das ist jetzt Ihre Kopie. Ihre übrige Arbeit ist in den Entwürfen.',
}
