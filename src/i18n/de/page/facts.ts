import type { Translations } from '../../index.ts'

/** The facts about a cluster, with the reasons of assumptions. */
export const facts: Translations = {
  New: 'Neu',
  supported: 'unterstützt',
  'Installed by': 'Installiert mit',
  '{0} in {1} zones': '{0} in {1} Zonen',
  'Running version': 'Laufende Version',
  '"helm list" shows it.': '„helm list“ zeigt sie.',
}
