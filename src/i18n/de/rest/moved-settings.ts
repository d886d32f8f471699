import type { Translations } from '../../index.ts'

/** Settings that another version has under other names. */
export const movedSettings: Translations = {
  'On the way, in {0}: {1}': 'Unterwegs, in {0}: {1}',
  '{0} no longer exists. It was off, so it is removed.':
    '{0} gibt es nicht mehr. Es war ausgeschaltet und wird daher entfernt.',
  'Kubernetes goes from {0} to {1}, one minor version at a time.':
    'Kubernetes wechselt von {0} auf {1}, eine Minor-Version nach der anderen.',
  'not confirmed': 'nicht bestätigt',
  'Until you confirm name and namespace, the commands have placeholders.':
    'Bis Sie Name und Namespace bestätigen, enthalten die Befehle Platzhalter.',
  'Confirm name and namespace': 'Name und Namespace bestätigen',
  'New with this change': 'Neu durch diese Änderung',
  'The old chart read "false" in quotes as true, so this stays on.':
    'Das alte Chart las "false" in Anführungszeichen als true, daher bleibt dies eingeschaltet.',
}
