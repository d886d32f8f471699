import type { Translations } from '../../index.ts'

export const controlPlaneAdvanced: Translations = {
  'Service accounts, metadata and optional parts of the control plane.':
    'Service-Accounts, Metadaten und optionale Teile der Control Plane.',
  'Cloud controller manager': 'Cloud-Controller-Manager',
  'The built-in controller that initialises private nodes.':
    'Der eingebaute Controller, der private Nodes initialisiert.',
  'Run the cloud controller manager': 'Cloud-Controller-Manager ausführen',
  'Sets addresses, provider IDs and other metadata on private nodes. Turn it off to run the controller of your cloud provider.':
    'Setzt Adressen, Provider-IDs und andere Metadaten privater Nodes. Ausschalten, um den Controller Ihres Cloud-Providers zu nutzen.',
  'Kube-OVN': 'Kube-OVN',
  'Load balancers and routes for private nodes, provided by Kube-OVN in the host cluster.':
    'Load Balancer und Routen für private Nodes, bereitgestellt von Kube-OVN im Host-Cluster.',
  'Use Kube-OVN': 'Kube-OVN nutzen',
  'Creates load balancers for the virtual cluster in Kube-OVN. Needs private nodes, a VPC and an external subnet.':
    'Erstellt Load Balancer für den virtuellen Cluster in Kube-OVN. Erfordert private Nodes, eine VPC und ein externes Subnetz.',
  VPC: 'VPC',
  'Kube-OVN VPC that contains the nodes.': 'Kube-OVN-VPC, in der die Nodes liegen.',
  'Load balancers': 'Load Balancer',
  'Where LoadBalancer Services get their addresses.':
    'Woher Services vom Typ LoadBalancer ihre Adressen bekommen.',
  'External subnet': 'Externes Subnetz',
  'Kube-OVN subnet that provides load balancer addresses.':
    'Kube-OVN-Subnetz, aus dem Load Balancer ihre Adressen bekommen.',
  'Backend subnet': 'Backend-Subnetz',
  'Any Kube-OVN subnet in the VPC. Required for pod routes.':
    'Beliebiges Kube-OVN-Subnetz in der VPC. Für Pod-Routen erforderlich.',
  'Pod routes': 'Pod-Routen',
  'Routes from the VPC to the pods on private nodes.': 'Routen aus der VPC zu den Pods auf privaten Nodes.',
  'Route to pods': 'Zu Pods routen',
  'Routes traffic directly to pods, which then see the client address. Needs a pod CIDR.':
    'Leitet Verkehr direkt zu den Pods, die dann die Client-Adresse sehen. Erfordert ein Pod-CIDR.',
  'Global metadata': 'Globale Metadaten',
  'Metadata for nearly all objects of the release.': 'Metadaten für fast alle Objekte des Release.',
  'Annotations of all objects': 'Annotationen aller Objekte',
  'Annotations for all objects that the chart creates, except the disruption budget and the Role for the platform key.':
    'Annotationen für alle Objekte des Charts außer dem PodDisruptionBudget und der Role für den Plattform-Schlüssel.',
  'Headless Service': 'Headless Service',
  'Gives each StatefulSet replica its own DNS name.':
    'Gibt jedem Replikat des StatefulSets einen eigenen DNS-Namen.',
  'Labels added to the built-in ones of the headless Service.': 'Zusätzliche Labels des Headless Service.',
  'Annotations of the headless Service. They override global annotations with the same key.':
    'Annotationen des Headless Service. Sie haben Vorrang vor globalen Annotationen mit gleichem Schlüssel.',
  'Full reference of the image for the agent. If empty, vCluster chooses the image.':
    'Vollständige Referenz des Agent-Images. Wenn leer, wählt vCluster das Image.',
  'When a node pulls the image of the agent: IfNotPresent, Always or Never.':
    'Wann ein Node das Image des Agents lädt: IfNotPresent, Always oder Never.',
  'Labels that a node must have to run the agent.':
    'Labels, die ein Node haben muss, um den Agent auszuführen.',
  'Priority class of the pods of the agent.': 'PriorityClass der Pods des Agents.',
  'Taints that the pods of the agent tolerate.': 'Taints, die die Pods des Agents tolerieren.',
  'Variables added to the container of the agent.': 'Zusätzliche Variablen für den Container des Agents.',
  'Flags added to the command of the agent, one per entry.':
    'Zusätzliche Flags für den Befehl des Agents, eines je Eintrag.',
  'A virtual IP for the API server, announced on the local network.':
    'Eine virtuelle IP für den API-Server, die im lokalen Netz angekündigt wird.',
  'Announce a virtual IP': 'Virtuelle IP ankündigen',
  'Announces the IP of the API server on layer 2. Adds the NET_ADMIN and NET_RAW capabilities to the container.':
    'Kündigt die IP des API-Servers auf Layer 2 an. Der Container erhält die Capabilities NET_ADMIN und NET_RAW.',
  'Network interface': 'Netzwerkschnittstelle',
  'Node interface that announces the IP.': 'Schnittstelle des Nodes, über die die IP angekündigt wird.',
  'Gateway with prefix length, such as 10.0.0.1/24, that routes traffic for the IP.':
    'Gateway mit Präfixlänge, etwa 10.0.0.1/24, das den Verkehr der IP routet.',
  'Image registry': 'Image-Registry',
  'A container registry inside the control plane.': 'Eine Container-Registry in der Control Plane.',
  'Run a registry': 'Registry ausführen',
  'Serves images from the control plane, for nodes that cannot reach another registry.':
    'Liefert Images aus der Control Plane, für Nodes, die keine andere Registry erreichen.',
  'Anonymous pull': 'Anonymer Pull',
  'Allows pulls without credentials for anyone who can reach the registry.':
    'Erlaubt Pulls ohne Zugangsdaten für alle, die die Registry erreichen.',
  'Registry settings, in the configuration format of CNCF Distribution.':
    'Registry-Einstellungen im Konfigurationsformat von CNCF Distribution.',
  'Disruption budget': 'PDB',
  'How many control-plane pods a node drain may evict at once.':
    'Wie viele Control-Plane-Pods ein Node-Drain gleichzeitig verdrängen darf.',
  'Virtual scheduler': 'Virtueller Scheduler',
  'Older key for running a scheduler in the virtual cluster.':
    'Älterer Schlüssel für einen Scheduler im virtuellen Cluster.',
  'Account in the host namespace for the control plane.': 'Account im Host-Namespace für die Control Plane.',
  'Creates the account for the control plane. If off, enter the name of an existing account.':
    'Erstellt den Account für die Control Plane. Wenn ausgeschaltet, den Namen eines vorhandenen Accounts angeben.',
  'Name of the account. Empty means vc- followed by the release name.':
    'Name des Accounts. Leer bedeutet vc- gefolgt vom Namen des Release.',
  'Labels added to the built-in ones of the service account.': 'Zusätzliche Labels des Service-Accounts.',
  'Annotations of the service account. They override global annotations with the same key.':
    'Annotationen des Service-Accounts. Sie haben Vorrang vor globalen Annotationen mit gleichem Schlüssel.',
  'Account in the host namespace for the pods of the virtual cluster.':
    'Account im Host-Namespace für die Pods des virtuellen Clusters.',
  'Creates the account for the pods of the virtual cluster. If off, enter the name of an existing account.':
    'Erstellt den Account für die Pods des virtuellen Clusters. Wenn ausgeschaltet, den Namen eines vorhandenen Accounts angeben.',
  'Name of the account. Empty means vc-workload- followed by the release name.':
    'Name des Accounts. Leer bedeutet vc-workload- gefolgt vom Namen des Release.',
}

export const controlPlaneBackingStore: Translations = {
  'Backing store': 'Speicher-Backend',
  'Where the virtual cluster stores its objects. Only one store can be on.':
    'Wo der virtuelle Cluster seine Objekte speichert. Nur ein Speicher-Backend kann eingeschaltet sein.',
  Database: 'Datenbank',
  'An SQL database as the store: a SQLite file or a server that you run.':
    'Eine SQL-Datenbank als Speicher-Backend: eine SQLite-Datei oder ein Server, den Sie betreiben.',
  'Embedded database': 'Eingebettete Datenbank',
  'A SQLite file in the control-plane pod, used if no other store is on.':
    'Eine SQLite-Datei im Control-Plane-Pod. Wird verwendet, wenn kein anderes Speicher-Backend eingeschaltet ist.',
  'Use SQLite': 'SQLite verwenden',
  'Stores all objects in a SQLite file in the pod. Supports only one replica.':
    'Speichert alle Objekte in einer SQLite-Datei im Pod. Unterstützt nur ein Replikat.',
  'External database': 'Externe Datenbank',
  'A MySQL or PostgreSQL server that you run.': 'Ein MySQL- oder PostgreSQL-Server, den Sie betreiben.',
  'Use an external database': 'Externe Datenbank verwenden',
  'Stores all objects in your database. Needs a data source or a connector.':
    'Speichert alle Objekte in Ihrer Datenbank. Erfordert eine Datenquelle oder einen Connector.',
  etcd: 'etcd',
  'etcd as the store: in the control plane, in its own pods, or one that you run.':
    'etcd als Speicher-Backend: in der Control Plane, in eigenen Pods oder von Ihnen betrieben.',
  'Embedded etcd': 'Eingebettetes etcd',
  'etcd inside the control-plane pods, one member per replica.':
    'etcd in den Control-Plane-Pods, ein Mitglied je Replikat.',
  'Use embedded etcd': 'Eingebettetes etcd verwenden',
  'Stores all objects in an etcd that runs in the control-plane pods.':
    'Speichert alle Objekte in einem etcd, das in den Control-Plane-Pods läuft.',
  'Deployed etcd': 'Bereitgestelltes etcd',
  'etcd in its own pods, which the chart deploys alongside the control plane.':
    'etcd in eigenen Pods, die das Chart neben der Control Plane bereitstellt.',
  'Deploy etcd': 'etcd bereitstellen',
  'Stores all objects in an etcd that the chart deploys in its own pods.':
    'Speichert alle Objekte in einem etcd, das das Chart in eigenen Pods bereitstellt.',
  'etcd Service': 'etcd-Service',
  'The Service that the control plane uses to reach the deployed etcd.':
    'Der Service, über den die Control Plane das bereitgestellte etcd erreicht.',
  'Headless etcd Service': 'Headless Service von etcd',
  'Gives every member of the deployed etcd its own DNS name.':
    'Gibt jedem Mitglied des bereitgestellten etcd einen eigenen DNS-Namen.',
  'External etcd': 'Externes etcd',
  'An etcd cluster that you run yourself.': 'Ein etcd-Cluster, den Sie selbst betreiben.',
  'Use an external etcd': 'Externes etcd verwenden',
  'Stores all objects in your etcd. Needs its endpoint.':
    'Speichert alle Objekte in Ihrem etcd. Erfordert dessen Endpunkt.',
  'TLS files': 'TLS-Dateien',
  'Files for the connection to your etcd: CA, certificate and key.':
    'Dateien für die Verbindung zu Ihrem etcd: CA, Zertifikat und Schlüssel.',
  'etcd StatefulSet': 'etcd-StatefulSet',
  'The pods of the deployed etcd, one per member.': 'Die Pods des bereitgestellten etcd, einer je Mitglied.',
  'How many members the deployed etcd has.': 'Wie viele Mitglieder das bereitgestellte etcd hat.',
  'Registry, repository and version of the etcd image.': 'Registry, Repository und Version des etcd-Images.',
  'Volumes of the etcd members.': 'Volumes der etcd-Mitglieder.',
  'The volume that each etcd member claims for its data.':
    'Das Volume, das jedes etcd-Mitglied für seine Daten anfordert.',
  'Labels and annotations of the etcd pods.': 'Labels und Annotationen der etcd-Pods.',
  'Where etcd members run in the host cluster, and how they are spread.':
    'Wo etcd-Mitglieder im Host-Cluster laufen und wie sie verteilt werden.',
  'Security contexts of the etcd pods and their container.':
    'Security-Contexts der etcd-Pods und ihres Containers.',
  'Resource requests and limits of each etcd member.': 'Requests und Limits jedes etcd-Mitglieds.',
  'CPU, memory and ephemeral storage that the scheduler reserves for each etcd member.':
    'CPU, Arbeitsspeicher und Ephemeral Storage, die der Scheduler für jedes etcd-Mitglied reserviert.',
  'Maximum CPU, memory and ephemeral storage of each etcd member. Must not be lower than the requests.':
    'CPU, Arbeitsspeicher und Ephemeral Storage, die jedes etcd-Mitglied höchstens nutzen darf. Die Limits dürfen nicht unter den Requests liegen.',
  'One volume and where it is mounted in the etcd container.':
    'Ein Volume und sein Mount-Pfad im etcd-Container.',
  'Directory or file in the etcd container. It must not contain a colon.':
    'Verzeichnis oder Datei im etcd-Container. Ein Doppelpunkt ist nicht erlaubt.',
  'Prevents the etcd container from writing to the volume.':
    'Verhindert, dass der etcd-Container in das Volume schreibt.',
}

