import type { Translations } from '../../index.ts'

/** What Helm prints about a release. */
export const helmOutput: Translations = {
  'The values are missing from this output of Helm. Add the output of "{0}".':
    'In dieser Ausgabe von Helm fehlen die Values. Fügen Sie die Ausgabe von „{0}“ hinzu.',
  'The release has the status {0}: an operation is running or was interrupted, and Helm rejects upgrades until it ends. Check "{1}".':
    'Das Release hat den Status {0}: Ein Vorgang läuft oder wurde unterbrochen, und Helm lehnt Upgrades bis zu dessen Ende ab. Prüfen Sie „{1}“.',
  'The release has the status {0}, so its version and values may not be the ones that run. Find the deployed revision with "{1}".':
    'Das Release hat den Status {0}, daher laufen möglicherweise eine andere Version und andere Values. Die installierte Revision finden Sie mit „{1}“.',
  'The output about {0} is not used: it may describe another release or revision than the values.':
    'Die Ausgabe zu {0} wird nicht verwendet: Sie beschreibt möglicherweise ein anderes Release oder eine andere Revision als die Values.',
  'This output of Helm has no release of the vCluster chart, only of {0}.':
    'Diese Ausgabe von Helm enthält kein Release des vCluster-Charts, nur von {0}.',
}
