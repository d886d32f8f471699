import type { Translations } from '../../index.ts'

export const syncAndIsolation: Translations = {
  'Allow egress to {0}': 'Egress zu {0} erlauben',
  'The ingress controller or Gateway of the host cluster cannot reach workloads. Allow ingress from its namespace.':
    'Der Ingress-Controller oder das Gateway des Host-Clusters erreicht die Workloads nicht. Erlauben Sie Ingress aus seinem Namespace.',
  'Pods of the host cluster cannot reach the replicated Services. Allow ingress from their namespace.':
    'Pods des Host-Clusters erreichen die replizierten Services nicht. Erlauben Sie Ingress aus ihrem Namespace.',
  'The name of {0} resolves, but the network policy blocks connections to the namespace {1} of the host cluster.':
    'Der Name von {0} wird aufgelöst, aber die NetworkPolicy blockiert Verbindungen zum Namespace {1} des Host-Clusters.',
  'The control plane usually cannot reach the metrics server in {0}, so kubectl top and autoscaling fail.':
    'Die Control Plane erreicht den Metrics-Server in {0} meist nicht, sodass kubectl top und Autoscaling fehlschlagen.',
  'With their own NetworkPolicies, tenants can allow what {0} blocks, and cannot block what it allows.':
    'Mit eigenen NetworkPolicies können Nutzer erlauben, was {0} blockiert, und nicht blockieren, was dort erlaubt ist.',
  'Stop syncing NetworkPolicies': 'NetworkPolicies nicht mehr synchronisieren',
  'Disable network isolation': 'Netzwerkisolation ausschalten',
  'Block {0}': '{0} blockieren',
  'Workloads can reach 169.254.169.254, which may give them the cloud credentials of the node.':
    'Workloads erreichen 169.254.169.254 und erhalten dort möglicherweise die Cloud-Zugangsdaten des Nodes.',
  'The Service {0} already exists. vCluster does not replace it, and deletes it whenever the source is missing.':
    'Der Service {0} existiert bereits. vCluster ersetzt ihn nicht und löscht ihn, sobald die Quelle fehlt.',
  '{0} is the Service of the control plane. vCluster deletes it whenever the source is missing, and with it all synced pods and volume claims.':
    '{0} ist der Service der Control Plane. vCluster löscht ihn, sobald die Quelle fehlt, und mit ihm alle synchronisierten Pods und Volume-Claims.',
  '"{0}" cannot name a Service, so nothing is replicated. Use {1}, with only lowercase letters, digits and hyphens.':
    '„{0}“ kann keinen Service bezeichnen, daher wird nichts repliziert. Verwenden Sie {1}, nur mit Kleinbuchstaben, Ziffern und Bindestrichen.',
  'This entry has no effect: only the last one for {0} is used.':
    'Dieser Eintrag hat keine Wirkung: Nur der letzte für {0} wird verwendet.',
  'Remove this entry': 'Diesen Eintrag entfernen',
  'Tenants get every Secret in the namespace of the release, including the CA keys, the admin kubeconfig and your values. Map each Secret by name.':
    'Nutzer erhalten jedes Secret im Namespace des Release, auch die CA-Schlüssel, die Admin-Kubeconfig und Ihre Values. Ordnen Sie jedes Secret mit Namen zu.',
  'Tenants get every Secret in kube-system of the host cluster. Map each Secret by name.':
    'Nutzer erhalten jedes Secret in kube-system des Host-Clusters. Ordnen Sie jedes Secret mit Namen zu.',
  'Tenants can mount any path of a node through a PersistentVolume with hostPath.':
    'Nutzer können über ein PersistentVolume mit hostPath jeden Pfad eines Nodes einbinden.',
  'Tenants can change the labels and taints of nodes, which affects everyone on the host cluster.':
    'Nutzer können Labels und Taints von Nodes ändern. Das betrifft alle im Host-Cluster.',
  'Tenants can choose a priority that evicts other pods of the host cluster.':
    'Nutzer können eine Priorität wählen, die andere Pods des Host-Clusters verdrängt.',
  'Workloads in synced namespaces are outside of your limits ({0}). Create these in each namespace of the host cluster.':
    'Für Workloads in synchronisierten Namespaces gelten Ihre Grenzen nicht ({0}). Erstellen Sie diese in jedem Namespace des Host-Clusters.',
  'All nodes are visible. Pods that name a node, or that the virtual cluster schedules, can run on any of them.':
    'Alle Nodes sind sichtbar. Pods, die einen Node nennen oder die der virtuelle Cluster einplant, können auf jedem davon laufen.',
  'Show only nodes with these labels': 'Nur Nodes mit diesen Labels zeigen',
  'NetworkPolicies cannot be synced to several namespaces. The first one that a tenant creates may stop the control plane.':
    'NetworkPolicies lassen sich nicht in mehrere Namespaces synchronisieren. Die erste, die ein Nutzer erstellt, kann die Control Plane stoppen.',
  'Network policy blocks traffic to workloads': 'NetworkPolicy blockiert Verbindungen zu Workloads',
  'Workloads accept connections only from their own virtual cluster. Ingress controllers, Gateways and other pods of the host cluster need a rule in workload.ingress.':
    'Workloads nehmen nur Verbindungen aus ihrem eigenen virtuellen Cluster an. Ingress-Controller, Gateways und andere Pods des Host-Clusters brauchen eine Regel in workload.ingress.',
  'Network policy blocks a replicated Service': 'NetworkPolicy blockiert einen replizierten Service',
  'Workloads cannot reach private addresses, which the pods of the host cluster usually have. Before 0.25, you can only remove their range from outgoingConnections.ipBlock.except.':
    'Workloads erreichen keine privaten Adressen, wie sie die Pods des Host-Clusters meist haben. Vor 0.25 können Sie nur deren Bereich aus outgoingConnections.ipBlock.except entfernen.',
  'Network policy blocks the metrics server': 'NetworkPolicy blockiert den Metrics-Server',
  'The control plane may reach other namespaces only on ports 443, 6443 and 8443, but the pods of the metrics server usually listen on 10250. Before 0.25, you need a NetworkPolicy of your own.':
    'Die Control Plane darf andere Namespaces nur auf den Ports 443, 6443 und 8443 erreichen, aber die Pods des Metrics-Servers lauschen meist auf 10250. Vor 0.25 brauchen Sie eine eigene NetworkPolicy.',
  'Synced policies can undo the isolation': 'Synchronisierte Policies können die Isolation aufheben',
  'A connection is allowed if any NetworkPolicy allows it. To use both, enforce the isolation with an AdminNetworkPolicy on the host cluster.':
    'Eine Verbindung ist erlaubt, sobald eine NetworkPolicy sie erlaubt. Um beides zu nutzen, setzen Sie die Isolation mit einer AdminNetworkPolicy im Host-Cluster durch.',
  'Workloads can reach the metadata service': 'Workloads erreichen den Metadatendienst',
  'The default exceptions omit the link-local range. Before you block it, check whether your pods get their cloud identity there, as with EKS Pod Identity or Workload Identity on GKE.':
    'In den Standardausnahmen fehlt der Link-Local-Bereich. Prüfen Sie vor dem Blockieren, ob Ihre Pods dort ihre Cloud-Identität beziehen, wie bei EKS Pod Identity oder Workload Identity auf GKE.',
  'Replication deletes an existing Service': 'Die Replikation löscht einen vorhandenen Service',
  'While the source is missing, the control plane deletes the target, whoever created it. The Service of the release also owns all synced objects on the host cluster.':
    'Solange die Quelle fehlt, löscht die Control Plane das Ziel, gleich wer es erstellt hat. Dem Service des Release gehören außerdem alle synchronisierten Objekte im Host-Cluster.',
  'A Service is replicated only once': 'Ein Service wird nur einmal repliziert',
  'The control plane keeps one target for each source. For a second name, create a Service of type ExternalName that points to the first.':
    'Die Control Plane behält für jede Quelle ein Ziel. Erstellen Sie für einen zweiten Namen einen Service vom Typ ExternalName, der auf den ersten zeigt.',
  'Not the name of a Service': 'Kein Name eines Service',
  'The control plane looks for exactly this namespace and name. It does not understand DNS names, ports or wildcards, and starts all the same.':
    'Die Control Plane sucht genau diesen Namespace und Namen. Sie versteht keine DNS-Namen, Ports oder Wildcards und startet trotzdem.',
  'The mapping exposes Secrets of a control plane': 'Die Zuordnung legt Secrets einer Control Plane offen',
  'A mapping for a whole namespace copies every Secret in it into the virtual cluster, without exceptions.':
    'Eine Zuordnung für einen ganzen Namespace kopiert ausnahmslos jedes Secret darin in den virtuellen Cluster.',
  'Synced volumes bypass Pod Security': 'Synchronisierte Volumes umgehen Pod Security',
  'Pod Security checks pods, not the PersistentVolumes behind them. Volumes from a storage class work without this sync.':
    'Pod Security prüft Pods, nicht die PersistentVolumes dahinter. Volumes aus einer Storage-Klasse funktionieren ohne diese Synchronisierung.',
  'Nodes of the host cluster can be changed': 'Nodes des Host-Clusters lassen sich ändern',
  'The control plane applies changes to a node in the virtual cluster to the real node.':
    'Die Control Plane überträgt Änderungen an einem Node im virtuellen Cluster auf den echten Node.',
  'Workloads can preempt the pods of others': 'Workloads können fremde Pods verdrängen',
  'Priority classes keep their value on the host cluster, up to one billion. From 0.26, you can offer selected classes of the host cluster instead, with sync.fromHost.priorityClasses.selector.':
    'Prioritätsklassen behalten im Host-Cluster ihren Wert, bis zu einer Milliarde. Ab 0.26 können Sie stattdessen mit sync.fromHost.priorityClasses.selector ausgewählte Klassen des Host-Clusters anbieten.',
  'Limits do not cover the synced namespaces': 'Grenzen gelten nicht für synchronisierte Namespaces',
  'The chart creates its quota, LimitRange and network policies only in the namespace of the release.':
    'Das Chart erstellt Quota, LimitRange und NetworkPolicies nur im Namespace des Release.',
  'The node labels do not limit the visible nodes': 'Die Node-Labels begrenzen die sichtbaren Nodes nicht',
  'selector.all takes precedence over selector.labels, and a pod that already has a node gets no node selector.':
    'selector.all hat Vorrang vor selector.labels, und ein Pod, der schon einen Node hat, erhält keinen Node-Selektor.',
  'NetworkPolicies cannot be synced with namespaces':
    'NetworkPolicies lassen sich nicht mit Namespaces synchronisieren',
  'vCluster can translate a NetworkPolicy only if all workloads share one namespace of the host cluster.':
    'vCluster kann eine NetworkPolicy nur übersetzen, wenn alle Workloads in einem Namespace des Host-Clusters liegen.',
}
