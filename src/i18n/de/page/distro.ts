import type { Translations } from '../../index.ts'

/** The steps Distro, Backing store, Pods and images, and Access. */
export const distro: Translations = {
  'Which Kubernetes do tenants get?': 'Welches Kubernetes bekommen die Nutzer?',
  'Gets an address of its own': 'Erhält eine eigene Adresse',
  'Enter a DNS name for the load balancer, or leave it empty.':
    'Geben Sie einen DNS-Namen für den Load Balancer ein, oder lassen Sie das Feld leer.',
  'HDD: too slow for etcd.': 'HDD: zu langsam für etcd.',
  'SSD for all machine types. Comes with GKE, unless it is older than 1.35.3.':
    'SSD für alle Maschinentypen. In GKE enthalten, außer vor 1.35.3.',
  'HDD on AWS: too slow for etcd.': 'HDD bei AWS: zu langsam für etcd.',
  'HDD on Google Cloud: too slow for etcd.': 'HDD bei Google Cloud: zu langsam für etcd.',
  'HDD on Azure (Standard_LRS): too slow for etcd.': 'HDD bei Azure (Standard_LRS): zu langsam für etcd.',
  Distro: 'Distro',
  Versions: 'Versionen',
  'Independent of the host cluster.': 'Unabhängig vom Host-Cluster.',
  'Kubernetes image tag': 'Tag des Kubernetes-Images',
  'Kubernetes version (older key)': 'Kubernetes-Version (älterer Schlüssel)',
  'API server rate limits': 'Rate-Limits des API-Servers',
  'Max requests in flight': 'Gleichzeitige Leseanfragen',
  'Concurrent reads. A higher limit needs more memory.': 'Ein höheres Limit braucht mehr Arbeitsspeicher.',
  'Max mutating requests in flight': 'Gleichzeitige Schreibanfragen',
  'Concurrent writes. A higher limit loads the store.': 'Ein höheres Limit belastet das Speicher-Backend.',
  'Flags and commands of the components': 'Flags und Befehle der Komponenten',
  'Serves the API. The control plane exits without it.':
    'Stellt die API bereit. Ohne ihn beendet sich die Control Plane.',
  'API server flags': 'Flags des API-Servers',
  'API server command': 'Befehl des API-Servers',
  'Creates the pods of Deployments and other workloads.':
    'Erstellt die Pods von Deployments und anderen Workloads.',
  'Controller manager flags': 'Flags des Controller-Managers',
  'Appended to the command of kube-controller-manager.':
    'Werden an den Befehl von kube-controller-manager angehängt.',
  'Controller manager command': 'Befehl des Controller-Managers',
  'Runs in place of kube-controller-manager and its flags.':
    'Läuft anstelle von kube-controller-manager und seinen Flags.',
  'Enables the virtual scheduler, like the switch above.':
    'Aktiviert den virtuellen Scheduler, wie der Schalter darüber.',
  'Scheduler flags': 'Flags des Schedulers',
  'Scheduler command': 'Befehl des Schedulers',
  'Runs in place of kube-scheduler and its flags.': 'Läuft anstelle von kube-scheduler und seinen Flags.',
  'API server image': 'Image des API-Servers',
  'Controller manager image': 'Image des Controller-Managers',
  'Scheduler image': 'Image des Schedulers',
  'Environment variables and init container': 'Umgebungsvariablen und Init-Container',
  'k3s settings': 'Einstellungen für k3s',
  'k0s settings': 'Einstellungen für k0s',
  'Namespace and name of the Gateway to attach to.': 'Namespace und Name des zuständigen Gateways.',
  'Source ranges': 'Erlaubte Quellnetze',
  'Allowed networks, such as 10.0.0.0/8. Empty allows all.':
    'Erlaubte Netze, etwa 10.0.0.0/8. Ohne Angabe sind alle erlaubt.',
  'Other names in the certificate (SANs)': 'Weitere Namen im Zertifikat (SANs)',
  'Extra SANs': 'Zusätzliche SANs',
  'Data source and flags': 'Datenquelle und Flags',
  'Data source': 'Datenquelle',
  'The SQLite file. A different file starts empty.': 'Die SQLite-Datei. Eine andere Datei startet leer.',
  'Flags, snapshots and defragmentation': 'Flags, Snapshots und Defragmentierung',
  'Snapshot count': 'Snapshot-Intervall',
  'Defragmentation timeout': 'Timeout der Defragmentierung',
  'Sends requests only to members that are ready.': 'Leitet Anfragen nur an bereite Mitglieder.',
  'For the Service that the control plane connects to.':
    'Für den Service, mit dem sich die Control Plane verbindet.',
  'For the Service that gives the members their names.':
    'Für den Service, der den Mitgliedern ihre Namen gibt.',
  'Identifies the control plane to etcd.': 'Weist die Control Plane gegenüber etcd aus.',
  'The private key of the client certificate.': 'Der private Schlüssel des Client-Zertifikats.',
  'The chart creates the etcd pods.': 'Das Chart erstellt die etcd-Pods.',
  'Migrate from deployed etcd': 'Von bereitgestelltem etcd migrieren',
  'Copies the data of the old etcd at the first start.':
    'Kopiert beim ersten Start die Daten des alten etcd.',
  'A SQLite file needs no login.': 'Eine SQLite-Datei braucht keine Anmeldung.',
  'A SQLite file has no server to verify.': 'Bei einer SQLite-Datei ist kein Server zu prüfen.',
  'A SQLite file needs no certificate.': 'Eine SQLite-Datei braucht kein Zertifikat.',
  'A SQLite file needs no key.': 'Eine SQLite-Datei braucht keinen Schlüssel.',
  'Control-plane image': 'Control-Plane-Image',
  'Other images and registries': 'Weitere Images und Registries',
  'Kubernetes image': 'Kubernetes-Image',
  'etcd image': 'etcd-Image',
  'Private registry and pull secrets': 'Private Registry und Pull-Secrets',
  'Image pull secrets': 'Image-Pull-Secrets',
  'Image pull secrets for workloads': 'Image-Pull-Secrets für Workloads',
  'Added only to tenant pods.': 'Gelten nur für die Pods der Nutzer.',
  'etcd pod security context': 'Security-Context der etcd-Pods',
  'Without root, etcd needs an fsGroup to write its data.':
    'Ohne root braucht etcd eine fsGroup, um Daten zu schreiben.',
  'etcd container security context': 'Security-Context des etcd-Containers',
  'For the control plane, such as HTTP_PROXY.': 'Für die Control Plane, etwa HTTP_PROXY.',
  'etcd environment variables': 'Umgebungsvariablen für etcd',
  'etcd reads variables that start with ETCD_ as flags.':
    'etcd liest Variablen, die mit ETCD_ beginnen, als Flags.',
  'Replaces the entry point of the image. For debugging.':
    'Ersetzt den Entrypoint des Images. Zur Fehlersuche.',
  'Passed to the command of the container.': 'Werden dem Befehl des Containers übergeben.',
  'The directory in which the command starts.': 'Das Verzeichnis, in dem der Befehl startet.',
  'Added to the pod of each member.': 'Gelten für den Pod jedes Mitglieds.',
  'Changes restart the etcd members.': 'Änderungen starten die etcd-Mitglieder neu.',
  'On the StatefulSet or Deployment, not on its pods.':
    'Am StatefulSet oder Deployment, nicht an dessen Pods.',
  'For tools that watch the StatefulSet or Deployment.':
    'Für Werkzeuge, die das StatefulSet oder Deployment beobachten.',
  'For tools that watch the etcd StatefulSet.': 'Für Werkzeuge, die das etcd-StatefulSet beobachten.',
  'DNS and service links': 'DNS und Service-Links',
  'IP addresses of up to 3 DNS servers.': 'IP-Adressen von bis zu 3 DNS-Servern.',
  'Added to resolv.conf, such as ndots.': 'Ergänzen die resolv.conf, etwa um ndots.',
  'Adds variables for each Service of the namespace.': 'Setzt Variablen für jeden Service des Namespace.',
  'Adds these variables to the etcd pods.': 'Setzt diese Variablen in den etcd-Pods.',
  'Init and sidecar containers': 'Init- und Sidecar-Container',
  Probe: 'Probe',
  Enabled: 'Aktiviert',
  'Period (s)': 'Intervall (s)',
  'Timeout (s)': 'Timeout (s)',
  'Gives the control plane time to start.': 'Gibt der Control Plane Zeit zum Starten.',
  'Failed checks in a row before the probe acts.': 'Fehlversuche in Folge, bis die Probe eingreift.',
  'Seconds between two checks.': 'Sekunden zwischen zwei Prüfungen.',
  'Seconds until a check counts as failed.': 'Sekunden, bis eine Prüfung als fehlgeschlagen gilt.',
  'Sends requests only to pods that can serve them.': 'Leitet Anfragen nur an Pods, die sie bedienen können.',
  'Restarts a container that hangs.': 'Startet einen hängenden Container neu.',
  'Time before the first liveness check.': 'Zeit bis zur ersten Liveness-Prüfung.',
  'Version {0} is recommended: {1}.': 'Empfohlen ist Version {0}: {1}.',
  'With vCluster Platform, use {0}, which is supported until {1}.':
    'Nehmen Sie mit vCluster Platform {0}, unterstützt bis {1}.',
  'Enter the namespace and name of the Gateway, such as infra/public.':
    'Geben Sie Namespace und Name des Gateways ein, etwa infra/public.',
  'Upstream Kubernetes, in every vCluster version.': 'Upstream-Kubernetes, in jeder vCluster-Version.',
  'Exists only up to vCluster {0}.': 'Gibt es nur bis vCluster {0}.',
  'Switches to vCluster {0}, the last with {1}.': 'Wechselt zu vCluster {0}, der letzten Version mit {1}.',
  'No longer supported.': 'Ohne Support.',
  'A running cluster cannot be downgraded.': 'Ein laufender Cluster erlaubt kein Downgrade.',
  'Needs a host cluster.': 'Braucht einen Host-Cluster.',
  'Back to {0}': 'Zurück zu {0}',
  'Type of load balancer': 'Art des Load Balancers',
  Public: 'Öffentlich',
  Internal: 'Intern',
  'Reachable from the internet, unless you set source ranges.':
    'Aus dem Internet erreichbar, sofern Sie keine Quellnetze angeben.',
  'Reachable only from the private network of the host cluster.':
    'Nur aus dem privaten Netz des Host-Clusters erreichbar.',
  'Choose one: on EKS, the default depends on the load balancer controller.':
    'Bitte wählen Sie: Auf EKS hängt der Standard vom Load-Balancer-Controller ab.',
  'For an internal load balancer, choose EKS, GKE or AKS on Start.':
    'Wählen Sie für einen internen Load Balancer unter „Start“ EKS, GKE oder AKS.',
  'The annotations are for {0} and have no effect on {1}. Choose Internal to replace them.':
    'Die Annotationen gelten für {0} und wirken auf {1} nicht. Wählen Sie „Intern“, um sie zu ersetzen.',
  'The store cannot be changed later, except from deployed to embedded etcd.':
    'Das Backend ist später nicht änderbar, außer von bereitgestelltem zu eingebettetem etcd.',
  'The control plane runs as a {0}.': 'Die Control Plane läuft als {0}.',
  'Choose k8s, k3s or k0s, and the versions': 'k8s, k3s oder k0s und die Versionen wählen',
  'Host that serves the kube-apiserver image.': 'Host, der das kube-apiserver-Image bereitstellt.',
  'Path of the kube-apiserver image in the registry.': 'Pfad des kube-apiserver-Images in der Registry.',
  'When a node pulls the kube-apiserver image.': 'Wann ein Node das kube-apiserver-Image lädt.',
  'Keep kube-apiserver on the version of the others.':
    'Halten Sie kube-apiserver auf der Version der anderen.',
  'Host that serves the kube-controller-manager image.':
    'Host, der das kube-controller-manager-Image bereitstellt.',
  'Path of the kube-controller-manager image in the registry.':
    'Pfad des kube-controller-manager-Images in der Registry.',
  'When a node pulls the kube-controller-manager image.':
    'Wann ein Node das kube-controller-manager-Image lädt.',
  'Keep kube-controller-manager on the version of the others.':
    'Halten Sie kube-controller-manager auf der Version der anderen.',
  'Host that serves the kube-scheduler image.': 'Host, der das kube-scheduler-Image bereitstellt.',
  'Path of the kube-scheduler image in the registry.': 'Pfad des kube-scheduler-Images in der Registry.',
  'When a node pulls the kube-scheduler image.': 'Wann ein Node das kube-scheduler-Image lädt.',
  'Keep kube-scheduler on the version of the others.':
    'Halten Sie kube-scheduler auf der Version der anderen.',
  'Path of the k3s image in the registry.': 'Pfad des k3s-Images in der Registry.',
  'When a node pulls the k3s image.': 'Wann ein Node das k3s-Image lädt.',
  'Path of the k0s image in the registry.': 'Pfad des k0s-Images in der Registry.',
  'When a node pulls the k0s image.': 'Wann ein Node das k0s-Image lädt.',
  'Host that serves the vCluster image.': 'Host, der das vCluster-Image bereitstellt.',
  'When a node pulls the vCluster image.': 'Wann ein Node das vCluster-Image lädt.',
  'Host that serves the Kubernetes image.': 'Host, der das Kubernetes-Image bereitstellt.',
  'Path of the Kubernetes image in the registry.': 'Pfad des Kubernetes-Images in der Registry.',
  'When a node pulls the Kubernetes image.': 'Wann ein Node das Kubernetes-Image lädt.',
  'Host that serves the etcd image.': 'Host, der das etcd-Image bereitstellt.',
  'Path of the etcd image in the registry.': 'Pfad des etcd-Images in der Registry.',
  'When a node pulls the etcd image.': 'Wann ein Node das etcd-Image lädt.',
}