export const controlPlaneCoredns: Translations = {
  CoreDNS: 'CoreDNS',
  'DNS for the pods in the virtual cluster.': 'DNS für die Pods im virtuellen Cluster.',
  'Custom Corefile': 'Eigenes Corefile',
  'Replaces the generated Corefile. Settings that only change the generated file then have no effect.':
    'Ersetzt das erzeugte Corefile. Einstellungen, die nur die erzeugte Datei ändern, haben dann keine Wirkung.',
  'Custom manifests': 'Eigene Manifeste',
  'Replaces all CoreDNS manifests. Its Deployment and Service settings then have no effect.':
    'Ersetzt alle CoreDNS-Manifeste. Die Einstellungen für Deployment und Service haben dann keine Wirkung.',
  Deployment: 'Deployment',
  'The CoreDNS pods, unless CoreDNS runs in the control plane.':
    'Die CoreDNS-Pods, sofern CoreDNS nicht in der Control Plane läuft.',
  'Full reference of the CoreDNS image. If empty, vCluster chooses the image.':
    'Vollständige Referenz des CoreDNS-Images. Wenn leer, wählt vCluster das Image.',
  'Labels and annotations of the CoreDNS pods.': 'Labels und Annotationen der CoreDNS-Pods.',
  'Labels added to the CoreDNS Deployment.': 'Zusätzliche Labels für das CoreDNS-Deployment.',
  'Annotations added to the CoreDNS Deployment.': 'Zusätzliche Annotationen für das CoreDNS-Deployment.',
  'Labels added to the CoreDNS pods.': 'Zusätzliche Labels für die CoreDNS-Pods.',
  'Annotations added to the CoreDNS pods.': 'Zusätzliche Annotationen für die CoreDNS-Pods.',
  'Resource requests and limits of each CoreDNS pod.': 'Requests und Limits jedes CoreDNS-Pods.',
  'CPU, memory and ephemeral storage that the scheduler reserves for each CoreDNS pod.':
    'CPU, Arbeitsspeicher und Ephemeral Storage, die der Scheduler für jeden CoreDNS-Pod reserviert.',
  'Maximum CPU, memory and ephemeral storage of each CoreDNS pod. Must not be lower than the requests.':
    'CPU, Arbeitsspeicher und Ephemeral Storage, die jeder CoreDNS-Pod höchstens nutzen darf. Die Limits dürfen nicht unter den Requests liegen.',
  'Security contexts of the CoreDNS pods and their container.':
    'Security-Contexts der CoreDNS-Pods und ihres Containers.',
  'Pod-level security settings for CoreDNS.': 'Sicherheitseinstellungen der CoreDNS-Pods auf Pod-Ebene.',
  'User, privileges and capabilities of the CoreDNS container.':
    'Benutzer, Privilegien und Capabilities des CoreDNS-Containers.',
  'DNS Service': 'DNS-Service',
  'The Service that pods in the virtual cluster use for DNS.':
    'Der Service, den Pods im virtuellen Cluster für DNS verwenden.',
  'Fields of the DNS Service, such as its type. Ports given here replace the built-in ones.':
    'Felder des DNS-Service, etwa sein Typ. Hier angegebene Ports ersetzen die eingebauten.',
  'Labels added to the DNS Service.': 'Zusätzliche Labels für den DNS-Service.',
  'Annotations added to the DNS Service.': 'Zusätzliche Annotationen für den DNS-Service.',
}

export const controlPlaneDistro: Translations = {
  Distribution: 'Distribution',
  'The Kubernetes distribution of the virtual cluster.':
    'Die Kubernetes-Distribution des virtuellen Clusters.',
  Kubernetes: 'Kubernetes',
  'Upstream Kubernetes as the distribution of the virtual cluster.':
    'Upstream-Kubernetes als Distribution des virtuellen Clusters.',
  'Use upstream Kubernetes': 'Upstream-Kubernetes verwenden',
  'Uses upstream Kubernetes, which is also the default if no distribution is enabled.':
    'Verwendet Upstream-Kubernetes. Das ist auch der Standard, wenn keine Distribution eingeschaltet ist.',
  'Registry, repository and version of the Kubernetes image.':
    'Registry, Repository und Version des Kubernetes-Images.',
  'API server': 'API-Server',
  'The API server of the virtual cluster: flags and start command.':
    'Der API-Server des virtuellen Clusters: Flags und Startbefehl.',
  'Registry, repository and version of the API server image.':
    'Registry, Repository und Version des API-Server-Images.',
  'Controller manager': 'Controller-Manager',
  'The controller manager of the virtual cluster: flags and start command.':
    'Der Controller-Manager des virtuellen Clusters: Flags und Startbefehl.',
  'Registry, repository and version of the controller manager image.':
    'Registry, Repository und Version des Controller-Manager-Images.',
  Scheduler: 'Scheduler',
  'A scheduler in the virtual cluster. Without it, the host cluster schedules the pods.':
    'Ein Scheduler im virtuellen Cluster. Ohne ihn plant der Host-Cluster die Pods ein.',
  'Registry, repository and version of the scheduler image.':
    'Registry, Repository und Version des Scheduler-Images.',
  k3s: 'k3s',
  'k3s as the distribution of the virtual cluster. Removed in later charts.':
    'k3s als Distribution des virtuellen Clusters. In späteren Charts entfernt.',
  'Use k3s': 'k3s verwenden',
  'Uses k3s. Only one distribution can be enabled.':
    'Verwendet k3s. Nur eine Distribution kann eingeschaltet sein.',
  'Registry, repository and version of the k3s image.': 'Registry, Repository und Version des k3s-Images.',
  k0s: 'k0s',
  'k0s as the distribution of the virtual cluster. Removed in later charts.':
    'k0s als Distribution des virtuellen Clusters. In späteren Charts entfernt.',
  'Use k0s': 'k0s verwenden',
  'Uses k0s. Only one distribution can be enabled.':
    'Verwendet k0s. Nur eine Distribution kann eingeschaltet sein.',
  'Registry, repository and version of the k0s image.': 'Registry, Repository und Version des k0s-Images.',
}

export const controlPlaneExposure: Translations = {
  'The Service that exposes the API server.': 'Der Service, über den der API-Server erreichbar ist.',
  'Create the Service': 'Service erstellen',
  'Creates the Service of the API server. If off, the control plane does not find its own Service and exits.':
    'Erstellt den Service des API-Servers. Wenn ausgeschaltet, findet die Control Plane ihren eigenen Service nicht und beendet sich.',
  'Fields of the Service, such as its type. Ports or a selector given here replace the built-in ones.':
    'Felder des Service, etwa sein Typ. Hier angegebene Ports oder ein Selektor ersetzen die eingebauten.',
  'Node port of the API': 'Node-Port der API',
  'Fixed node port for the API, for type NodePort or LoadBalancer. With 0, Kubernetes assigns one.':
    'Fester Node-Port für die API, beim Typ NodePort oder LoadBalancer. Bei 0 wählt Kubernetes einen.',
  'Node port of the kubelet proxy': 'Node-Port des Kubelet-Proxys',
  'Fixed node port for kubelet requests, for type NodePort. With 0, Kubernetes assigns one.':
    'Fester Node-Port für Kubelet-Anfragen, beim Typ NodePort. Bei 0 wählt Kubernetes einen.',
  'Labels added to the built-in ones of the Service.': 'Zusätzliche Labels des Service.',
  'Annotations of the Service. Global annotations with the same key override them.':
    'Annotationen des Service. Globale Annotationen mit gleichem Schlüssel haben Vorrang.',
  Ingress: 'Ingress',
  'An Ingress in front of the API server.': 'Ein Ingress vor dem API-Server.',
  'Create an Ingress': 'Ingress erstellen',
  'Exposes the API through an Ingress controller. It must use TLS passthrough, or client certificates fail.':
    'Stellt die API über einen Ingress-Controller bereit. Er muss TLS-Passthrough verwenden, sonst scheitern Client-Zertifikate.',
  'Host name that serves the API. It is added to the API certificate automatically.':
    'Hostname, unter dem die API erreichbar ist. Er wird automatisch in das API-Zertifikat aufgenommen.',
  'Path type': 'Pfadtyp',
  'How the Ingress controller matches the path of the rule, which is /.':
    'Wie der Ingress-Controller den Pfad der Regel (/) abgleicht.',
  'Ingress spec': 'Spec des Ingress',
  'Additional fields, such as the Ingress class. Rules here replace the one generated from the host name.':
    'Weitere Felder, etwa die IngressClass. Hier angegebene Regeln ersetzen die aus dem Hostnamen erzeugte.',
  'Labels added to the built-in ones of the Ingress.': 'Zusätzliche Labels des Ingress.',
  'Annotations of the Ingress. The defaults enable TLS passthrough in ingress-nginx; other controllers need their own.':
    'Annotationen des Ingress. Die Standardwerte schalten TLS-Passthrough in ingress-nginx ein; andere Controller brauchen eigene.',
  'TLS route': 'TLS-Route',
  'A Gateway API route to the API server.': 'Eine Gateway-API-Route zum API-Server.',
  'Create a TLSRoute': 'TLSRoute erstellen',
  'Exposes the API through a Gateway with a TLS passthrough listener.':
    'Stellt die API über ein Gateway mit TLS-Passthrough-Listener bereit.',
  'API version of the TLSRoute. The host cluster must serve this version.':
    'API-Version der TLSRoute. Der Host-Cluster muss diese Version anbieten.',
  'Host name that serves the API. Also add it to the certificate, or clients reject the connection.':
    'Hostname, unter dem die API erreichbar ist. Auch in das Zertifikat aufnehmen, sonst lehnen Clients die Verbindung ab.',
  'Gateways that the route attaches to. Without one, the route has no effect.':
    'Gateways, an die die Route gebunden wird. Ohne Gateway hat die Route keine Wirkung.',
  'Route spec': 'Spec der Route',
  'Additional fields. Gateways, host names and rules here replace those generated from the other settings.':
    'Weitere Felder. Hier angegebene Gateways, Hostnamen und Regeln ersetzen die aus den anderen Einstellungen erzeugten.',
  'Labels added to the built-in ones of the TLSRoute.': 'Zusätzliche Labels der TLSRoute.',
  'Annotations of the TLSRoute. They override global annotations with the same key.':
    'Annotationen der TLSRoute. Sie haben Vorrang vor globalen Annotationen mit gleichem Schlüssel.',
  'API proxy': 'API-Proxy',
  'The server in the control-plane pods that receives all API requests.':
    'Der Server in den Control-Plane-Pods, der alle API-Anfragen annimmt.',
  'Listen address': 'Listen-Adresse',
  'Address in the pod that the proxy listens on.': 'Adresse im Pod, auf der der Proxy lauscht.',
  'Port that the proxy listens on. Keep 8443: Services, probes and network policies expect it.':
    'Port, auf dem der Proxy lauscht. 8443 beibehalten: Services, Probes und NetworkPolicies setzen ihn voraus.',
  'Additional names and IP addresses in the API certificate. Clients reject the API under any other name.':
    'Weitere Namen und IP-Adressen im API-Zertifikat. Unter jedem anderen Namen lehnen Clients die API ab.',
}

