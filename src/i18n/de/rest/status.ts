import type { Translations } from '../../index.ts'

/** The best-known warnings, and their fixes. */
export const warnings: Translations = {
  '2 members need a quorum of 2: they tolerate no failure, like 1.':
    '2 Mitglieder brauchen ein Quorum von 2: Sie verkraften keinen Ausfall, genau wie 1.',
  '4 members need a quorum of 3: they tolerate 1 failure, like 3.':
    '4 Mitglieder brauchen ein Quorum von 3: Sie verkraften 1 Ausfall, genau wie 3.',
  '{0} members need a quorum of {1}: they tolerate {2} failures, like {3}.':
    '{0} Mitglieder brauchen ein Quorum von {1}: Sie verkraften {2} Ausfälle, genau wie {3}.',
  'No anti-affinity': 'Keine Anti-Affinität',
  'No anti-affinity for etcd': 'Keine Anti-Affinität für etcd',
  'Anti-affinity of etcd is only preferred': 'Die Anti-Affinität von etcd ist nur bevorzugt',
  'Too few nodes for required anti-affinity': 'Zu wenige Nodes für die verlangte Anti-Affinität',
  'All {0} control-plane replicas may run on one node, and fail together.':
    'Alle {0} Control-Plane-Replikate können auf einem Node laufen und gemeinsam ausfallen.',
  'Require different nodes': 'Verschiedene Nodes verlangen',
  'May not survive a failed node': 'Übersteht einen Node-Ausfall vielleicht nicht',
  'HDD storage for etcd': 'HDD-Speicher für etcd',
  'HDD storage for the control plane': 'HDD-Speicher für die Control Plane',
  'Use the default class': 'Standardklasse verwenden',
  'File storage can corrupt the database': 'Dateispeicher kann die Datenbank beschädigen',
  'The etcd volume is too small': 'Das etcd-Volume ist zu klein',
  'Too few resources for the control plane': 'Zu wenige Ressourcen für die Control Plane',
  'Keep it, with 1 replica': 'Behalten, mit 1 Replikat',
}
