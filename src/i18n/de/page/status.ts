import type { Translations } from '../../index.ts'

/** The status, Findings and the picture. */
export const status: Translations = {
  'No warnings': 'Keine Warnungen',
  'No warnings · host not checked': 'Keine Warnungen · Host ungeprüft',
  'No warnings · host partly checked': 'Keine Warnungen · Host teils geprüft',
  'Fill it in': 'Eintragen',
  'Fix {0} of {1}': '{0} von {1} beheben',
  'What the host cluster needs': 'Was der Host-Cluster braucht',
  'Failures can be simulated once this is resolved.':
    'Ausfälle lassen sich simulieren, sobald das behoben ist.',
  'The host lacks 1 thing': 'Dem Host fehlt 1 Voraussetzung',
  'The host lacks {0} things': 'Dem Host fehlen {0} Voraussetzungen',
}
