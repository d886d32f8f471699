import type { Translations } from '../../index.ts'

/** The table of synced kinds, licence marks, and the permissions that a setting adds. */
export const synced: Translations = {
  'Everything that is synced': 'Alles, was synchronisiert wird',
  Kind: 'Art',
  'To the host': 'Zum Host',
  'From the host': 'Vom Host',
  '1 kind': '1 Art',
  '{0} kinds': '{0} Arten',
  '{0} licence': '{0}-Lizenz',
  'Lets vCluster {0}.': 'vCluster darf damit {0}.',
  'write {0} in its namespace': '{0} in seinem Namespace schreiben',
  'read {0} in its namespace': '{0} in seinem Namespace lesen',
  'write {0} in the whole host cluster': '{0} im ganzen Host-Cluster schreiben',
  'read {0} in the whole host cluster': '{0} im ganzen Host-Cluster lesen',
  'the kubelet API': 'die Kubelet-API',
  'pod metrics': 'Pod-Metriken',
  'node metrics': 'Node-Metriken',
  'certain {0}': 'bestimmte {0}',
  '{0} more resources': '{0} weitere Ressourcen',
}