export const controlPlaneKonnectivity: Translations = {
  Konnectivity: 'Konnectivity',
  'The tunnel that the API server uses to reach private nodes, for example for logs and exec.':
    'Der Tunnel, über den der API-Server private Nodes erreicht, etwa für Logs und exec.',
  'The tunnel endpoint in the control plane.': 'Der Tunnel-Endpunkt in der Control Plane.',
  'Run the server': 'Server ausführen',
  'Runs the tunnel endpoint in the control plane.': 'Führt den Tunnel-Endpunkt in der Control Plane aus.',
  'Flags added to the server command, one per entry.':
    'Zusätzliche Flags für den Befehl des Servers, eines je Eintrag.',
  Agent: 'Agent',
  'The tunnel endpoint on the side of the private nodes.':
    'Der Tunnel-Endpunkt auf der Seite der privaten Nodes.',
  'Deploy the agent': 'Agent bereitstellen',
  'Deploys the agent into the virtual cluster.': 'Stellt den Agent im virtuellen Cluster bereit.',
  Replicas: 'Replikate',
  'Number of agent pods.': 'Anzahl der Agent-Pods.',
}

export const controlPlaneSections: Translations = {
  'The API server of the virtual cluster, with its store, pods, DNS and access.':
    'Der API-Server des virtuellen Clusters mit Speicher-Backend, Pods, DNS und Zugang.',
  'Host and port that private nodes use to reach the API server. The host is added to its certificate. Rejected without private nodes.':
    'Host und Port, über die private Nodes den API-Server erreichen. Der Host wird in dessen Zertifikat aufgenommen. Wird ohne private Nodes abgelehnt.',
  'Host path mapper': 'Host-Path-Mapper',
  'Lets log collectors in the virtual cluster find the log files of its pods on the nodes.':
    'Macht die Log-Dateien der Pods auf den Nodes für Log-Collectors im virtuellen Cluster auffindbar.',
  'Map host paths': 'Host-Pfade zuordnen',
  'Lets a host path mapper link log files on the nodes to the pod names in the virtual cluster.':
    'Ein Host-Path-Mapper verknüpft Log-Dateien auf den Nodes mit den Pod-Namen im virtuellen Cluster.',
  'Central mapper': 'Zentraler Mapper',
  'Uses one mapper for the whole host cluster, which you install, instead of one per virtual cluster.':
    'Nutzt einen von Ihnen installierten Mapper für den ganzen Host-Cluster statt eines Mappers je virtuellem Cluster.',
  'Service monitor': 'ServiceMonitor',
  'Lets the Prometheus Operator collect metrics from the control plane.':
    'Lässt den Prometheus Operator Metriken der Control Plane sammeln.',
  'Create a ServiceMonitor': 'ServiceMonitor erstellen',
  'Creates a ServiceMonitor for the control plane. The host cluster needs the ServiceMonitor CRD.':
    'Erstellt einen ServiceMonitor für die Control Plane. Erfordert die ServiceMonitor-CRD im Host-Cluster.',
  'Labels added to the ServiceMonitor, for example the one that your Prometheus selects.':
    'Zusätzliche Labels des ServiceMonitors, etwa das Label, nach dem Ihr Prometheus auswählt.',
  'Annotations of the ServiceMonitor. They override global annotations with the same key.':
    'Annotationen des ServiceMonitors. Sie haben Vorrang vor globalen Annotationen mit gleichem Schlüssel.',
}

export const controlPlaneStandalone: Translations = {
  Standalone: 'Standalone',
  'A control plane that runs directly on a machine, without a host cluster.':
    'Eine Control Plane, die direkt auf einer Maschine läuft, ohne Host-Cluster.',
  'Run standalone': 'Standalone-Modus verwenden',
  'Runs the control plane on a machine instead of in a host cluster; its workers are private nodes.':
    'Führt die Control Plane auf einer Maschine statt in einem Host-Cluster aus; ihre Worker sind private Nodes.',
  'Data directory': 'Datenverzeichnis',
  'Directory on the machine where the control plane stores its data.':
    'Verzeichnis auf der Maschine, in dem die Control Plane ihre Daten speichert.',
  'Advertised address': 'Bekanntgegebene Adresse',
  'IP address announced to pods and nodes, if the default route of the machine uses the wrong one.':
    'IP-Adresse, die Pods und Nodes mitgeteilt wird, wenn sich aus der Standardroute der Maschine die falsche ergibt.',
  'Local file with the Kubernetes binaries, used instead of a download.':
    'Lokale Datei mit den Kubernetes-Binaries, statt eines Downloads.',
  'Configuration sync': 'Konfigurationsabgleich',
  'Changes to the configuration from inside the cluster.':
    'Änderungen an der Konfiguration aus dem Cluster heraus.',
  'Configuration from a Secret': 'Konfiguration aus einem Secret',
  'Applies changes to the Secret vcluster-config in kube-system, and restarts the control plane if needed.':
    'Wendet Änderungen am Secret vcluster-config in kube-system an und startet die Control Plane bei Bedarf neu.',
  'Machines that a node provider creates for the control plane.':
    'Maschinen, die ein Node-Provider für die Control Plane erstellt.',
  'Node provider that creates the machines.': 'Node-Provider, der die Maschinen erstellt.',
  'Number of machines.': 'Anzahl der Maschinen.',
  'How the machine of the control plane joins the cluster.':
    'Wie die Maschine der Control Plane dem Cluster beitritt.',
  'Node name': 'Node-Name',
  'Name of the node. Empty means the host name of the machine.':
    'Name des Nodes. Wenn leer, gilt der Hostname der Maschine.',
  'Join as a node': 'Als Node beitreten',
  'Adds the control-plane machine to the cluster as a node. If off, it runs no pods.':
    'Fügt die Maschine der Control Plane dem Cluster als Node hinzu. Wenn ausgeschaltet, laufen auf ihr keine Pods.',
}

export const controlPlaneStatefulSet: Translations = {
  'Control-plane pods': 'Control-Plane-Pods',
  'Control-plane pod labels': 'Pod-Labels',
  'The StatefulSet or Deployment that runs the control plane.':
    'Das StatefulSet oder Deployment, das die Control Plane ausführt.',
  'Number of replicas, and how fast a new leader takes over.':
    'Anzahl der Replikate und wie schnell ein neuer Leader übernimmt.',
  'Registry, repository and version of the control-plane image.':
    'Registry, Repository und Version des Control-Plane-Images.',
  'Volumes of the control-plane pods.': 'Volumes der Control-Plane-Pods.',
  'The volume that each control-plane pod claims for its data.':
    'Das Volume, das jeder Control-Plane-Pod für seine Daten anfordert.',
  'Labels and annotations of the control-plane pods.': 'Labels und Annotationen der Control-Plane-Pods.',
  'Where the replicas run in the host cluster, and how they are spread.':
    'Wo die Replikate im Host-Cluster laufen und wie sie verteilt werden.',
  'Security contexts of the control-plane pods and their main container.':
    'Security-Contexts der Control-Plane-Pods und ihres Hauptcontainers.',
  'Resource requests and limits of each control-plane pod.': 'Requests und Limits jedes Control-Plane-Pods.',
  'CPU, memory and ephemeral storage that the scheduler reserves for each control-plane pod.':
    'CPU, Arbeitsspeicher und Ephemeral Storage, die der Scheduler für jeden Control-Plane-Pod reserviert.',
  'Maximum CPU, memory and ephemeral storage of each control-plane pod. Must not be lower than the requests.':
    'CPU, Arbeitsspeicher und Ephemeral Storage, die jeder Control-Plane-Pod höchstens nutzen darf. Die Limits dürfen nicht unter den Requests liegen.',
  'One volume and where it is mounted in the control-plane container.':
    'Ein Volume und sein Mount-Pfad im Control-Plane-Container.',
  'Directory or file in the control-plane container. It must not contain a colon.':
    'Verzeichnis oder Datei im Control-Plane-Container. Ein Doppelpunkt ist nicht erlaubt.',
  'Prevents the control-plane container from writing to the volume.':
    'Verhindert, dass der Control-Plane-Container in das Volume schreibt.',
  'DNS settings': 'DNS-Einstellungen',
  'Name servers, search domains and resolver options of the control-plane pods.':
    'Nameserver, Suchdomains und Resolver-Optionen der Control-Plane-Pods.',
  'Resolver option': 'Resolver-Option',
  'One option of the resolver, with or without a value.': 'Eine Option des Resolvers, mit oder ohne Wert.',
  Option: 'Option',
  'Name of the resolver option, such as ndots.': 'Name der Resolver-Option, etwa ndots.',
  'Value of the option, if it takes one.': 'Wert der Option, wenn sie einen braucht.',
  'Host alias': 'Host-Alias',
  'One line of the hosts file: an IP address and its names.':
    'Eine Zeile der hosts-Datei: eine IP-Adresse und ihre Namen.',
  'IP address that the names resolve to.': 'IP-Adresse, zu der die Namen aufgelöst werden.',
  Names: 'Namen',
  'Names that resolve to the IP address.': 'Namen, die zu der IP-Adresse aufgelöst werden.',
  Probes: 'Probes',
  'How the kubelet checks whether the control plane has started, is ready and is alive.':
    'Wie das Kubelet prüft, ob die Control Plane gestartet und bereit ist und noch reagiert.',
  'How long the control plane can take to start.': 'Wie lange die Control Plane zum Starten brauchen darf.',
  'When a control-plane pod receives no more requests.':
    'Wann ein Control-Plane-Pod keine Anfragen mehr bekommt.',
  'When a hung control plane is restarted.': 'Wann eine hängende Control Plane neu gestartet wird.',
}

