import type { Translations } from '../../index.ts'

/** Reading the host cluster from the output of kubectl. */
export const host: Translations = {
  'Read your cluster': 'Cluster auslesen',
  'Run this where kubectl works': 'Dort ausführen, wo kubectl funktioniert',
  'Show the whole command': 'Ganzen Befehl zeigen',
  'Show less': 'Weniger zeigen',
  'Paste the output': 'Ausgabe einfügen',
  'The output stays in your browser.': 'Die Ausgabe bleibt in Ihrem Browser.',
  'The command reads nodes, storage, priority, ingress and runtime classes, disk drivers, and namespaces with their quotas and limits. No Secrets, no pods.':
    'Der Befehl liest Nodes, Storage-, Priority-, Ingress- und Runtime-Klassen, Disk-Treiber und Namespaces mit ihren Quotas und Limits. Keine Secrets, keine Pods.',
  Read: 'Auslesen',
  'These are the nodes of a virtual cluster, not those of its host. Run "vcluster disconnect", then run the command again.':
    'Das sind die Nodes eines virtuellen Clusters, nicht die seines Hosts. Führen Sie „vcluster disconnect“ und dann den Befehl noch einmal aus.',
  'kubectl could not read the cluster. Run the command where "kubectl get nodes" works, and paste its output.':
    'kubectl konnte den Cluster nicht lesen. Führen Sie den Befehl dort aus, wo „kubectl get nodes“ funktioniert, und fügen Sie die Ausgabe ein.',
  'This is not the output of the command, or a part of it is missing. Run the command again, and paste everything that it prints.':
    'Das ist nicht die Ausgabe des Befehls, oder ein Teil davon fehlt. Führen Sie den Befehl noch einmal aus, und fügen Sie die ganze Ausgabe ein.',
  'Read: {0}': 'Gelesen: {0}',
  '1 usable node': '1 nutzbarer Node',
  '{0} usable nodes': '{0} nutzbare Nodes',
  '{0} in 1 zone': '{0} in 1 Zone',
  '1 zone': '1 Zone',
  '{0} zones': '{0} Zonen',
  'read just now': 'gerade gelesen',
  'read {0}': 'gelesen {0}',
  'Not known: {0}.': 'Nicht bekannt: {0}.',
  'host platform': 'Plattform des Hosts',
  zones: 'Zonen',
  'storage classes': 'Storage-Klassen',
  'disk drivers': 'Disk-Treiber',
  'priority classes': 'Priority-Klassen',
  'ingress classes': 'Ingress-Klassen',
  'runtime classes': 'Runtime-Klassen',
  namespaces: 'Namespaces',
  quotas: 'Quotas',
  'limit ranges': 'LimitRanges',
  'Your own answers are used instead: {0}.': 'Stattdessen gelten Ihre eigenen Angaben: {0}.',
  Forget: 'Vergessen',
  'Forget what was read from your cluster': 'Vergessen, was aus Ihrem Cluster gelesen wurde',
  'Or answer yourself': 'Oder selbst antworten',
  'Read again': 'Erneut lesen',
  'The commands read nodes, classes and namespaces, and the pods and volume claims of virtual clusters. No Secrets.':
    'Die Befehle lesen Nodes, Klassen und Namespaces sowie die Pods und Volume-Claims virtueller Cluster. Keine Secrets.',
}
