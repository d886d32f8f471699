import type { Translations } from '../../index.ts'

/** The first step and the dialog about the host cluster. */
export const start: Translations = {
  'Open an existing one': 'Vorhandenen öffnen',
  'a default storage class': 'eine Standard-Storage-Klasse',
  'the storage class {0}': 'die Storage-Klasse {0}',
  'Your cluster needs 1 node, and no storage class.': 'Ihr Cluster braucht 1 Node und keine Storage-Klasse.',
  'Your cluster needs {0} nodes or more.': 'Ihr Cluster braucht mindestens {0} Nodes.',
  'Your cluster needs {0}.': 'Ihr Cluster braucht {0}.',
  'Your cluster needs {0} nodes or more, and {1}.': 'Ihr Cluster braucht mindestens {0} Nodes und {1}.',
  'Check your cluster': 'Cluster prüfen',
  'What is it called?': 'Wie heißt er?',
  'If it is missing:': 'Falls es fehlt:',
  'Restrictions of your cluster': 'Vorgaben Ihres Clusters',
  'Pulls images from your registry, and sends no telemetry.':
    'Lädt Images aus Ihrer Registry und sendet keine Telemetrie.',
  'Runs the control plane and workloads without root privileges.':
    'Control Plane und Workloads laufen ohne Root-Rechte.',
  'Adds a quota, network policies and a Pod Security Standard.':
    'Ergänzt Quota, Network Policies und einen Pod Security Standard.',
  'needs vCluster {0} or later': 'braucht vCluster {0} oder neuer',
  'This choice conflicts with 1 of your settings.': 'Diese Wahl widerspricht 1 Ihrer Einstellungen.',
  'This choice conflicts with {0} of your settings.': 'Diese Wahl widerspricht {0} Ihrer Einstellungen.',
  'is {0}, would be {1}': 'ist {0}, wäre {1}',
  'Apply and replace mine': 'Anwenden und meine ersetzen',
  'Apply and keep mine': 'Anwenden und meine behalten',
  'Workloads run on nodes in your private network. Needs vCluster Platform.':
    'Workloads laufen auf Nodes in Ihrem privaten Netz. Braucht vCluster Platform.',
  'Own nodes': 'Eigene Nodes',
  'Own database': 'Eigene Datenbank',
  'Own etcd': 'Eigenes etcd',
  'Own volume': 'Eigenes Volume',
  'This command only reads. It changes nothing.': 'Dieser Befehl liest nur. Er ändert nichts.',
  'These commands only read. They change nothing.': 'Diese Befehle lesen nur. Sie ändern nichts.',
  'Only zones in the label topology.kubernetes.io/zone count.':
    'Nur Zonen im Label topology.kubernetes.io/zone zählen.',
  'Your plan of vCluster Platform.': 'Ihr Tarif von vCluster Platform.',
  'What it must have': 'Was er haben muss',
  'Not checked': 'Nicht geprüft',
  'Confirmed by you': 'Von Ihnen bestätigt',
  Found: 'Gefunden',
  Missing: 'Fehlt',
  'How to check it': 'So prüfen Sie es',
  'How to add it': 'So ergänzen Sie es',
}