export const deploy: Translations = {
  'Storage drivers': 'Speichertreiber',
  'Drivers that make host cluster storage available on private nodes.':
    'Treiber, die Speicher des Host-Clusters auf privaten Nodes verfügbar machen.',
  'KubeVirt storage': 'KubeVirt-Speicher',
  'Host cluster volumes for private nodes that are KubeVirt virtual machines.':
    'Volumes des Host-Clusters für private Nodes, die virtuelle Maschinen von KubeVirt sind.',
  'Deploy KubeVirt storage': 'KubeVirt-Speicher bereitstellen',
  'Creates volumes in the host namespace and attaches them to the virtual machines. The host cluster needs CDI.':
    'Erstellt Volumes im Host-Namespace und hängt sie an die virtuellen Maschinen an. Erfordert CDI im Host-Cluster.',
  'Full reference of the image for the storage plugin on the nodes.':
    'Vollständige Referenz des Images für das Speicher-Plugin auf den Nodes.',
  'Labels on the host': 'Labels auf dem Host',
  'Labels added to the volume claims on the host cluster.':
    'Zusätzliche Labels für die Volume-Claims im Host-Cluster.',
  'The storage class in the virtual cluster for these volumes.':
    'Die Storage-Klasse im virtuellen Cluster für diese Volumes.',
  'Create the class': 'Klasse erstellen',
  'Creates the storage class in the virtual cluster.': 'Erstellt die Storage-Klasse im virtuellen Cluster.',
  'Name of the storage class in the virtual cluster.': 'Name der Storage-Klasse im virtuellen Cluster.',
  'Used for claims without a class. The chart rejects it together with the local path provisioner.':
    'Gilt für Claims ohne Klasse. Zusammen mit dem Local Path Provisioner lehnt das Chart dies ab.',
  'Storage class of the host': 'Storage-Klasse des Hosts',
  'Host cluster class that provides the volumes. Empty means the default class.':
    'Klasse des Host-Clusters, die die Volumes bereitstellt. Wenn leer, gilt dessen Standardklasse.',
  'Volume mode on the host': 'Volume-Modus auf dem Host',
  'Filesystem or Block. If empty, CDI chooses.': 'Filesystem oder Block. Wenn leer, wählt CDI.',
  Bus: 'Bus',
  'Bus that attaches the volume to the virtual machine, such as scsi.':
    'Bus, über den das Volume an die virtuelle Maschine angebunden ist, etwa scsi.',
  'Deployed components': 'Komponenten',
  'Components that vCluster deploys into the virtual cluster, mostly for private nodes.':
    'Komponenten, die vCluster im virtuellen Cluster bereitstellt, meist für private Nodes.',
  'kube-proxy': 'kube-proxy',
  'Routes Service traffic on private nodes.': 'Leitet Service-Verkehr auf privaten Nodes weiter.',
  'Runs kube-proxy on private nodes. If off, the network plugin must replace it.':
    'Führt kube-proxy auf privaten Nodes aus. Wenn ausgeschaltet, muss das Netzwerk-Plugin kube-proxy ersetzen.',
  'Merged into the default KubeProxyConfiguration.':
    'Wird mit der Standard-KubeProxyConfiguration zusammengeführt.',
  'Full reference of the image for kube-proxy. If empty, vCluster chooses the image.':
    'Vollständige Referenz des kube-proxy-Images. Wenn leer, wählt vCluster das Image.',
  'When a node pulls the image of kube-proxy: IfNotPresent, Always or Never.':
    'Wann ein Node das Image von kube-proxy lädt: IfNotPresent, Always oder Never.',
  'Labels that a node must have to run kube-proxy.':
    'Labels, die ein Node haben muss, um kube-proxy auszuführen.',
  'Priority class of the pods of kube-proxy.': 'PriorityClass der Pods von kube-proxy.',
  'Taints that the pods of kube-proxy tolerate.': 'Taints, die die Pods von kube-proxy tolerieren.',
  'Variables added to the container of kube-proxy.':
    'Zusätzliche Variablen für den Container von kube-proxy.',
  'Flags added to the command of kube-proxy, one per entry.':
    'Zusätzliche Flags für den Befehl von kube-proxy, eines je Eintrag.',
  'Network plugin': 'Netzwerk-Plugin',
  'How pods on private nodes are connected.': 'Wie Pods auf privaten Nodes verbunden sind.',
  Flannel: 'Flannel',
  'The network plugin that vCluster can deploy.': 'Das Netzwerk-Plugin, das vCluster bereitstellen kann.',
  'Connects pods on private nodes. If off, install your own network plugin.':
    'Verbindet die Pods auf privaten Nodes. Wenn ausgeschaltet, ein eigenes Netzwerk-Plugin installieren.',
  'Full reference of the Flannel image.': 'Vollständige Referenz des Flannel-Images.',
  'Init image': 'Init-Image',
  'Full reference of the image for the Flannel init container.':
    'Vollständige Referenz des Images für den Init-Container von Flannel.',
  'Local path provisioner': 'Local Path Provisioner',
  'Volumes on the local disks of private nodes.': 'Volumes auf lokalen Disks privater Nodes.',
  'Provides volumes from directories on the node that runs the pod.':
    'Stellt Volumes aus Verzeichnissen des Nodes bereit, auf dem der Pod läuft.',
  'Full reference of the provisioner image.': 'Vollständige Referenz des Provisioner-Images.',
  Directory: 'Verzeichnis',
  'Directory on the nodes where volumes are created.':
    'Verzeichnis auf den Nodes, in dem Volumes erstellt werden.',
  MetalLB: 'MetalLB',
  'Addresses for Services of type LoadBalancer on private nodes.':
    'Adressen für Services vom Typ LoadBalancer auf privaten Nodes.',
  'Deploy MetalLB': 'MetalLB bereitstellen',
  'Assigns an address from the pool to each LoadBalancer Service.':
    'Weist jedem Service vom Typ LoadBalancer eine Adresse aus dem Pool zu.',
  'Controller image': 'Controller-Image',
  'Full reference of the MetalLB controller image.':
    'Vollständige Referenz des Images für den MetalLB-Controller.',
  'Speaker image': 'Speaker-Image',
  'Full reference of the MetalLB speaker image.': 'Vollständige Referenz des Images für den MetalLB-Speaker.',
  'Address pool': 'Adresspool',
  'Addresses that MetalLB assigns, and how it announces them.':
    'Adressen, die MetalLB vergibt, und wie es sie ankündigt.',
  Addresses: 'Adressen',
  'Ranges of the pool, such as 10.0.0.10-10.0.0.20 or a CIDR.':
    'Bereiche des Pools, etwa 10.0.0.10-10.0.0.20 oder ein CIDR.',
  'Layer 2': 'Layer 2',
  'Announces the addresses on the local network (layer 2).':
    'Kündigt die Adressen im lokalen Netz an (Layer 2).',
  'ingress-nginx': 'ingress-nginx',
  'An Ingress controller in the virtual cluster.': 'Ein Ingress-Controller im virtuellen Cluster.',
  'Deploy ingress-nginx': 'ingress-nginx bereitstellen',
  'Deploys ingress-nginx into the virtual cluster. Deprecated since chart 0.31, because the project is retired.':
    'Stellt ingress-nginx im virtuellen Cluster bereit. Seit Chart 0.31 veraltet, weil das Projekt eingestellt ist.',
  'Default class': 'Standardklasse',
  'Makes its Ingress class the default in the virtual cluster.':
    'Macht seine IngressClass zum Standard im virtuellen Cluster.',
  'Metrics of nodes and pods.': 'Metriken von Nodes und Pods.',
  'Deploy a metrics server': 'Metrics Server bereitstellen',
  'Deploys a metrics server into the virtual cluster.':
    'Stellt einen Metrics Server im virtuellen Cluster bereit.',
  'Snapshot controller': 'Snapshot-Controller',
  'The controller for volume snapshots.': 'Der Controller für Volume-Snapshots.',
  'Deploy the controller': 'Controller bereitstellen',
  'Deploys the controller for volume snapshots into the virtual cluster. Rejected since chart 0.36.':
    'Stellt den Controller für Volume-Snapshots im virtuellen Cluster bereit. Wird ab Chart 0.36 abgelehnt.',
  'What Argo CD deploys.': 'Was Argo CD bereitstellt.',
  Applications: 'Applications',
  'Argo CD Applications. Needs the Argo CD integration.':
    'Argo-CD-Applications. Erfordert die Argo-CD-Integration.',
  Application: 'Application',
  'One Application, defined here or generated from a template.':
    'Eine Application, hier definiert oder aus einem Template erzeugt.',
  'Base for the names of the created objects.': 'Basis für die Namen der erstellten Objekte.',
  'Display name': 'Anzeigename',
  'Name shown to users.': 'Name, der Benutzern angezeigt wird.',
  'Where it is deployed: vCluster (default) or host.':
    'Wo sie bereitgestellt wird: vCluster (Standard) oder host.',
  Definition: 'Definition',
  'The full definition of the Application.': 'Die vollständige Definition der Application.',
  Template: 'Template',
  'A template, used instead of a full definition.': 'Ein Template statt einer vollständigen Definition.',
  'Name of the template.': 'Name des Templates.',
  'Values for the parameters of the template.': 'Werte für die Parameter des Templates.',
}

