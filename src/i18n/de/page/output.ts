import type { Translations } from '../../index.ts'

export const output: Translations = {
  Download: 'Herunterladen',
  'Download {0}': '{0} herunterladen',
  'More for the output': 'Mehr zur Ausgabe',
  'The file is empty: the chart defaults apply.':
    'Die Datei ist leer: Es gelten die Standardwerte des Charts.',
}
