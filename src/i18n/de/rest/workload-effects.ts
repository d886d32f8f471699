import type { Translations } from '../../index.ts'

/** What workloads need from the host cluster, what changing that does, and its help. */
export const workloadEffects: Translations = {
  '{0}, with the labels {1}': '{0}, mit den Labels {1}',
  'The metrics API is available through the Service {0}/{1}':
    'Die Metrics-API ist über den Service {0}/{1} verfügbar',
  'The CRDs of the Gateway API are version 1.5 or later':
    'Die CRDs der Gateway API haben Version 1.5 oder neuer',
  'A controller has accepted a Gateway class': 'Ein Controller hat eine Gateway-Klasse akzeptiert',
  'If pods use cloud identities, the cloud trusts the issuer of the host cluster':
    'Falls Pods Cloud-Identitäten nutzen: Die Cloud vertraut dem Issuer des Host-Clusters',
  'An Ingress class exists for tenants': 'Es gibt eine Ingress-Klasse für die Nutzer',
  'A storage class exists for tenants': 'Es gibt eine Storage-Klasse für die Nutzer',
  'A priority class exists for tenants': 'Es gibt eine Prioritätsklasse für die Nutzer',
  'A runtime class exists for tenants': 'Es gibt eine Runtime-Klasse für die Nutzer',
  'A device class exists for tenants': 'Es gibt eine Geräteklasse für die Nutzer',
  'A CSI driver is installed for the volumes of tenants':
    'Für die Volumes der Nutzer ist ein CSI-Treiber installiert',
  'A volume snapshot class exists': 'Es gibt eine Volume-Snapshot-Klasse',
  'The network plugin enforces network policies (the command only shows its name)':
    'Das Netzwerk-Plugin setzt NetworkPolicies durch (der Befehl zeigt nur seinen Namen)',
  'Istio runs in ambient mode, without DNS capture': 'Istio läuft im Ambient-Modus, ohne DNS-Capture',
  'KubeVirt is deployed': 'KubeVirt ist installiert',
  'The Secret {0} in {1} contains an access key for vCluster Platform':
    'Das Secret {0} in {1} enthält einen Zugriffsschlüssel für vCluster Platform',
  'No other Service in {0} is called {1}': 'Kein anderer Service in {0} heißt {1}',
  'The control plane can download the chart {0} (the command only tries it from your machine)':
    'Die Control Plane kann das Chart {0} herunterladen (der Befehl versucht es nur von Ihrem Rechner aus)',
  'Nodes without these labels leave the virtual cluster, and the pods on them are deleted.':
    'Nodes ohne diese Labels verlassen den virtuellen Cluster, und die Pods darauf werden gelöscht.',
  'A chart that leaves the list, or gets another release name or namespace, is uninstalled.':
    'Ein Chart, das aus der Liste entfällt oder einen anderen Release-Namen oder Namespace bekommt, wird deinstalliert.',
  'Objects that leave the manifests, or get another name or API version, are deleted.':
    'Objekte, die aus den Manifesten entfallen oder einen anderen Namen oder eine andere API-Version bekommen, werden gelöscht.',
  'Classes of this kind in the virtual cluster are deleted, unless they are synced from the host cluster.':
    'Klassen dieser Art im virtuellen Cluster werden gelöscht, sofern sie nicht aus dem Host-Cluster synchronisiert werden.',
  'Services that are no longer replicated are deleted in the virtual cluster.':
    'Services, die nicht mehr repliziert werden, werden im virtuellen Cluster gelöscht.',
  'Network policies take effect at once, for running pods too.':
    'NetworkPolicies wirken sofort, auch für laufende Pods.',
  'Running pods that break the standard keep running, but their status is no longer synced.':
    'Laufende Pods, die den Standard verletzen, laufen weiter, aber ihr Status wird nicht mehr synchronisiert.',
  'New claims that name a storage class of the host cluster stay Pending.':
    'Neue Volume-Claims mit einer Storage-Klasse des Host-Clusters bleiben Pending.',
  'The metrics API is removed: kubectl top and autoscaling on CPU or memory stop.':
    'Die Metrics-API wird entfernt: kubectl top und Autoscaling nach CPU oder Arbeitsspeicher fallen aus.',
  'The effect on existing objects is unknown: vCluster does not document it.':
    'Die Wirkung auf vorhandene Objekte ist unbekannt: vCluster dokumentiert sie nicht.',
  'Running pods stay as they are. Only new pods are affected.':
    'Laufende Pods bleiben unverändert. Nur neue Pods sind betroffen.',
  'Pods on nodes without these labels are deleted': 'Pods auf Nodes ohne diese Labels werden gelöscht',
  'Charts are uninstalled from the virtual cluster': 'Charts werden im virtuellen Cluster deinstalliert',
  'Objects are deleted from the virtual cluster': 'Objekte werden im virtuellen Cluster gelöscht',
  'Replicated Services are deleted': 'Replizierte Services werden gelöscht',
  'Classes that exist only in the virtual cluster are deleted':
    'Klassen, die es nur im virtuellen Cluster gibt, werden gelöscht',
  'New namespaces accept privileged pods': 'Neue Namespaces lassen privilegierte Pods zu',
  'Existing namespaces keep their Pod Security labels, which still reject pods until a tenant removes them.':
    'Vorhandene Namespaces behalten ihre Pod-Security-Labels. Diese lehnen Pods weiter ab, bis ein Nutzer sie entfernt.',
  'Syncs the real nodes of the host cluster instead of pseudo nodes. Tenants see their labels, capacity and image names. The control plane can then read all pods of the host cluster.':
    'Synchronisiert die echten Nodes des Host-Clusters statt Pseudo-Nodes. Nutzer sehen deren Labels, Kapazität und Image-Namen. Die Control Plane kann dann alle Pods des Host-Clusters lesen.',
  'Syncs every node of the host cluster, whether used or not. DaemonSets need this to run on all nodes. It overrides the labels for what tenants see.':
    'Synchronisiert jeden Node des Host-Clusters, ob genutzt oder nicht. DaemonSets brauchen das, um auf allen Nodes zu laufen. Nutzer sehen dann auch Nodes ohne die Labels.',
  'Runs new pods only on host nodes with these labels, even if nodes are not synced. A pod that names its node is not restricted. If nodes are synced, all others leave the virtual cluster, and their pods are deleted.':
    'Startet neue Pods nur auf Host-Nodes mit diesen Labels, auch wenn Nodes nicht synchronisiert werden. Für Pods, die ihren Node nennen, gilt das nicht. Werden Nodes synchronisiert, verlassen alle anderen den virtuellen Cluster, und ihre Pods werden gelöscht.',
  'Lists the Ingress classes of the host cluster in the virtual cluster, and deletes all others there. Ingresses can use a class without this.':
    'Zeigt die Ingress-Klassen des Host-Clusters im virtuellen Cluster und löscht dort alle anderen. Ingresses können eine Klasse auch ohne das nutzen.',
  'Syncs the runtime classes of the host cluster, so that pods can use them. Classes that exist only in the virtual cluster are deleted.':
    'Synchronisiert die Runtime-Klassen des Host-Clusters, damit Pods sie nutzen können. Klassen, die es nur im virtuellen Cluster gibt, werden gelöscht.',
  'Syncs the priority classes of the host cluster, so that pods can use them. Classes that exist only in the virtual cluster are deleted. Cannot be combined with syncing them to the host.':
    'Synchronisiert die Prioritätsklassen des Host-Clusters, damit Pods sie nutzen können. Klassen, die es nur im virtuellen Cluster gibt, werden gelöscht. Nicht mit der Synchronisierung zum Host kombinierbar.',
  'Shows the storage classes of the host cluster with their parameters, so that volumes can be expanded. Deletes all other classes. Cannot be combined with syncing them to the host. With auto, it is on if the virtual cluster has its own scheduler.':
    'Zeigt die Storage-Klassen des Host-Clusters mit ihren Parametern, sodass sich Volumes vergrößern lassen. Löscht alle anderen Klassen. Nicht mit der Synchronisierung zum Host kombinierbar. Mit auto aktiv, wenn der virtuelle Cluster einen eigenen Scheduler hat.',
  'Syncs device classes, so that device claims can use them. The control plane does not start if the host cluster lacks the API resource.k8s.io/v1.':
    'Synchronisiert Geräteklassen, damit Geräte-Claims sie nutzen können. Die Control Plane startet nicht, wenn dem Host-Cluster die API resource.k8s.io/v1 fehlt.',
  'Syncs the mapped ConfigMaps to the virtual cluster, and overwrites changes there. Tenants see only these, but the control plane can list all ConfigMaps of the host cluster.':
    'Synchronisiert die zugeordneten ConfigMaps in den virtuellen Cluster und überschreibt dortige Änderungen. Nutzer sehen nur diese, aber die Control Plane kann alle ConfigMaps des Host-Clusters auflisten.',
  'Syncs the mapped Secrets to the virtual cluster, and overwrites changes there. Tenants see only these, but the control plane can read all Secrets of the host cluster.':
    'Synchronisiert die zugeordneten Secrets in den virtuellen Cluster und überschreibt dortige Änderungen. Nutzer sehen nur diese, aber die Control Plane kann alle Secrets des Host-Clusters lesen.',
  'Syncs these objects and their definition to the virtual cluster. The control plane does not start if the host cluster lacks the definition.':
    'Synchronisiert diese Objekte und ihre Definition in den virtuellen Cluster. Die Control Plane startet nicht, wenn dem Host-Cluster die Definition fehlt.',
  'Syncs these objects to the host cluster, which must have their definition. Tenants can use whatever its operator does, and the Pod Security Standard does not check that.':
    'Synchronisiert diese Objekte in den Host-Cluster, der ihre Definition haben muss. Nutzer können alles nutzen, was dessen Operator tut; der Pod Security Standard prüft das nicht.',
  'Syncs Gateways and HTTPRoutes to the host cluster, and GatewayClasses from it. Needs Gateway API 1.5 or later and a controller there. TLSRoutes have their own switch; other routes are never synced.':
    'Synchronisiert Gateways und HTTPRoutes in den Host-Cluster und GatewayClasses von dort. Braucht dort Gateway API 1.5 oder neuer und einen Controller. TLSRoutes haben einen eigenen Schalter; andere Routen werden nie synchronisiert.',
  'Syncs HTTP routes, so that Gateways in the host cluster use them. Needs Gateway API 1.5 or later there. Tenants can use any host name, unless the allowed routes restrict it.':
    'Synchronisiert HTTP-Routen, damit Gateways im Host-Cluster sie nutzen. Braucht dort Gateway API 1.5 oder neuer. Nutzer können jeden Hostnamen verwenden, sofern die erlaubten Routen das nicht einschränken.',
  'Syncs Ingresses, so that an Ingress controller in the host cluster serves them. If off, they are accepted but have no effect. Tenants can use any host name and class, including those of others.':
    'Synchronisiert Ingresses, damit ein Ingress-Controller im Host-Cluster sie bedient. Sonst werden sie angenommen, wirken aber nicht. Nutzer können jeden Hostnamen und jede Klasse verwenden, auch die von anderen.',
  'Syncs network policies, which otherwise have no effect. Needs a network plugin that enforces them. Policies add up, so tenants can open what network isolation closes.':
    'Synchronisiert NetworkPolicies, die sonst nicht wirken. Braucht ein Netzwerk-Plugin, das sie durchsetzt. Policies addieren sich: Nutzer können öffnen, was die Netzwerkisolation schließt.',
  'Syncs persistent volumes that tenants create. They can then mount any path of a node. Volume claims work without this. Needs permissions in the whole host cluster.':
    'Synchronisiert Volumes, die Nutzer anlegen. Sie können dann jeden Pfad eines Nodes einbinden. Volume-Claims funktionieren auch ohne das. Braucht Rechte im ganzen Host-Cluster.',
  'Syncs storage classes that tenants create. New claims that name a class of the host cluster then stay Pending. Cannot be combined with syncing those classes.':
    'Synchronisiert Storage-Klassen, die Nutzer anlegen. Neue Volume-Claims mit einer Klasse des Host-Clusters bleiben dann Pending. Nicht mit der Synchronisierung dieser Klassen kombinierbar.',
  'Syncs service accounts, so that new pods run under their own, as cloud identities require. The cloud must trust the name in the host cluster. Tenants can assume any cloud role that trusts such a name.':
    'Synchronisiert Service-Accounts, damit neue Pods unter ihrem eigenen laufen, wie es Cloud-Identitäten erfordern. Die Cloud muss dem Namen im Host-Cluster vertrauen. Nutzer können jede Cloud-Rolle annehmen, die einem solchen Namen vertraut.',
  'Syncs disruption budgets, so that drains of host nodes respect them. A budget of a tenant can then block a drain.':
    'Synchronisiert PodDisruptionBudgets, damit Drains von Host-Nodes sie beachten. Ein Budget eines Nutzers kann dann einen Drain blockieren.',
  'Syncs priority classes that tenants create. Their pods can then evict those of others. Cannot be combined with syncing the classes of the host cluster.':
    'Synchronisiert Prioritätsklassen, die Nutzer anlegen. Ihre Pods können dann die von anderen verdrängen. Nicht mit der Synchronisierung der Klassen des Host-Clusters kombinierbar.',
  'Makes kubectl top and autoscaling on CPU or memory work. Needs a metrics server in the host cluster. Tenants see the load of the nodes that they can see.':
    'Ermöglicht kubectl top und Autoscaling nach CPU oder Arbeitsspeicher. Braucht einen Metrics-Server im Host-Cluster. Nutzer sehen die Last der für sie sichtbaren Nodes.',
  'Makes cert-manager resources available in the virtual cluster. The cert-manager of the host cluster processes them. Tenants can use every ClusterIssuer, unless you select some by their labels.':
    'Stellt Ressourcen von cert-manager im virtuellen Cluster bereit. Der cert-manager des Host-Clusters verarbeitet sie. Nutzer können jeden ClusterIssuer verwenden, sofern Sie keine über Labels auswählen.',
  'Syncs Istio objects to the host cluster, where Istio must run in ambient mode without DNS capture. Adds a wake-up port to the Service of the API server.':
    'Synchronisiert Istio-Objekte in den Host-Cluster, wo Istio im Ambient-Modus ohne DNS-Capture laufen muss. Ergänzt den Service des API-Servers um einen Port zum Aufwecken.',
  'Makes KubeVirt resources available in the virtual cluster. The KubeVirt of the host cluster processes them. The Pod Security Standard does not check these virtual machines.':
    'Stellt Ressourcen von KubeVirt im virtuellen Cluster bereit. Das KubeVirt des Host-Clusters verarbeitet sie. Der Pod Security Standard prüft diese virtuellen Maschinen nicht.',
  'Makes External Secrets resources available in the virtual cluster. The operator in the host cluster processes them. Tenants get whatever a cluster store can read.':
    'Stellt Ressourcen von External Secrets im virtuellen Cluster bereit. Der Operator im Host-Cluster verarbeitet sie. Nutzer erhalten alles, was ein ClusterSecretStore lesen kann.',
  'Idle time after which workloads are scaled down, such as 3h. The largest unit is h. Needs vCluster Platform.':
    'Zeit ohne Aktivität, nach der Workloads herunterskaliert werden, etwa 3h. Die größte Einheit ist h. Braucht vCluster Platform.',
  'Services of the virtual cluster that the host cluster can reach. Each needs a free name there, and its copy stays if you remove the entry.':
    'Services des virtuellen Clusters, die der Host-Cluster erreichen kann. Jeder braucht dort einen freien Namen; seine Kopie bleibt, wenn Sie den Eintrag entfernen.',
  'Services of the host cluster that tenants can reach. The control plane can then read all Services and endpoints there. From 0.25, removing an entry deletes its copy.':
    'Services des Host-Clusters, die Nutzer erreichen können. Die Control Plane kann dann dort alle Services und Endpoints lesen. Ab 0.25 wird mit einem Eintrag auch seine Kopie gelöscht.',
  'Limits what the control plane and workloads use together. Tenants cannot see the quota, and learn of a rejection from an event. With auto, it is created if the limit range is on.':
    'Begrenzt, was Control Plane und Workloads zusammen nutzen. Nutzer sehen die Quota nicht und erfahren von einer Ablehnung durch ein Event. Mit auto wird sie angelegt, wenn die LimitRange aktiv ist.',
  'Limits by resource or kind of object. Keys that you omit keep their defaults, such as 20 pods, 1 load balancer and no node ports.':
    'Grenzen je Ressource oder Objektart. Ausgelassene Schlüssel behalten ihre Standardwerte, etwa 20 Pods, 1 Load Balancer und keine Node-Ports.',
  'Pod Security Standard for every namespace of the virtual cluster: privileged, baseline or restricted. Tenants cannot lower it. Without one, privileged pods run on the real nodes, unless the host cluster rejects them.':
    'Pod Security Standard für jeden Namespace des virtuellen Clusters: privileged, baseline oder restricted. Nutzer können ihn nicht senken. Ohne ihn laufen privilegierte Pods auf den echten Nodes, sofern der Host-Cluster sie nicht ablehnt.',
  'Creates NetworkPolicies that block private address ranges and, from 0.31, incoming traffic. The internet stays open. Needs a network plugin that enforces them.':
    'Legt NetworkPolicies an, die private Adressbereiche und ab 0.31 eingehenden Verkehr sperren. Das Internet bleibt offen. Braucht ein Netzwerk-Plugin, das sie durchsetzt.',
  'Charts that the control plane installs after the manifests. It must be able to reach their repositories. Removing an entry uninstalls its release.':
    'Charts, die die Control Plane nach den Manifesten installiert. Sie muss deren Repositories erreichen können. Wird ein Eintrag entfernt, wird sein Release deinstalliert.',
  'Values of the release, as YAML text. They can be read in the configuration Secret in the host cluster.':
    'Values des Release als YAML-Text. Sie sind im Konfigurations-Secret im Host-Cluster lesbar.',
  'YAML documents that the control plane applies to the virtual cluster as an administrator. Removing a document deletes its object. Manual changes are not repaired.':
    'YAML-Dokumente, die die Control Plane als Administrator im virtuellen Cluster anwendet. Wird ein Dokument entfernt, wird sein Objekt gelöscht. Manuelle Änderungen werden nicht repariert.',
  'Like the manifests, but filled in as a Go template first. Functions of Helm, such as quote, are not available.':
    'Wie die Manifeste, aber zuvor als Go-Template ausgefüllt. Funktionen von Helm wie quote gibt es hier nicht.',
  'The limit for containers that do not set their own.': 'Das Limit für Container, die kein eigenes setzen.',
  'The request for containers that do not set their own.':
    'Der Request für Container, die keinen eigenen setzen.',
  'Address that the load balancer should get. Many clouds ignore it, and use an annotation instead.':
    'Adresse, die der Load Balancer bekommen soll. Viele Clouds ignorieren sie und nutzen stattdessen eine Annotation.',
  'Ports of the Service of the API server, as Kubernetes defines them.':
    'Ports des Service des API-Servers, wie Kubernetes sie definiert.',
}