export const integrations: Translations = {
  Integrations: 'Integrationen',
  'Software in the host cluster that the virtual cluster uses instead of its own.':
    'Software im Host-Cluster, die der virtuelle Cluster statt eigener nutzt.',
  'Metrics from the metrics server of the host cluster.': 'Metriken vom Metrics Server des Host-Clusters.',
  'Reuse the metrics server': 'Metrics Server mitnutzen',
  'Node metrics': 'Node-Metriken',
  'Forwards requests for node metrics. Needs permissions in the whole host cluster.':
    'Leitet Anfragen nach Node-Metriken weiter. Erfordert Rechte im ganzen Host-Cluster.',
  'Pod metrics': 'Pod-Metriken',
  'Forwards requests for pod metrics.': 'Leitet Anfragen nach Pod-Metriken weiter.',
  'Location of the metrics server in the host cluster. Empty means metrics-server in kube-system.':
    'Wo der Metrics Server im Host-Cluster zu finden ist. Leer bedeutet metrics-server in kube-system.',
  'Service of the metrics server in the host cluster.': 'Service des Metrics Servers im Host-Cluster.',
  'Name of the metrics server Service.': 'Name des Metrics-Server-Service.',
  'Namespace of the metrics server Service.': 'Namespace des Metrics-Server-Service.',
  'Port of the metrics server Service.': 'Port des Metrics-Server-Service.',
  'cert-manager': 'cert-manager',
  'Certificates from the cert-manager of the host cluster.':
    'Zertifikate vom cert-manager des Host-Clusters.',
  'Reuse cert-manager': 'cert-manager mitnutzen',
  'Which cert-manager objects are synced.': 'Welche cert-manager-Objekte synchronisiert werden.',
  Certificates: 'Zertifikate',
  'How Certificates are synced from the virtual cluster to the host cluster.':
    'Wie Certificates vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync Certificates': 'Certificates synchronisieren',
  'Syncs Certificates to the host cluster.': 'Synchronisiert Certificates in den Host-Cluster.',
  Issuers: 'Issuers',
  'How Issuers are synced from the virtual cluster to the host cluster.':
    'Wie Issuers vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync Issuers': 'Issuers synchronisieren',
  'Syncs Issuers to the host cluster.': 'Synchronisiert Issuers in den Host-Cluster.',
  'Objects that are synced from the host cluster to the virtual cluster.':
    'Objekte, die vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  ClusterIssuers: 'ClusterIssuers',
  'How ClusterIssuers are synced from the host cluster to the virtual cluster.':
    'Wie ClusterIssuers vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync ClusterIssuers': 'ClusterIssuers synchronisieren',
  'Syncs ClusterIssuers to the virtual cluster. Needs permissions in the whole host cluster.':
    'Synchronisiert ClusterIssuers in den virtuellen Cluster. Erfordert Rechte im ganzen Host-Cluster.',
  'Which ClusterIssuers are synced. Empty means all of them.':
    'Welche ClusterIssuers synchronisiert werden. Leer bedeutet alle.',
  'Selects only ClusterIssuers with all of these labels.':
    'Wählt nur ClusterIssuers mit allen diesen Labels aus.',
  Istio: 'Istio',
  'Routing through Istio in the host cluster.': 'Routing über Istio im Host-Cluster.',
  'Reuse Istio': 'Istio mitnutzen',
  'Which Istio objects are synced.': 'Welche Istio-Objekte synchronisiert werden.',
  DestinationRules: 'DestinationRules',
  'How DestinationRules are synced from the virtual cluster to the host cluster.':
    'Wie DestinationRules vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync DestinationRules': 'DestinationRules synchronisieren',
  'Syncs DestinationRules to the host cluster.': 'Synchronisiert DestinationRules in den Host-Cluster.',
  'How Istio Gateways are synced from the virtual cluster to the host cluster.':
    'Wie Istio-Gateways vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync Istio Gateways': 'Istio-Gateways synchronisieren',
  'Syncs Istio Gateways to the host cluster.': 'Synchronisiert Istio-Gateways in den Host-Cluster.',
  VirtualServices: 'VirtualServices',
  'How VirtualServices are synced from the virtual cluster to the host cluster.':
    'Wie VirtualServices vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync VirtualServices': 'VirtualServices synchronisieren',
  'Syncs VirtualServices to the host cluster.': 'Synchronisiert VirtualServices in den Host-Cluster.',
  KubeVirt: 'KubeVirt',
  'Virtual machines that run on KubeVirt in the host cluster.':
    'Virtuelle Maschinen, die auf KubeVirt im Host-Cluster laufen.',
  'Reuse KubeVirt': 'KubeVirt mitnutzen',
  'Location of the KubeVirt API in the host cluster. Empty means virt-api in kubevirt.':
    'Wo die KubeVirt-API im Host-Cluster zu finden ist. Leer bedeutet virt-api in kubevirt.',
  'Service of the KubeVirt API in the host cluster.': 'Service der KubeVirt-API im Host-Cluster.',
  'Name of the KubeVirt API Service.': 'Name des KubeVirt-API-Service.',
  'Namespace of the KubeVirt API Service.': 'Namespace des KubeVirt-API-Service.',
  'Port of the KubeVirt API Service.': 'Port des KubeVirt-API-Service.',
  'Admission webhooks of KubeVirt.': 'Admission-Webhooks von KubeVirt.',
  'Apply the webhooks': 'Webhooks anwenden',
  'Applies the admission webhooks of KubeVirt in the virtual cluster.':
    'Wendet die Admission-Webhooks von KubeVirt im virtuellen Cluster an.',
  'Which KubeVirt objects are synced.': 'Welche KubeVirt-Objekte synchronisiert werden.',
  DataVolumes: 'DataVolumes',
  'How DataVolumes are synced from the virtual cluster to the host cluster.':
    'Wie DataVolumes vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync DataVolumes': 'DataVolumes synchronisieren',
  'Syncs DataVolumes to the host cluster.': 'Synchronisiert DataVolumes in den Host-Cluster.',
  VirtualMachines: 'VirtualMachines',
  'How VirtualMachines are synced from the virtual cluster to the host cluster.':
    'Wie VirtualMachines vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync VirtualMachines': 'VirtualMachines synchronisieren',
  'Syncs VirtualMachines to the host cluster.': 'Synchronisiert VirtualMachines in den Host-Cluster.',
  VirtualMachineInstances: 'VirtualMachineInstances',
  'How VirtualMachineInstances are synced from the virtual cluster to the host cluster.':
    'Wie VirtualMachineInstances vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync VirtualMachineInstances': 'VirtualMachineInstances synchronisieren',
  'Syncs VirtualMachineInstances to the host cluster.':
    'Synchronisiert VirtualMachineInstances in den Host-Cluster.',
  Migrations: 'Migrationen',
  'How VirtualMachineInstanceMigrations are synced from the virtual cluster to the host cluster.':
    'Wie VirtualMachineInstanceMigrations vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync VirtualMachineInstanceMigrations': 'VirtualMachineInstanceMigrations synchronisieren',
  'Syncs VirtualMachineInstanceMigrations to the host cluster.':
    'Synchronisiert VirtualMachineInstanceMigrations in den Host-Cluster.',
  VirtualMachineClones: 'VirtualMachineClones',
  'How VirtualMachineClones are synced from the virtual cluster to the host cluster.':
    'Wie VirtualMachineClones vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync VirtualMachineClones': 'VirtualMachineClones synchronisieren',
  'Syncs VirtualMachineClones to the host cluster.':
    'Synchronisiert VirtualMachineClones in den Host-Cluster.',
  VirtualMachinePools: 'VirtualMachinePools',
  'How VirtualMachinePools are synced from the virtual cluster to the host cluster.':
    'Wie VirtualMachinePools vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync VirtualMachinePools': 'VirtualMachinePools synchronisieren',
  'Syncs VirtualMachinePools to the host cluster.': 'Synchronisiert VirtualMachinePools in den Host-Cluster.',
  'External Secrets': 'External Secrets',
  'Secrets from the External Secrets Operator in the host cluster.':
    'Secrets vom External Secrets Operator des Host-Clusters.',
  'Reuse the operator': 'Operator mitnutzen',
  'API version of the resources. Empty means the storage version of the host cluster.':
    'API-Version der Ressourcen. Leer bedeutet die Storage-Version des Host-Clusters.',
  "The operator's admission webhooks.": 'Die Admission-Webhooks des Operators.',
  "Applies the operator's admission webhooks in the virtual cluster.":
    'Wendet die Admission-Webhooks des Operators im virtuellen Cluster an.',
  'Which objects of the operator are synced.': 'Welche Objekte des Operators synchronisiert werden.',
  ExternalSecrets: 'ExternalSecrets',
  'Which ExternalSecrets are synced to the host cluster.':
    'Welche ExternalSecrets in den Host-Cluster synchronisiert werden.',
  'Which ExternalSecrets are synced. Empty means all of them.':
    'Welche ExternalSecrets synchronisiert werden. Leer bedeutet alle.',
  'Selects only ExternalSecrets with all of these labels.':
    'Wählt nur ExternalSecrets mit allen diesen Labels aus.',
  'Selects only ExternalSecrets whose labels meet all of these conditions.':
    'Wählt nur ExternalSecrets aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of ExternalSecrets.': 'Eine Bedingung für ein Label von ExternalSecrets.',
  SecretStores: 'SecretStores',
  'How SecretStores are synced from the virtual cluster to the host cluster.':
    'Wie SecretStores vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync SecretStores': 'SecretStores synchronisieren',
  'Syncs SecretStores to the host cluster.': 'Synchronisiert SecretStores in den Host-Cluster.',
  'Which SecretStores are synced. Empty means all of them.':
    'Welche SecretStores synchronisiert werden. Leer bedeutet alle.',
  'Selects only SecretStores with all of these labels.':
    'Wählt nur SecretStores mit allen diesen Labels aus.',
  'Selects only SecretStores whose labels meet all of these conditions.':
    'Wählt nur SecretStores aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of SecretStores.': 'Eine Bedingung für ein Label von SecretStores.',
  ClusterSecretStores: 'ClusterSecretStores',
  'How ClusterSecretStores are synced from the host cluster to the virtual cluster.':
    'Wie ClusterSecretStores vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync ClusterSecretStores': 'ClusterSecretStores synchronisieren',
  'Syncs ClusterSecretStores to the virtual cluster. Needs permissions in the whole host cluster.':
    'Synchronisiert ClusterSecretStores in den virtuellen Cluster. Erfordert Rechte im ganzen Host-Cluster.',
  'Which ClusterSecretStores are synced. Empty means all of them.':
    'Welche ClusterSecretStores synchronisiert werden. Leer bedeutet alle.',
  'Selects only ClusterSecretStores with all of these labels.':
    'Wählt nur ClusterSecretStores mit allen diesen Labels aus.',
  'Selects only ClusterSecretStores whose labels meet all of these conditions.':
    'Wählt nur ClusterSecretStores aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of ClusterSecretStores.': 'Eine Bedingung für ein Label von ClusterSecretStores.',
  'ExternalSecrets (older key)': 'ExternalSecrets (älterer Schlüssel)',
  'How ExternalSecrets are synced from the virtual cluster to the host cluster.':
    'Wie ExternalSecrets vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync ExternalSecrets': 'ExternalSecrets synchronisieren',
  'Syncs ExternalSecrets to the host cluster.': 'Synchronisiert ExternalSecrets in den Host-Cluster.',
  'SecretStores (older key)': 'SecretStores (älterer Schlüssel)',
  Netris: 'Netris',
  'Networks from Netris.': 'Netzwerke von Netris.',
  'Use Netris': 'Netris verwenden',
  'Enables the Netris integration.': 'Schaltet die Netris-Integration ein.',
  Connector: 'Connector',
  'Platform connector for Netris.': 'Plattform-Connector für Netris.',
  'The virtual IP of the API server in a Netris network.':
    'Die virtuelle IP des API-Servers in einem Netris-Netzwerk.',
  'Server cluster': 'Server-Cluster',
  'Name of the server cluster in Netris.': 'Name des Server-Clusters in Netris.',
  Bridge: 'Bridge',
  'Name of the bridge interface.': 'Name der Bridge-Schnittstelle.',
  'Address range for the virtual IP.': 'Adressbereich für die virtuelle IP.',
  'Applications that an external Argo CD deploys into the virtual cluster.':
    'Applications, die ein externes Argo CD im virtuellen Cluster bereitstellt.',
  'Use Argo CD': 'Argo CD verwenden',
  'Enables the Argo CD integration. Required for Applications.':
    'Schaltet die Argo-CD-Integration ein. Für Applications erforderlich.',
  'Platform connector for Argo CD.': 'Plattform-Connector für Argo CD.',
}

export const experimentalDeploy: Translations = {
  'Additional objects': 'Weitere Objekte',
  'Manifests and charts that are deployed with the virtual cluster.':
    'Manifeste und Charts, die mit dem virtuellen Cluster bereitgestellt werden.',
  'Host cluster': 'Host-Cluster',
  'Manifests that the release creates in the host cluster.':
    'Manifeste, die das Release im Host-Cluster erstellt.',
  Manifests: 'Manifeste',
  'YAML documents for the host cluster, applied as they are. Separate them with ---.':
    'YAML-Dokumente für den Host-Cluster, unverändert angewendet. Mit --- trennen.',
  'Manifests and charts for the virtual cluster.': 'Manifeste und Charts für den virtuellen Cluster.',
  'Manifest template': 'Manifest-Template',
  'Helm charts': 'Helm-Charts',
  'Helm chart': 'Helm-Chart',
  'One chart that is installed in the virtual cluster.':
    'Ein Chart, das im virtuellen Cluster installiert wird.',
  Chart: 'Chart',
  'Which chart is installed, and where it comes from.': 'Welches Chart installiert wird und woher es kommt.',
  'Name of the chart.': 'Name des Charts.',
  'URL of the chart repository.': 'URL des Chart-Repositorys.',
  'Version of the chart.': 'Version des Charts.',
  'User name for the chart repository.': 'Benutzername für das Chart-Repository.',
  'Password for the chart repository. Stored in plain text in the values file.':
    'Passwort für das Chart-Repository. Es steht im Klartext in der Werte-Datei.',
  'Accepts any certificate from the chart repository.': 'Akzeptiert jedes Zertifikat des Chart-Repositorys.',
  Release: 'Release',
  'Name and namespace of the release in the virtual cluster.':
    'Name und Namespace des Release im virtuellen Cluster.',
  'Name of the release.': 'Name des Release.',
  'Namespace of the release in the virtual cluster.': 'Namespace des Release im virtuellen Cluster.',
  'How long Helm waits for the release.': 'Wie lange Helm auf das Release wartet.',
  'A packaged chart as base64 text, used instead of a repository.':
    'Ein gepacktes Chart als Base64-Text, statt eines Repositorys.',
}

