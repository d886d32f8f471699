import type { Translations } from '../../index.ts'

/** The controls of fields. */
export const controls: Translations = {
  name: 'Name',
  label: 'Label',
  annotation: 'Annotation',
  resource: 'Ressource',
  toleration: 'Toleration',
  variable: 'Variable',
  option: 'Option',
  Secret: 'Secret',
  effect: 'Effekt',
  'Any effect': 'Jeder Effekt',
  '{0} {1}: {2}': '{0} {1}: {2}',
  'The {0} is missing.': 'Der {0} fehlt.',
  'Row {0}: {1}': 'Zeile {0}: {1}',
  '# example': '# Beispiel',
  '{0}: your input is not in the file. {1}': '{0}: Ihre Eingabe steht nicht in der Datei. {1}',
  'Go to the field': 'Zum Feld',
}
