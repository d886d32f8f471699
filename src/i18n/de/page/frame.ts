import type { Translations } from '../../index.ts'

/** The top bar, the step list and the bottom bar. */
export const frame: Translations = {
  Tasks: 'Aufgaben',
  Configure: 'Konfigurieren',
  'Open existing': 'Vorhandenen öffnen',
  Example: 'Beispiel',
  'Start over': 'Neu beginnen',
  'Control plane': 'Control Plane',
  Usage: 'Nutzung',
  Distro: 'Distro',
  'Backing store': 'Speicher-Backend',
  'not read': 'ungelesen',
  Result: 'Ergebnis',
  'Next: {0}': 'Weiter: {0}',
  '{0}, step {1} of {2}': '{0}, Schritt {1} von {2}',
  'The same checks run in a terminal, in CI and in editors, with the command line:':
    'Dieselben Prüfungen laufen mit der Kommandozeile im Terminal, in der CI und in Editoren:',
  'Open an existing virtual cluster': 'Vorhandenen virtuellen Cluster öffnen',
  'List all your virtual clusters': 'Alle eigenen virtuellen Cluster auflisten',
  'Answers also use the settings of {0}, which is open in Configure.':
    'Die Antworten nutzen auch die Einstellungen von {0}, der unter „Konfigurieren“ geöffnet ist.',
}

/** The first view of a link. */
export const sharedWithYou: Translations = {
  'Shared with you: {0}': 'Mit Ihnen geteilt: {0}',
  '{0} on {1}': '{0} auf {1}',
  'load balancer': 'Load Balancer',
  'node port': 'Node-Port',
  'It changes nothing in the running cluster.': 'Am laufenden Cluster ändert sich nichts.',
  'It is the same as your draft.': 'Die Konfiguration gleicht Ihrem Entwurf.',
  'It is the unchanged starting point.': 'Die Konfiguration ist der unveränderte Ausgangspunkt.',
  'It has only the chart defaults.': 'Die Konfiguration hat nur die Standardwerte des Charts.',
}

/** How a tool applies a change. The runbook shows these without a diagnosis. */
export const applying: Translations = {
  'Apply the changed values.': 'Die geänderten Werte anwenden.',
  'Apply the changed configuration.': 'Die geänderte Konfiguration anwenden.',
  'Apply the changed VCluster.': 'Den geänderten VCluster anwenden.',
  'Commit the changed values.': 'Die geänderten Werte committen.',
  'Let Flux apply them.': 'Von Flux anwenden lassen.',
  'Commit the changed Application, then apply and sync it.':
    'Die geänderte Application committen, dann anwenden und synchronisieren.',
}