export const experimentalDocker: Translations = {
  Docker: 'Docker',
  'A virtual cluster in Docker containers, without a host cluster.':
    'Ein virtueller Cluster in Docker-Containern, ohne Host-Cluster.',
  'Runs in Docker': 'Läuft in Docker',
  'Set by vCluster itself when it runs in Docker. Do not change it.':
    'Von vCluster selbst gesetzt, wenn es in Docker läuft. Nicht ändern.',
  Network: 'Netzwerk',
  'Docker network to use. Empty creates one.':
    'Zu verwendendes Docker-Netzwerk. Wenn leer, wird eines erstellt.',
  'Image of the control-plane container.': 'Image des Control-Plane-Containers.',
  'Port mappings added to the control-plane container.':
    'Zusätzliche Port-Zuordnungen für den Control-Plane-Container.',
  'Volumes added to the control-plane container.': 'Zusätzliche Volumes für den Control-Plane-Container.',
  'Variables of the control-plane container, each as key=value.':
    'Variablen des Control-Plane-Containers, jede als key=value.',
  'Arguments added to docker run for the control-plane container.':
    'Zusätzliche Argumente für docker run des Control-Plane-Containers.',
  'Additional containers that join as nodes.': 'Weitere Container, die als Nodes beitreten.',
  Node: 'Node',
  'One container that joins as a node.': 'Ein Container, der als Node beitritt.',
  'Name of the node. Empty means a random one.':
    'Name des Nodes. Wenn leer, wird ein zufälliger Name verwendet.',
  'Image of the node container.': 'Image des Node-Containers.',
  'Port mappings added to the node container.': 'Zusätzliche Port-Zuordnungen für den Node-Container.',
  'Volumes added to the node container.': 'Zusätzliche Volumes für den Node-Container.',
  'Variables of the node container, each as key=value.': 'Variablen des Node-Containers, jede als key=value.',
  'Arguments added to docker run for the node container.':
    'Zusätzliche Argumente für docker run des Node-Containers.',
  'Registry proxy': 'Registry-Proxy',
  'Images from the local Docker daemon.': 'Images des lokalen Docker-Daemons.',
  'Use local images': 'Lokale Images verwenden',
  'Uses images from the local Docker daemon, which must use the containerd image store.':
    'Verwendet Images vom lokalen Docker-Daemon, der den containerd-Image-Store nutzen muss.',
  'Services of type LoadBalancer.': 'Services vom Typ LoadBalancer.',
  'Serve LoadBalancer Services': 'LoadBalancer-Services bedienen',
  'Assigns an address to LoadBalancer Services.': 'Weist Services vom Typ LoadBalancer eine Adresse zu.',
  'Forward ports': 'Ports weiterleiten',
  'Makes these addresses reachable from your machine, through port forwarding where needed.':
    'Macht diese Adressen von Ihrer Maschine aus erreichbar, bei Bedarf per Port-Weiterleitung.',
}

export const experimentalGenericSync: Translations = {
  'Generic sync': 'Generische Synchronisierung',
  'Rule-based sync of any kind of object, up to 0.27. Replaced by the custom resources under sync.':
    'Regelbasierte Synchronisierung beliebiger Objektarten, bis 0.27. Ersetzt durch die Custom Resources unter sync.',
  'Version of the rule format.': 'Version des Regelformats.',
  Exports: 'Exporte',
  'Kinds that are synced from the virtual cluster to the host cluster.':
    'Objektarten, die vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  Export: 'Export',
  'One kind that is synced to the host cluster.':
    'Eine Objektart, die in den Host-Cluster synchronisiert wird.',
  'API version of the objects.': 'API-Version der Objekte.',
  'Kind of the objects.': 'Art der Objekte.',
  'Does not fail if the host cluster lacks this kind.':
    'Scheitert nicht, wenn diese Objektart im Host-Cluster fehlt.',
  Replace: 'Ersetzen',
  'Recreates the object if it cannot be updated.':
    'Erstellt das Objekt neu, wenn es sich nicht aktualisieren lässt.',
  'Changes to the copy.': 'Änderungen an der Kopie.',
  'One change to a field.': 'Eine Änderung an einem Feld.',
  Operation: 'Operation',
  'What happens to the field, such as add, replace, remove or rewriteName.':
    'Was mit dem Feld geschieht, etwa add, replace, remove oder rewriteName.',
  'The field to change.': 'Das Feld, das geändert wird.',
  'Field of the other object that the value is copied from.':
    'Feld des anderen Objekts, aus dem der Wert kopiert wird.',
  'New value of the field.': 'Neuer Wert des Feldes.',
  Pattern: 'Muster',
  'Regular expression that matches the name or namespace in the text.':
    'Regulärer Ausdruck für den Namen oder Namespace im Text.',
  'Where the field contains the name of a child object.':
    'Wo das Feld den Namen eines untergeordneten Objekts enthält.',
  'Where the field contains the namespace of a child object.':
    'Wo das Feld den Namespace eines untergeordneten Objekts enthält.',
  Ignore: 'Ignorieren',
  'Leaves the field alone when patches are applied in the opposite direction.':
    'Lässt das Feld unberührt, wenn Patches in Gegenrichtung angewendet werden.',
  'Also sync': 'Mitsynchronisieren',
  'Also syncs the objects that the field refers to.':
    'Synchronisiert auch die Objekte, auf die das Feld verweist.',
  'Also syncs the Secret that the field refers to.':
    'Synchronisiert auch das Secret, auf das das Feld verweist.',
  ConfigMap: 'ConfigMap',
  'Also syncs the ConfigMap that the field refers to.':
    'Synchronisiert auch die ConfigMap, auf die das Feld verweist.',
  Conditions: 'Bedingungen',
  'Conditions that an object must meet for the patch to apply.':
    'Bedingungen, die ein Objekt erfüllen muss, damit der Patch angewendet wird.',
  'One check of a field of the object.': 'Eine Prüfung eines Feldes des Objekts.',
  'The field to check.': 'Das Feld, das geprüft wird.',
  'Sub-field': 'Teilfeld',
  'The part of the field to check.': 'Der Teil des Feldes, der geprüft wird.',
  Equal: 'Gleich',
  'The value that the field must have.': 'Der Wert, den das Feld haben muss.',
  'Not equal': 'Ungleich',
  'A value that the field must not have.': 'Ein Wert, den das Feld nicht haben darf.',
  Empty: 'Leer',
  'Whether the field must be empty or missing.': 'Ob das Feld leer sein oder fehlen muss.',
  'Reverse patches': 'Patches in Gegenrichtung',
  'Changes to the original, based on changes to the copy.':
    'Änderungen am Original, abhängig von Änderungen an der Kopie.',
  'Which objects are synced. Empty means all of them.':
    'Welche Objekte synchronisiert werden. Leer bedeutet alle.',
  'Syncs only objects with these labels.': 'Synchronisiert nur Objekte mit diesen Labels.',
  Imports: 'Importe',
  'Kinds that are synced from the host cluster to the virtual cluster.':
    'Objektarten, die vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  Import: 'Importieren',
  'One kind that is synced to the virtual cluster.':
    'Eine Objektart, die in den virtuellen Cluster synchronisiert wird.',
  Hooks: 'Hooks',
  'Changes to objects that are already synced.': 'Änderungen an Objekten, die bereits synchronisiert werden.',
  'Changes to objects that are synced to the virtual cluster.':
    'Änderungen an Objekten, die in den virtuellen Cluster synchronisiert werden.',
  Hook: 'Hook',
  'Changes to one kind that is synced to the virtual cluster.':
    'Änderungen an einer Objektart, die in den virtuellen Cluster synchronisiert wird.',
  'Operations that trigger the patches.': 'Operationen, die die Patches auslösen.',
  'Changes to the object before it is synced.': 'Änderungen am Objekt, bevor es synchronisiert wird.',
  'Changes to objects that are synced to the host cluster.':
    'Änderungen an Objekten, die in den Host-Cluster synchronisiert werden.',
  'Changes to one kind that is synced to the host cluster.':
    'Änderungen an einer Objektart, die in den Host-Cluster synchronisiert wird.',
  'Permissions in the host namespace for these rules.': 'Rechte im Host-Namespace für diese Regeln.',
  'Rules added to the Role of the control plane.': 'Zusätzliche Regeln für die Role der Control Plane.',
  'Permissions in the whole host cluster for these rules.': 'Rechte im ganzen Host-Cluster für diese Regeln.',
  'Rules added to the ClusterRole of the control plane.':
    'Zusätzliche Regeln für die ClusterRole der Control Plane.',
}

export const experimentalNodeMonitors: Translations = {
  'Node monitors': 'Node-Monitore',
  'ServiceMonitors for the kubelets of the nodes, one per node.':
    'ServiceMonitors für die Kubelets der Nodes, einer je Node.',
  'Node monitor': 'Node-Monitor',
  'One ServiceMonitor definition, created for each node.':
    'Eine ServiceMonitor-Definition, die für jeden Node angelegt wird.',
  'Name of the ServiceMonitors, followed by the node name.':
    'Name der ServiceMonitors, gefolgt vom Node-Namen.',
  'Labels of the nodes that get a ServiceMonitor.': 'Labels der Nodes, die einen ServiceMonitor bekommen.',
  'Labels of the ServiceMonitors.': 'Labels der ServiceMonitors.',
  'Annotations of the ServiceMonitors.': 'Annotationen der ServiceMonitors.',
  Spec: 'Spec',
  'Further fields, merged into the spec of the ServiceMonitors.':
    'Weitere Felder, die mit der Spec der ServiceMonitors zusammengeführt werden.',
  'What to scrape on each node.': 'Was von jedem Node abgefragt wird.',
  Endpoint: 'Endpunkt',
  'One kubelet path to scrape.': 'Ein Pfad des Kubelets, der abgefragt wird.',
  'Kubelet path, appended to the API path of the node.':
    'Pfad des Kubelets, der an den API-Pfad des Nodes angehängt wird.',
  'URL parameters of the requests.': 'URL-Parameter der Anfragen.',
  Parameter: 'Parameter',
  'Values of one URL parameter.': 'Werte eines URL-Parameters.',
  Interval: 'Intervall',
  'Time between two scrapes, such as 30s.': 'Zeit zwischen zwei Abfragen, etwa 30s.',
  'How long a scrape may take.': 'Wie lange eine Abfrage dauern darf.',
  Relabelings: 'Relabelings',
  'Relabelings of the target, added to those for node and instance.':
    'Relabelings des Targets, zusätzlich zu denen für Node und Instanz.',
  'Metric relabelings': 'Relabelings der Metriken',
  'Relabelings of the metrics that are read.': 'Relabelings der Metriken, die gelesen werden.',
}

export const experimentalSettings: Translations = {
  Experimental: 'Experimentell',
  'Settings that may change in any chart version.':
    'Einstellungen, die sich mit jeder Chart-Version ändern können.',
  'Denied requests': 'Abgelehnte Anfragen',
  'API requests that the virtual cluster denies.': 'API-Anfragen, die der virtuelle Cluster ablehnt.',
  Denial: 'Ablehnung',
  'One group of denied requests.': 'Eine Gruppe von Anfragen, die abgelehnt werden.',
  'Name of the group.': 'Name der Gruppe.',
  'Namespaces that it applies to. Empty means all of them.':
    'Namespaces, in denen sie gilt. Leer bedeutet alle.',
  'Exempt users': 'Ausgenommene Benutzer',
  'Users whose requests are never denied.': 'Benutzer, deren Anfragen nie abgelehnt werden.',
  'Which requests are denied; one match is enough.': 'Welche Anfragen abgelehnt werden; ein Treffer genügt.',
  'Denied operations on resources.': 'Abgelehnte Operationen auf Ressourcen.',
  'API groups of the resources, or * for all.': 'API-Gruppen der Ressourcen oder * für alle.',
  'API versions': 'API-Versionen',
  'API versions of the resources, or * for all.': 'API-Versionen der Ressourcen oder * für alle.',
  'Plural names of the resources.': 'Pluralnamen der Ressourcen.',
  Operations: 'Operationen',
  'Denied verbs, such as create or list, or only *.': 'Abgelehnte Verben, etwa create oder list, oder nur *.',
  'Whether the rule applies to cluster-scoped or namespaced resources.':
    'Ob die Regel für clusterweite oder an Namespaces gebundene Ressourcen gilt.',
  'Resource proxy': 'Ressourcen-Proxy',
  'Resources that are served by another virtual cluster.':
    'Ressourcen, die ein anderer virtueller Cluster bereitstellt.',
  'Custom resources that are stored in another virtual cluster, by kind, group and version.':
    'Custom Resources, die in einem anderen virtuellen Cluster gespeichert sind, nach Art, Gruppe und Version.',
  'One kind of custom resource and the virtual cluster that stores it.':
    'Eine Art von Custom Resource und der virtuelle Cluster, der sie speichert.',
  'Use the proxy': 'Proxy verwenden',
  'Forwards requests for this resource.': 'Leitet Anfragen für diese Ressource weiter.',
  Access: 'Zugriff',
  'Which objects are accessible: owned or all.': 'Welche Objekte zugänglich sind: owned oder all.',
  'The virtual cluster that serves the resource.': 'Der virtuelle Cluster, der die Ressource bereitstellt.',
  'Name of that virtual cluster.': 'Name dieses virtuellen Clusters.',
  'Platform project of that virtual cluster. Empty means the same project.':
    'Plattform-Projekt dieses virtuellen Clusters. Leer bedeutet dasselbe Projekt.',
  'Sync settings': 'Sync-Einstellungen',
  'General settings for syncing.': 'Allgemeine Einstellungen für die Synchronisierung.',
  'Set the owner': 'Owner setzen',
  'Makes the Service of the virtual cluster the owner of synced objects, so that they are deleted with it.':
    'Macht den Service des virtuellen Clusters zum Owner synchronisierter Objekte, sodass sie mit ihm gelöscht werden.',
  'Host metrics address': 'Metrik-Adresse des Hosts',
  'Metrics address of the controllers for the host cluster.':
    'Metrik-Adresse der Controller für den Host-Cluster.',
  'Virtual cluster metrics address': 'Metrik-Adresse des virtuellen Clusters',
  'Metrics address of the controllers for the virtual cluster.':
    'Metrik-Adresse der Controller für den virtuellen Cluster.',
  'Target namespace': 'Ziel-Namespace',
  'Host namespace for synced objects. Removed in chart 0.29.':
    'Host-Namespace für synchronisierte Objekte. In Chart 0.29 entfernt.',
  'Sync nothing': 'Nichts synchronisieren',
  'Disables syncing and most of the control plane. Removed in chart 0.26.':
    'Schaltet die Synchronisierung und den größten Teil der Control Plane aus. In Chart 0.26 entfernt.',
  'Rewrite the kubernetes Service': 'Service kubernetes umschreiben',
  'Without syncing, points the kubernetes Service to the virtual cluster. Removed in chart 0.26.':
    'Lässt den Service kubernetes ohne Synchronisierung auf den virtuellen Cluster zeigen. In Chart 0.26 entfernt.',
  'Kept labels': 'Beibehaltene Labels',
  'Labels that stay unchanged when objects are synced to the host cluster. Removed in chart 0.21.':
    'Labels, die beim Synchronisieren in den Host-Cluster unverändert bleiben. In Chart 0.21 entfernt.',
  'Certificate paths': 'Zertifikatspfade',
  'Where the control plane finds its certificates and its kubeconfig.':
    'Wo die Control Plane ihre Zertifikate und ihre Kubeconfig findet.',
  kubeconfig: 'Kubeconfig',
  'Path of the kubeconfig for the virtual cluster.': 'Pfad der Kubeconfig für den virtuellen Cluster.',
  'Server CA': 'Server-CA',
  'Path of the CA for server certificates.': 'Pfad der CA für Server-Zertifikate.',
  'Server CA key': 'Schlüssel der Server-CA',
  'Path of the CA key for server certificates.': 'Pfad des CA-Schlüssels für Server-Zertifikate.',
  'Client CA': 'Client-CA',
  'Path of the CA for client certificates.': 'Pfad der CA für Client-Zertifikate.',
  'Client CA key': 'Schlüssel der Client-CA',
  'Path of the CA key for client certificates.': 'Pfad des CA-Schlüssels für Client-Zertifikate.',
  'Request header CA': 'Request-Header-CA',
  'Path of the CA for requests from the API proxy.': 'Pfad der CA für Anfragen des API-Proxys.',
  'Isolated control plane': 'Isolierte Control Plane',
  'A control plane in a different cluster than its workloads, up to 0.27.':
    'Eine Control Plane in einem anderen Cluster als ihre Workloads, bis 0.27.',
  'Isolate the control plane': 'Control Plane isolieren',
  'Runs workloads in a different cluster than the control plane.':
    'Führt Workloads in einem anderen Cluster aus als die Control Plane.',
  Headless: 'Headless',
  'Deploys what the workload cluster needs, without the control plane itself.':
    'Stellt bereit, was der Workload-Cluster braucht, ohne die Control Plane selbst.',
  'Path of the kubeconfig for the workload cluster.': 'Pfad der Kubeconfig für den Workload-Cluster.',
  'Namespace of the workloads in that cluster.': 'Namespace der Workloads in diesem Cluster.',
  'Service of the virtual cluster in the workload cluster.':
    'Service des virtuellen Clusters im Workload-Cluster.',
  'Multi-namespace mode': 'Multi-Namespace-Modus',
  'A host namespace per namespace of the virtual cluster, up to 0.25.':
    'Ein Host-Namespace je Namespace des virtuellen Clusters, bis 0.25.',
  'Use several namespaces': 'Mehrere Namespaces verwenden',
  'Maps each namespace of the virtual cluster to its own host namespace.':
    'Ordnet jedem Namespace des virtuellen Clusters einen eigenen Host-Namespace zu.',
  'Namespace labels': 'Namespace-Labels',
  'Reuse the namespace': 'Namespace wiederverwenden',
  'Allows more than one virtual cluster in the same host namespace.':
    'Erlaubt mehr als einen virtuellen Cluster im selben Host-Namespace.',
}

export const familiesApiService: Translations = {
  'API Service': 'API-Service',
}

export const familiesContainerd: Translations = {
  'The container runtime of the node.': 'Die Container-Runtime des Nodes.',
  'Install containerd': 'containerd installieren',
  'Installs and configures containerd. If off, the node must already have a container runtime.':
    'Installiert und konfiguriert containerd. Wenn ausgeschaltet, muss der Node bereits eine Container-Runtime haben.',
  'Pause image': 'Pause-Image',
  'Image of the container that holds the network namespace of each pod.':
    'Image des Containers, der den Netzwerk-Namespace jedes Pods hält.',
  'Imported images': 'Importierte Images',
  'Local image archives, or directories of them, to load into containerd.':
    'Lokale Image-Archive oder Verzeichnisse davon, die in containerd geladen werden.',
  Registries: 'Registrys',
  'Mirrors and credentials for image registries.': 'Mirrors und Zugangsdaten für Image-Registrys.',
  'Configuration path': 'Konfigurationspfad',
  "Directory of containerd's registry configuration.":
    'Verzeichnis der Registry-Konfiguration von containerd.',
  Mirrors: 'Mirrors',
  'Alternative servers to pull images from, by registry, such as docker.io.':
    'Alternative Server, von denen Images geladen werden, je Registry, etwa docker.io.',
  Mirror: 'Mirror',
  'Servers for the images of one registry.': 'Server für die Images einer Registry.',
  'Server to use if none of the hosts responds.':
    'Server, der verwendet wird, wenn keiner der Hosts antwortet.',
  'CA files': 'CA-Dateien',
  'Paths of the CA certificates that are trusted for this server.':
    'Pfade der CA-Zertifikate, denen für diesen Server vertraut wird.',
  'Accepts any server certificate, and plain HTTP.':
    'Akzeptiert jedes Server-Zertifikat und unverschlüsseltes HTTP.',
  Capabilities: 'Capabilities',
  'Operations that the server supports. Empty means pull and resolve.':
    'Operationen, die der Server unterstützt. Leer bedeutet pull und resolve.',
  'Keep the path': 'Pfad beibehalten',
  'Uses the path in the server address as the root of its API.':
    'Verwendet den Pfad in der Server-Adresse als Wurzel der API.',
  Hosts: 'Hosts',
  'Servers to try, in this order.': 'Server, die in dieser Reihenfolge versucht werden.',
  Host: 'Host',
  'One server that mirrors the images.': 'Ein Server, der die Images spiegelt.',
  'Address of the server, such as http://registry.example.com:5000.':
    'Adresse des Servers, etwa http://registry.example.com:5000.',
  'Credentials for containerd, by registry.': 'Zugangsdaten für containerd, je Registry.',
  'Credentials of a registry': 'Zugangsdaten einer Registry',
  'A user name and password, a token, or encoded credentials.':
    'Ein Benutzername mit Passwort, ein Token oder kodierte Zugangsdaten.',
  Token: 'Token',
  'Token used instead of a user name and password.': 'Token statt Benutzername und Passwort.',
  'Encoded credentials': 'Kodierte Zugangsdaten',
  'Credentials as one encoded string, as in the Docker configuration file.':
    'Zugangsdaten als kodierter Text, wie in der Docker-Konfigurationsdatei.',
}

export const familiesDeployedPods: Translations = {
  Tolerations: 'Tolerations',
}

export const familiesJoinNode: Translations = {
  Joining: 'Beitritt',
  'Commands before the installation': 'Befehle vor der Installation',
  'Shell commands that run before the container runtime and kubelet are installed.':
    'Shell-Befehle, die vor der Installation von Container-Runtime und Kubelet laufen.',
  'Commands before the join': 'Befehle vor dem Beitritt',
  'Shell commands that run before kubeadm join.': 'Shell-Befehle, die vor kubeadm join laufen.',
  'Commands after the join': 'Befehle nach dem Beitritt',
  'Shell commands that run after kubeadm join.': 'Shell-Befehle, die nach kubeadm join laufen.',
  'CA file': 'CA-Datei',
  'Path on the node of the CA certificate for the API server.':
    'Pfad des CA-Zertifikats für den API-Server auf dem Node.',
  'Skipped phases': 'Übersprungene Phasen',
  'Phases of kubeadm join to skip.': 'Phasen von kubeadm join, die übersprungen werden.',
  'Node registration': 'Node-Registrierung',
  'How the kubelet registers with the API server.': 'Wie sich das Kubelet beim API-Server registriert.',
  'Runtime socket': 'Socket der Runtime',
  'Socket of the container runtime that the kubelet uses.':
    'Socket der Container-Runtime, die das Kubelet nutzt.',
  'When kubeadm pulls images while the node joins: IfNotPresent, Always or Never.':
    'Wann kubeadm beim Beitritt des Nodes Images lädt: IfNotPresent, Always oder Never.',
  'Ignored checks': 'Ignorierte Prüfungen',
  'Preflight checks of kubeadm to ignore, such as Swap, or all.':
    'Preflight-Prüfungen von kubeadm, die ignoriert werden, etwa Swap, oder all.',
  'Kubelet flags': 'Kubelet-Flags',
  'Flags for the kubelet, which override its configuration file.':
    'Flags für das Kubelet, die Vorrang vor seiner Konfigurationsdatei haben.',
  'Kubelet flag': 'Kubelet-Flag',
  'One flag with its value.': 'Ein Flag mit seinem Wert.',
  Flag: 'Flag',
  'Name of the flag without leading dashes.': 'Name des Flags ohne führende Bindestriche.',
  'Value of the flag.': 'Wert des Flags.',
}

export const familiesLabelSelector: Translations = {
  'Label conditions': 'Label-Bedingungen',
  'Label condition': 'Label-Bedingung',
  Label: 'Label',
  'Key of the label to check.': 'Schlüssel des Labels, das geprüft wird.',
  'In, NotIn, Exists or DoesNotExist.': 'In, NotIn, Exists oder DoesNotExist.',
  'Values to compare with, for In and NotIn. Exists and DoesNotExist take none.':
    'Vergleichswerte für In und NotIn. Exists und DoesNotExist haben keine.',
}

export const familiesNameMappings: Translations = {
  'Maps host namespace/name to virtual namespace/name. Use namespace/* for a whole namespace.':
    'Ordnet Host-Namespace/Name einem virtuellen Namespace/Name zu. Namespace/* steht für einen ganzen Namespace.',
}

export const familiesNetworkRules: Translations = {
  'Incoming traffic': 'Eingehender Verkehr',
  'Allows traffic on ports from or to peers. A rule without peers applies to all of them.':
    'Erlaubt Verkehr auf Ports von oder zu Gegenstellen. Eine Regel ohne Gegenstellen gilt für alle.',
  Sources: 'Quellen',
  'Pods, namespaces or addresses. With both selectors, only matching pods in matching namespaces.':
    'Pods, Namespaces oder Adressen. Mit beiden Selektoren nur passende Pods in passenden Namespaces.',
  'The range, such as 10.20.0.0/16.': 'Der Bereich, etwa 10.20.0.0/16.',
  'Ports that the rule allows. Empty means all ports.':
    'Ports, die die Regel erlaubt. Leer bedeutet alle Ports.',
  'One port, or a range of ports.': 'Ein Port oder ein Bereich von Ports.',
  'Number or name of the port, or the first number of a range.':
    'Nummer oder Name des Ports oder die erste Nummer eines Bereichs.',
  'Last port': 'Letzter Port',
  'Last port of a range that starts with the port above.':
    'Letzter Port eines Bereichs, der mit dem obigen Port beginnt.',
  Protocol: 'Protokoll',
  'TCP, UDP or SCTP. Empty means TCP.': 'TCP, UDP oder SCTP. Leer bedeutet TCP.',
  'Outgoing traffic': 'Ausgehender Verkehr',
  Destinations: 'Ziele',
  Destination: 'Ziel',
}

export const familiesNodeTypeSelector: Translations = {
  'Node types': 'Node-Typen',
  'Conditions that a node type must meet to be used here.':
    'Bedingungen, die ein Node-Typ erfüllen muss, um hier verwendet zu werden.',
  'One condition on a property of a node type. Set either one value or several.':
    'Eine Bedingung an eine Eigenschaft eines Node-Typs. Entweder einen Wert oder mehrere angeben.',
  Property: 'Eigenschaft',
  'Property of the node type to compare.': 'Eigenschaft des Node-Typs, die verglichen wird.',
  'How to compare, such as In, NotIn or Exists. Empty means In.':
    'Wie verglichen wird, etwa In, NotIn oder Exists. Leer bedeutet In.',
  'The value to compare with.': 'Der Vergleichswert.',
  'The values to compare with.': 'Die Vergleichswerte.',
}

export const familiesPatches: Translations = {
  'One field and how it changes: through an expression, as a reference or as labels.':
    'Ein Feld und wie es sich ändert: durch einen Ausdruck, als Referenz oder als Labels.',
  'The field to change, such as spec.containers[*].name, where [*] means every entry.':
    'Das Feld, das geändert wird, etwa spec.containers[*].name. Dabei steht [*] für jeden Eintrag.',
  Expression: 'Ausdruck',
  'JavaScript expression for the new value. The variable value holds the current one.':
    'JavaScript-Ausdruck für den neuen Wert. Die Variable value enthält den aktuellen.',
  'Reverse expression': 'Ausdruck für die Gegenrichtung',
  'JavaScript expression for changes that are synced in the opposite direction.':
    'JavaScript-Ausdruck für Änderungen, die in Gegenrichtung synchronisiert werden.',
  'Treats the field as labels and rewrites them during sync. Has no settings of its own.':
    'Behandelt das Feld als Labels und schreibt sie beim Synchronisieren um. Hat keine eigenen Einstellungen.',
  Reference: 'Referenz',
  'Treats the field as the name of another object, and updates it when sync renames that object.':
    'Behandelt das Feld als Namen eines anderen Objekts und passt es an, wenn die Synchronisierung dieses Objekt umbenennt.',
  'API version of the other object.': 'API-Version des anderen Objekts.',
  'API version path': 'Pfad der API-Version',
  'Path of the API version, relative to the field. If nothing is found, the fixed API version is used.':
    'Pfad der API-Version, relativ zum Feld. Wird nichts gefunden, gilt die feste API-Version.',
  'Kind of the other object.': 'Art des anderen Objekts.',
  'Kind path': 'Pfad der Art',
  'Path of the kind, relative to the field. If nothing is found, the fixed kind is used.':
    'Pfad der Art, relativ zum Feld. Wird nichts gefunden, gilt die feste Art.',
  'Path of the name, relative to the field.': 'Pfad des Namens, relativ zum Feld.',
  'Path of the namespace, relative to the field. Without it, the namespace of the synced object is used.':
    'Pfad des Namespace, relativ zum Feld. Ohne Angabe gilt der Namespace des synchronisierten Objekts.',
}

export const familiesPolicyRules: Translations = {
  'Allowed operations on resources.': 'Erlaubte Operationen auf Ressourcen.',
  'API groups of the resources. An empty string means the core group.':
    'API-Gruppen der Ressourcen. Ein leerer String steht für die Core-Gruppe.',
  'Plural names of the resources, or * for all.': 'Pluralnamen der Ressourcen oder * für alle.',
  'Resource names': 'Ressourcennamen',
  'Restricts the rule to objects with these names.': 'Beschränkt die Regel auf Objekte mit diesen Namen.',
  'Allowed operations, such as get, list or update, or * for all.':
    'Erlaubte Operationen, etwa get, list oder update, oder * für alle.',
  URLs: 'URLs',
  'API paths that are not resources. Only valid in a ClusterRole.':
    'API-Pfade, die keine Ressourcen sind. Nur in einer ClusterRole gültig.',
}

export const familiesResources: Translations = {
  Requests: 'Requests',
}

export const familiesServiceAccount: Translations = {
  'Create the account': 'Account erstellen',
  'Pull secret': 'Pull-Secret',
  'One Secret with credentials for an image registry.':
    'Ein Secret mit Zugangsdaten für eine Image-Registry.',
  'Name of the Secret in the host namespace.': 'Name des Secrets im Host-Namespace.',
}

export const familiesTaints: Translations = {
  Taints: 'Taints',
  Taint: 'Taint',
  Key: 'Schlüssel',
  'Key of the taint, which tolerations must match.':
    'Schlüssel des Taints, zu dem Tolerations passen müssen.',
  'Value of the taint. Can be empty.': 'Wert des Taints. Darf leer sein.',
  Effect: 'Effekt',
  'NoSchedule, PreferNoSchedule or NoExecute.': 'NoSchedule, PreferNoSchedule oder NoExecute.',
}

export const familiesVolumeMounts: Translations = {
  Mount: 'Mount',
  'Name of the volume. It must be one of the volumes of the pod.':
    'Name des Volumes. Es muss eines der Volumes des Pods sein.',
  'Sub-path': 'Unterpfad',
  'Mounts only this path of the volume instead of its root.':
    'Bindet nur diesen Pfad des Volumes ein statt des Wurzelverzeichnisses.',
  'Sub-path with variables': 'Unterpfad mit Variablen',
  'Same as the sub-path, but expands environment variables in the form $(NAME). Set only one of the two.':
    'Wie der Unterpfad, aber mit Umgebungsvariablen in der Form $(NAME). Nur eines von beiden darf gesetzt sein.',
  'Read-only': 'Nur lesen',
  'Mount propagation': 'Mount-Propagation',
  'Whether later mounts below the path propagate between host and container. Empty means no propagation.':
    'Ob spätere Mounts unterhalb des Pfads zwischen Host und Container weitergegeben werden. Leer bedeutet keine Weitergabe.',
}

export const familiesWebhooks: Translations = {
  'Webhook configuration': 'Webhook-Konfiguration',
  'API version of the configuration: admissionregistration.k8s.io/v1.':
    'API-Version der Konfiguration: admissionregistration.k8s.io/v1.',
  'Kind of the configuration.': 'Art der Konfiguration.',
  'Name, labels and annotations of the configuration.': 'Name, Labels und Annotationen der Konfiguration.',
  'Name of the configuration in the virtual cluster.': 'Name der Konfiguration im virtuellen Cluster.',
  'Labels of the configuration in the virtual cluster.': 'Labels der Konfiguration im virtuellen Cluster.',
  'Annotations of the configuration in the virtual cluster.':
    'Annotationen der Konfiguration im virtuellen Cluster.',
  'The webhooks of the configuration.': 'Die Webhooks der Konfiguration.',
  Webhook: 'Webhook',
  'One webhook and the requests that are sent to it.':
    'Ein Webhook und die Anfragen, die an ihn gesendet werden.',
  'Full name of the webhook, such as policy.example.com.':
    'Vollständiger Name des Webhooks, etwa policy.example.com.',
  'Failure policy': 'Verhalten bei Ausfall',
  'What happens to requests if the webhook does not respond: Fail rejects them, Ignore allows them.':
    'Was mit Anfragen geschieht, wenn der Webhook nicht antwortet: Fail lehnt sie ab, Ignore lässt sie durch.',
  'Match policy': 'Abgleich der Regeln',
  'Whether rules also apply to the same resource in other API versions (Equivalent) or not (Exact).':
    'Ob Regeln auch für dieselbe Ressource in anderen API-Versionen gelten (Equivalent) oder nicht (Exact).',
  'Match conditions': 'Zusatzbedingungen',
  'CEL conditions that a request must also meet, 64 at most.':
    'CEL-Bedingungen, die eine Anfrage zusätzlich erfüllen muss, höchstens 64.',
  'Namespace selector': 'Namespace-Selektor',
  'Sends only objects in namespaces with these labels.':
    'Sendet nur Objekte in Namespaces mit diesen Labels.',
  'Object selector': 'Objekt-Selektor',
  'Sends only objects with these labels.': 'Sendet nur Objekte mit diesen Labels.',
  'Side effects': 'Nebenwirkungen',
  'Whether the webhook has side effects: None or NoneOnDryRun.':
    'Ob der Webhook Nebenwirkungen hat: None oder NoneOnDryRun.',
  'Seconds to wait for a response before the call fails.':
    'Sekunden, die auf eine Antwort gewartet wird, bevor der Aufruf scheitert.',
  'Review versions': 'AdmissionReview-Versionen',
  'AdmissionReview versions that the webhook accepts, in order of preference.':
    'AdmissionReview-Versionen, die der Webhook akzeptiert, nach Präferenz geordnet.',
  Address: 'Adresse',
  'Connection string': 'Verbindungsstring',
  'How to reach the webhook: a Service in the host cluster, or a URL.':
    'Wie der Webhook erreichbar ist: über einen Service im Host-Cluster oder eine URL.',
  'URL of a webhook that is not a Service, starting with https://.':
    'URL eines Webhooks, der kein Service ist. Sie beginnt mit https://.',
  'CA bundle': 'CA-Bundle',
  'CA certificates that are trusted for the webhook, as base64-encoded PEM.':
    'CA-Zertifikate, denen für den Webhook vertraut wird, als Base64-kodiertes PEM.',
  'Service in the host cluster that runs the webhook.': 'Service im Host-Cluster, der den Webhook ausführt.',
  'Name of the Service.': 'Name des Service.',
  'Namespace of the Service.': 'Namespace des Service.',
  'Path of the requests to the Service.': 'Pfad der Anfragen an den Service.',
  'Port of the Service. The default is 443.': 'Port des Service. Standardwert ist 443.',
}
