import type { Translations } from '../../index.ts'

export const stepBackingStore: Translations = {
  'Backing store': 'Speicher-Backend',
  Store: 'Backend',

  'Location and options of the SQLite file. For any other database, use the external database instead.':
    'Ort und Optionen der SQLite-Datei. Für jede andere Datenbank stattdessen die externe Datenbank verwenden.',
  'Identity provider': 'Identity-Provider',
  'Passed to the database driver. Not needed for a SQLite file.':
    'Wird an den Datenbanktreiber übergeben. Für eine SQLite-Datei nicht nötig.',
  'CA file': 'CA-Datei',
  'CA certificate, passed to the database driver. Not needed for a SQLite file.':
    'CA-Zertifikat, das an den Datenbanktreiber übergeben wird. Für eine SQLite-Datei nicht nötig.',
  'Client certificate file': 'Datei mit dem Client-Zertifikat',
  'Client certificate, passed to the database driver. Not needed for a SQLite file.':
    'Client-Zertifikat, das an den Datenbanktreiber übergeben wird. Für eine SQLite-Datei nicht nötig.',
  'Client key file': 'Datei mit dem Client-Schlüssel',
  'Key of the client certificate, passed to the database driver. Not needed for a SQLite file.':
    'Schlüssel des Client-Zertifikats, der an den Datenbanktreiber übergeben wird. Für eine SQLite-Datei nicht nötig.',
  'Flags for kine, the etcd shim between the Kubernetes API server and SQLite.':
    'Flags für kine, den etcd-Shim zwischen Kubernetes-API-Server und SQLite.',

  'Copies the data from the deployed etcd of the same release, which keeps running until you turn this off again. If off, embedded etcd starts empty.':
    'Kopiert die Daten aus dem bereitgestellten etcd desselben Release. Dieses läuft weiter, bis Sie die Einstellung wieder ausschalten. Ist sie aus, startet das eingebettete etcd leer.',
  'Number of committed writes after which etcd takes a snapshot and truncates its log. Lower values save memory, higher values save disk writes.':
    'Zahl der Schreibvorgänge, nach denen etcd einen Snapshot erstellt und sein Log kürzt. Niedrigere Werte sparen Arbeitsspeicher, höhere Schreibzugriffe auf die Disk.',
  writes: 'Schreibvorgänge',
  'Flags for embedded etcd, one per entry in the form --name=value, such as the database quota. With a higher quota, also increase the volume size to about 2.5 times the quota.':
    'Flags für das eingebettete etcd, eines je Eintrag in der Form --name=value, etwa die Datenbank-Quota. Bei höherer Quota auch das Volume auf etwa das 2,5-Fache der Quota vergrößern.',

  'CPU that the scheduler reserves for each etcd member. The default is enough for test clusters; use at least 200m in production.':
    'CPU, die der Scheduler für jedes etcd-Mitglied reserviert. Der Standardwert genügt für Testcluster; in Produktion mindestens 200m verwenden.',
  'Memory that the scheduler reserves for each etcd member.':
    'Arbeitsspeicher, den der Scheduler für jedes etcd-Mitglied reserviert.',
  'Maximum CPU. Above it, etcd is throttled, which delays every write. Empty means no limit.':
    'Obergrenze für CPU; darüber wird etcd gedrosselt, was jeden Schreibvorgang verzögert. Leer heißt: kein Limit.',
  'Maximum memory. Above it, the member is killed and restarted. Empty means no limit.':
    'Obergrenze für Arbeitsspeicher; darüber wird das Mitglied beendet und neu gestartet. Leer heißt: kein Limit.',
  'If off, only the Services are created. You must then run etcd pods with the labels and certificates that the control plane expects.':
    'Ausgeschaltet werden nur die Services erstellt. Sie müssen dann selbst etcd-Pods mit den Labels und Zertifikaten betreiben, die die Control Plane erwartet.',
  'The API server reaches etcd through this Service. Without it, the headless Service is used, which also includes members that are not ready.':
    'Über diesen Service erreicht der API-Server etcd. Ohne ihn wird der Headless Service verwendet, der auch Mitglieder enthält, die nicht bereit sind.',
  'Client Service annotations': 'Annotationen des Client-Service',
  'Annotations of the etcd client Service.': 'Annotationen des Client-Service von etcd.',
  'Headless Service annotations': 'Annotationen des Headless Service',
  'Annotations of the headless Service that gives members their stable names.':
    'Annotationen des Headless Service, der den Mitgliedern ihre festen Namen gibt.',

  Endpoint: 'Endpunkt',
  'One host and port without a scheme. The connection always uses TLS. For several members, use the name of a Service or load balancer.':
    'Ein Host mit Port, ohne Schema; die Verbindung nutzt immer TLS. Bei mehreren Mitgliedern den Namen eines Service oder Load Balancers angeben.',
  'Path, in the control-plane container, of the CA that signed the server certificate of etcd. Mount it from a Secret with an additional volume.':
    'Pfad im Control-Plane-Container zur CA, die das Server-Zertifikat von etcd signiert hat. Aus einem Secret über ein zusätzliches Volume einbinden.',
  'Path of the client certificate in the container. The connection to etcd needs the certificate, its key and the CA.':
    'Pfad des Client-Zertifikats im Container. Die Verbindung zu etcd braucht das Zertifikat, seinen Schlüssel und die CA.',
  'Path of the private key of the client certificate in the container.':
    'Pfad des privaten Schlüssels zum Client-Zertifikat im Container.',

  'Connection string of the database: a postgres:// URL, or mysql:// and the Go format user:password@tcp(host:port)/name. The password ends up in a Secret and in the pod log, so keep this value in a separate file.':
    'Verbindungsstring der Datenbank: eine postgres://-URL oder mysql:// mit dem Go-Format user:password@tcp(host:port)/name. Das Passwort landet in einem Secret und im Pod-Log; diesen Wert daher in einer eigenen Datei halten.',
  'Platform connector': 'Plattform-Connector',
  'Name of a vCluster Platform connector that creates the database and its user. Use it instead of a data source.':
    'Name eines Connectors in vCluster Platform, der Datenbank und Benutzer anlegt. Anstelle einer Datenquelle verwenden.',
  'With aws, the control plane authenticates to RDS with its IAM role, and the data source needs no password.':
    'Mit aws meldet sich die Control Plane mit ihrer IAM-Rolle bei RDS an, und die Datenquelle braucht kein Passwort.',
  'Path, in the control-plane container, of the CA that signed the server certificate of the database. PostgreSQL connections then verify the host name, unless the data source says otherwise.':
    'Pfad im Control-Plane-Container zur CA, die das Server-Zertifikat der Datenbank signiert hat. PostgreSQL-Verbindungen prüfen dann den Hostnamen, sofern in der Datenquelle nichts anderes steht.',
  'Path of a client certificate in the container. Set it only together with the key file.':
    'Pfad eines Client-Zertifikats im Container. Nur zusammen mit der Schlüsseldatei setzen.',
  'Flags for kine, the etcd shim between the Kubernetes API server and the database. Every replica has its own connection pool; limit it here for small servers.':
    'Flags für kine, den etcd-Shim zwischen Kubernetes-API-Server und Datenbank. Jedes Replikat hat einen eigenen Verbindungspool; für kleine Server hier begrenzen.',
}

export const stepDistro: Translations = {
  Distribution: 'Distribution',

  'Registry host of the Kubernetes image. The registry for all images overrides it.':
    'Registry-Host des Kubernetes-Images. Die Registry für alle Images hat Vorrang.',
  'Path of the Kubernetes image, without the registry host. Change it if your mirror uses a different path.':
    'Pfad des Kubernetes-Images, ohne Registry-Host. Anpassen, wenn Ihr Mirror einen anderen Pfad nutzt.',
  'Kubernetes version of the virtual cluster, with a leading v and a patch version. Leave it unset to follow the chart. Upgrade a running cluster one minor version at a time.':
    'Kubernetes-Version des virtuellen Clusters, mit führendem v und Patch-Version. Ohne Angabe folgt sie dem Chart. Bei einem laufenden Cluster nur um je eine Minor-Version erhöhen.',
  'When a node pulls the Kubernetes image. Empty means the Kubernetes default: Always for the tag latest, otherwise IfNotPresent.':
    'Wann ein Node das Kubernetes-Image lädt. Leer gilt der Kubernetes-Standard: Always beim Tag latest, sonst IfNotPresent.',
  'Overrides the tag above if it is set. Kept for values from older charts; use the tag instead.':
    'Hat Vorrang vor dem Tag darüber, wenn gesetzt. Nur noch für Values älterer Charts; stattdessen das Tag verwenden.',

  'Image registry': 'Image-Registry',
  'API server': 'API-Server',
  'Starts the API server of the virtual cluster. If off, the control plane waits for the API server and exits after 5 minutes.':
    'Startet den API-Server des virtuellen Clusters. Ausgeschaltet wartet die Control Plane auf den API-Server und beendet sich nach 5 Minuten.',
  'Flags appended to the generated command, one per entry in the form --name=value. They override flags that vCluster already sets.':
    'Flags, die an den erzeugten Befehl angehängt werden, eines je Eintrag in der Form --name=value. Sie haben Vorrang vor Flags, die vCluster schon setzt.',
  'Replaces the whole generated command, including certificate, storage and network flags. For debugging only; extra arguments are safer.':
    'Ersetzt den ganzen erzeugten Befehl samt Flags für Zertifikate, Speicher und Netzwerk. Nur zur Fehlersuche; zusätzliche Argumente sind der sicherere Weg.',
  'Registry host of the API server image. The registry for all images overrides it.':
    'Registry-Host des API-Server-Images. Die Registry für alle Images hat Vorrang.',
  'Path of the API server image, without the registry host.':
    'Pfad des API-Server-Images, ohne Registry-Host.',
  'Version of the API server only. Any tag other than the default overrides the Kubernetes version. Keep all components on the same version.':
    'Version nur des API-Servers. Jedes andere Tag als der Standard hat Vorrang vor der Kubernetes-Version. Alle Komponenten auf derselben Version halten.',
  'When a node pulls the API server image. Empty means the Kubernetes default.':
    'Wann ein Node das API-Server-Image lädt. Leer gilt der Kubernetes-Standard.',

  'Controller manager': 'Controller-Manager',
  'Starts the controller manager of the virtual cluster. If off, Deployments create no pods, new namespaces get no default service account and nothing is garbage collected.':
    'Startet den Controller-Manager des virtuellen Clusters. Ausgeschaltet erzeugen Deployments keine Pods, neue Namespaces bekommen keinen Standard-ServiceAccount, und es gibt keine Garbage Collection.',
  'Flags appended to the generated command, one per entry in the form --name=value.':
    'Flags, die an den erzeugten Befehl angehängt werden, eines je Eintrag in der Form --name=value.',
  'Replaces the whole generated command. For debugging only; extra arguments are safer.':
    'Ersetzt den ganzen erzeugten Befehl. Nur zur Fehlersuche; zusätzliche Argumente sind der sicherere Weg.',
  'Registry host of the controller manager image. The registry for all images overrides it.':
    'Registry-Host des Controller-Manager-Images. Die Registry für alle Images hat Vorrang.',
  'Path of the controller manager image, without the registry host.':
    'Pfad des Controller-Manager-Images, ohne Registry-Host.',
  'Version of the controller manager only. Any tag other than the default overrides the Kubernetes version. Keep all components on the same version.':
    'Version nur des Controller-Managers. Jedes andere Tag als der Standard hat Vorrang vor der Kubernetes-Version. Alle Komponenten auf derselben Version halten.',
  'When a node pulls the controller manager image. Empty means the Kubernetes default.':
    'Wann ein Node das Controller-Manager-Image lädt. Leer gilt der Kubernetes-Standard.',

  Scheduler: 'Scheduler',
  'Schedules pods inside the virtual cluster, so that its taints and scheduler settings apply. Needs nodes synced from the host cluster.':
    'Plant Pods im virtuellen Cluster ein, sodass dessen Taints und Scheduler-Einstellungen gelten. Braucht vom Host-Cluster synchronisierte Nodes.',
  'Virtual scheduler': 'Virtueller Scheduler',
  'Runs a scheduler in the virtual cluster. Needs nodes synced from the host cluster. This is the only key for it up to 0.25, and the older key since.':
    'Führt einen Scheduler im virtuellen Cluster aus. Braucht vom Host-Cluster synchronisierte Nodes. Bis 0.25 der einzige Schlüssel dafür, seitdem der ältere.',
  'Flags appended to the generated command, one per entry in the form --name=value. Only used with a scheduler in the virtual cluster.':
    'Flags, die an den erzeugten Befehl angehängt werden, eines je Eintrag in der Form --name=value. Nur mit einem Scheduler im virtuellen Cluster wirksam.',
  'Replaces the whole generated command. Only used with a scheduler in the virtual cluster.':
    'Ersetzt den ganzen erzeugten Befehl. Nur mit einem Scheduler im virtuellen Cluster wirksam.',
  'Registry host of the scheduler image. The registry for all images overrides it.':
    'Registry-Host des Scheduler-Images. Die Registry für alle Images hat Vorrang.',
  'Path of the scheduler image, without the registry host.': 'Pfad des Scheduler-Images, ohne Registry-Host.',
  'Version of the scheduler only. Any tag other than the default overrides the Kubernetes version. Keep all components on the same version.':
    'Version nur des Schedulers. Jedes andere Tag als der Standard hat Vorrang vor der Kubernetes-Version. Alle Komponenten auf derselben Version halten.',
  'When a node pulls the scheduler image. Empty means the Kubernetes default.':
    'Wann ein Node das Scheduler-Image lädt. Leer gilt der Kubernetes-Standard.',

  'Added to the control-plane container after its own variables, and passed to the Kubernetes components.':
    'Werden im Control-Plane-Container nach dessen eigenen Variablen gesetzt und an die Kubernetes-Komponenten übergeben.',
  'Init container resources': 'Ressourcen der Init-Container',
  'Requests and limits of the init containers. They also decide the quality-of-service class: a Guaranteed pod needs equal requests and limits here too.':
    'Requests und Limits der Init-Container. Sie bestimmen auch die Quality-of-Service-Klasse: Ein Pod der Klasse Guaranteed braucht auch hier gleiche Requests und Limits.',
  'Init container security context': 'Security-Context der Init-Container',
  'Security context of the init containers, which inherit nothing from the main container. Needed if the namespace enforces the restricted Pod Security Standard.':
    'Security-Context der Init-Container, die nichts vom Hauptcontainer erben. Nötig, wenn der Namespace den Pod Security Standard restricted erzwingt.',

  k3s: 'k3s',
  'Registry host of the k3s image. Empty means the default of the container runtime, normally Docker Hub.':
    'Registry-Host des k3s-Images. Leer gilt der Standard der Container-Runtime, meist Docker Hub.',
  'Path of the k3s image, without the registry host.': 'Pfad des k3s-Images, ohne Registry-Host.',
  'The k3s release, which determines the Kubernetes version. Upgrade one minor version at a time.':
    'Das k3s-Release, das die Kubernetes-Version bestimmt. Nur um je eine Minor-Version erhöhen.',
  'When a node pulls the k3s image. Empty means the Kubernetes default.':
    'Wann ein Node das k3s-Image lädt. Leer gilt der Kubernetes-Standard.',
  'Flags appended to the generated k3s command, one per entry.':
    'Flags, die an den erzeugten k3s-Befehl angehängt werden, eines je Eintrag.',
  'Replaces the generated k3s command. For debugging only; extra arguments are safer.':
    'Ersetzt den erzeugten k3s-Befehl. Nur zur Fehlersuche; zusätzliche Argumente sind der sicherere Weg.',
  'Added to the control-plane container after its own variables.':
    'Werden im Control-Plane-Container nach dessen eigenen Variablen gesetzt.',
  'Requests and limits of the init container that copies the k3s binary.':
    'Requests und Limits des Init-Containers, der das k3s-Binary kopiert.',
  'Security context of that init container, which inherits nothing from the main container.':
    'Security-Context dieses Init-Containers, der nichts vom Hauptcontainer erbt.',
  'Server token': 'Server-Token',
  'Secret shared by the k3s servers. If empty, vCluster generates and stores one. A value here is stored in plain text in the values file.':
    'Gemeinsames Geheimnis der k3s-Server. Leer lassen, dann erzeugt und speichert vCluster eines. Ein Wert hier steht im Klartext in der Werte-Datei.',

  k0s: 'k0s',
  'Registry host of the k0s image. Empty means the default of the container runtime, normally Docker Hub.':
    'Registry-Host des k0s-Images. Leer gilt der Standard der Container-Runtime, meist Docker Hub.',
  'Path of the k0s image, without the registry host.': 'Pfad des k0s-Images, ohne Registry-Host.',
  'The k0s release, which determines the Kubernetes version. Upgrade one minor version at a time.':
    'Das k0s-Release, das die Kubernetes-Version bestimmt. Nur um je eine Minor-Version erhöhen.',
  'When a node pulls the k0s image. Empty means the Kubernetes default.':
    'Wann ein Node das k0s-Image lädt. Leer gilt der Kubernetes-Standard.',
  'Flags appended to the generated k0s command, one per entry.':
    'Flags, die an den erzeugten k0s-Befehl angehängt werden, eines je Eintrag.',
  'Replaces the generated k0s command. For debugging only; extra arguments are safer.':
    'Ersetzt den erzeugten k0s-Befehl. Nur zur Fehlersuche; zusätzliche Argumente sind der sicherere Weg.',
  'Requests and limits of the init container that copies the k0s binary.':
    'Requests und Limits des Init-Containers, der das k0s-Binary kopiert.',
  'Complete k0s configuration. It replaces the generated one, so it must include network ranges and storage settings.':
    'Vollständige k0s-Konfiguration. Sie ersetzt die erzeugte und muss daher Netzbereiche und Speichereinstellungen enthalten.',
}

export const stepReview: Translations = {
  Result: 'Ergebnis',
}

/** Titles and fields that more than one step has. */
export const stepsShared: Translations = {
  'Control plane': 'Control Plane',
  etcd: 'etcd',
  seconds: 'Sekunden',
  Registry: 'Registry',
  Repository: 'Repository',
  Tag: 'Tag',
  'Pull policy': 'Pull-Policy',
  'Extra arguments': 'Zusätzliche Argumente',
  Command: 'Befehl',
  'Environment variables': 'Umgebungsvariablen',
  'CPU request': 'CPU-Request',
  'CPU limit': 'CPU-Limit',
  'Memory request': 'Memory-Request',
  'Memory limit': 'Memory-Limit',
  'Pod security context': 'Security-Context des Pods',
  'Container security context': 'Security-Context des Containers',
  'Service links': 'Service-Links',

  'etcd members': 'etcd-Mitglieder',
  'Number of etcd members: 1, 3 or 5, because even numbers add no fault tolerance. Cannot be changed later: the chart never adds or removes members of a running cluster.':
    'Zahl der etcd-Mitglieder: 1, 3 oder 5, denn gerade Zahlen erhöhen die Ausfalltoleranz nicht. Später nicht änderbar: Das Chart fügt einem laufenden Cluster nie Mitglieder hinzu und entfernt keine.',
  'Registry host of the etcd image. The registry for all images overrides it.':
    'Registry-Host des etcd-Images. Die Registry für alle Images hat Vorrang.',
  'Path of the etcd image, without the registry host.': 'Pfad des etcd-Images, ohne Registry-Host.',
  'etcd version. Leave it unset to follow the chart. Do not downgrade to an earlier minor version.':
    'etcd-Version. Ohne Angabe folgt sie dem Chart. Kein Downgrade auf eine ältere Minor-Version.',
  'When a node pulls the etcd image. Empty means the Kubernetes default: Always for the tag latest, otherwise IfNotPresent.':
    'Wann ein Node das etcd-Image lädt. Leer gilt der Kubernetes-Standard: Always beim Tag latest, sonst IfNotPresent.',
  'Flags appended to the etcd command, one per entry in the form --name=value. With a higher database quota, also increase the volume size to about 2.5 times the quota.':
    'Flags, die an den etcd-Befehl angehängt werden, eines je Eintrag in der Form --name=value. Bei höherer Datenbank-Quota auch das Volume auf etwa das 2,5-Fache der Quota vergrößern.',
  'Added to the etcd container. Values must be strings, so quote numbers.':
    'Werden im etcd-Container gesetzt. Werte müssen Text sein, Zahlen also in Anführungszeichen.',
  'Labels of the etcd StatefulSet. They are not applied to its pods, so pod selectors cannot use them.':
    'Labels des etcd-StatefulSets. Sie gelten nicht für dessen Pods; Pod-Selektoren können sie daher nicht nutzen.',
  'Annotations of the etcd StatefulSet.': 'Annotationen des etcd-StatefulSets.',
  'Labels of the etcd pods, usable in selectors. The keys app and release are reserved.':
    'Labels der etcd-Pods, in Selektoren nutzbar. Die Schlüssel app und release sind vergeben.',
  'Annotations of the etcd pods, for example for a service mesh or Prometheus. Changes restart the members.':
    'Annotationen der etcd-Pods, etwa für ein Service-Mesh oder Prometheus. Änderungen starten die Mitglieder neu.',
  'Security context of the etcd pods; nothing is inherited from the control plane. If etcd runs as non-root, set fsGroup, or it cannot write to its volume.':
    'Security-Context der etcd-Pods; nichts wird von der Control Plane geerbt. Läuft etcd nicht als root, fsGroup setzen, sonst kann es nicht auf sein Volume schreiben.',
  'Security context of the etcd container: user, privileges and capabilities.':
    'Security-Context des etcd-Containers: Benutzer, Privilegien und Capabilities.',
  'Adds environment variables for every Service in the namespace to etcd. Turn it off in namespaces with many Services, where it slows down startup.':
    'Gibt etcd Umgebungsvariablen für jeden Service im Namespace. In Namespaces mit vielen Services ausschalten; dort verlangsamt es den Start.',
}

export const stepStart: Translations = {
  Start: 'Start',
}

export const stepHighAvailability: Translations = {
  'High availability': 'Hochverfügbarkeit',
  Replicas: 'Replikate',
  'Control-plane replicas': 'Control-Plane-Replikate',
  'Number of control-plane pods. All of them serve the API, and one is the leader. SQLite supports only one; with embedded etcd, use an odd number.':
    'Zahl der Control-Plane-Pods. Alle bedienen die API, und einer ist der Leader. SQLite unterstützt nur einen; bei eingebettetem etcd eine ungerade Zahl verwenden.',

  'Lease duration': 'Lease-Dauer',
  'How long a standby replica waits after the last renewal before it becomes the leader. Must be longer than the renew deadline.':
    'Wie lange ein Standby-Replikat nach der letzten Erneuerung wartet, bis es Leader wird. Muss länger sein als die Erneuerungsfrist.',
  'Renew deadline': 'Erneuerungsfrist',
  'How long the leader keeps trying to renew before it gives up and restarts. Must be longer than 1.2 times the retry period.':
    'Wie lange der Leader die Erneuerung versucht, bis er aufgibt und neu startet. Muss länger sein als das 1,2-Fache des Wiederholungsintervalls.',
  'Retry period': 'Wiederholungsintervall',
  'Time between attempts to acquire or renew the lease. Shorter means faster failover and more load on the host API server.':
    'Zeit zwischen Versuchen, das Lease zu bekommen oder zu erneuern. Kürzer heißt schnelleres Failover und mehr Last auf dem API-Server des Hosts.',

  'Runs CoreDNS in the virtual cluster. If off, pods cannot resolve Service names unless you run your own DNS.':
    'Führt CoreDNS im virtuellen Cluster aus. Ausgeschaltet können Pods keine Service-Namen auflösen, außer mit eigenem DNS.',
  'Runs CoreDNS inside every control-plane pod instead of in its own pods. The settings below then have no effect.':
    'CoreDNS läuft in jedem Control-Plane-Pod statt in eigenen Pods. Die Einstellungen darunter wirken dann nicht.',
  'Number of CoreDNS pods. By default, they cannot share a node, so two replicas need two nodes.':
    'Zahl der CoreDNS-Pods. Standardmäßig dürfen sie sich keinen Node teilen; zwei Replikate brauchen also zwei Nodes.',
  'CPU reserved for each CoreDNS pod.': 'CPU, die für jeden CoreDNS-Pod reserviert ist.',
  'Memory reserved for each CoreDNS pod.': 'Arbeitsspeicher, der für jeden CoreDNS-Pod reserviert ist.',
  'Maximum CPU of each CoreDNS pod. Above it, responses slow down.':
    'Obergrenze für CPU je CoreDNS-Pod; darüber werden Antworten langsamer.',
  'Maximum memory of each CoreDNS pod. Above it, the container is restarted. Large virtual clusters with many Services need more.':
    'Obergrenze für Arbeitsspeicher je CoreDNS-Pod; darüber wird der Container neu gestartet. Große virtuelle Cluster mit vielen Services brauchen mehr.',

  'Creates a disruption budget for the control-plane pods. Also set one of the two numbers below: a budget without a number blocks every drain.':
    'Erstellt ein PodDisruptionBudget für die Control-Plane-Pods. Auch eine der beiden Zahlen darunter setzen: Ein Budget ohne Zahl blockiert jeden Drain.',
  'Maximum unavailable': 'Höchstens nicht verfügbar',
  'How many replicas can be unavailable during drains, as a number or percentage. Use 1 in nearly all cases. The chart ignores 0, and the budget then blocks every drain.':
    'Wie viele Replikate bei Drains nicht verfügbar sein dürfen, als Zahl oder Prozentsatz. 1 passt fast immer. 0 ignoriert das Chart, und das Budget blockiert dann jeden Drain.',
  'Minimum available': 'Mindestens verfügbar',
  'How many replicas must stay available, as a number or percentage, instead of the maximum unavailable. The full number of replicas blocks every drain.':
    'Wie viele Replikate verfügbar bleiben müssen, als Zahl oder Prozentsatz, anstelle der Höchstzahl darüber. Die volle Zahl der Replikate blockiert jeden Drain.',
  'AlwaysAllow lets a drain evict pods that are not ready, so a crash loop does not block it. Empty means IfHealthyBudget; host clusters before 1.27 ignore it.':
    'Mit AlwaysAllow darf ein Drain Pods verdrängen, die nicht bereit sind; ein Crash-Loop blockiert ihn dann nicht. Leer heißt IfHealthyBudget; Host-Cluster vor 1.27 ignorieren es.',
  'Kubernetes manifests that are rendered with the release and created in the host namespace, such as disruption budgets. Separate them with a line of three dashes.':
    'Kubernetes-Manifeste, die mit dem Release gerendert und im Host-Namespace erstellt werden, etwa PodDisruptionBudgets. Mehrere mit einer Zeile aus drei Strichen trennen.',

  'CPU that the scheduler reserves for each replica. It also sets its share when the node is busy.':
    'CPU, die der Scheduler für jedes Replikat reserviert. Sie bestimmt auch dessen Anteil bei ausgelastetem Node.',
  'Memory that the scheduler reserves for each replica. If it is too low, the pod is evicted early when the node runs out of memory.':
    'Arbeitsspeicher, den der Scheduler für jedes Replikat reserviert. Bei zu wenig wird der Pod früh verdrängt, wenn der Speicher auf dem Node knapp wird.',
  'Ephemeral storage request': 'Ephemeral-Storage-Request',
  'Ephemeral storage that the scheduler reserves for unpacked binaries and logs. Below the default, the pod can be evicted when the node disk fills up.':
    'Ephemeral Storage, den der Scheduler für entpackte Binaries und Logs reserviert. Unter dem Standardwert kann der Pod verdrängt werden, wenn die Disk des Nodes voll wird.',
  'Maximum CPU. Above it, the control plane is throttled. Empty means no limit, unless a limit range in the namespace sets one.':
    'Obergrenze für CPU; darüber wird die Control Plane gedrosselt. Leer heißt: kein Limit, sofern keine LimitRange im Namespace eines setzt.',
  'Maximum memory. Above it, the container is killed and restarted.':
    'Obergrenze für Arbeitsspeicher; darüber wird der Container beendet und neu gestartet.',
  'Ephemeral storage limit': 'Ephemeral-Storage-Limit',
  'Maximum ephemeral storage. Above it, the pod is evicted.':
    'Obergrenze für Ephemeral Storage; darüber wird der Pod verdrängt.',
}

export const stepPersistence: Translations = {
  Persistence: 'Persistenz',
  'Volume claims': 'Volume-Claims',
  'With auto, a volume is claimed only if the pod stores the state: with SQLite and embedded etcd. With false and SQLite, data is lost with the pod.':
    'Mit auto wird nur dann ein Volume angefordert, wenn der Zustand im Pod liegt: bei SQLite und eingebettetem etcd. Mit false und SQLite gehen die Daten mit dem Pod verloren.',
  Size: 'Größe',
  'Size of the volume for each control-plane pod. It cannot shrink, and must be expanded manually.':
    'Größe des Volumes für jeden Control-Plane-Pod. Es lässt sich nicht verkleinern und nur von Hand vergrößern.',
  'Storage class': 'Storage-Klasse',
  'Storage class of the volumes. Empty means the default class of the host cluster. If there is none, the pods stay Pending.':
    'Storage-Klasse der Volumes. Leer gilt die Standardklasse des Host-Clusters. Gibt es keine, bleiben die Pods Pending.',
  'How the volume can be mounted; set exactly one mode. Every pod has its own volume, so shared modes only bring slower file storage.':
    'Wie das Volume eingebunden werden darf; genau einen Modus setzen. Jeder Pod hat sein eigenes Volume, daher bringen geteilte Modi nur langsameren Dateispeicher.',
  'What happens to the volumes when the StatefulSet is deleted. Delete also applies after an accidental uninstall. With Retain, a new release with the same name reuses the data.':
    'Was mit den Volumes geschieht, wenn das StatefulSet gelöscht wird. Delete greift auch nach einer versehentlichen Deinstallation. Mit Retain übernimmt ein neues Release mit demselben Namen die Daten.',
  'Claims a volume for each member. If off, a recreated member starts empty and cannot rejoin.':
    'Fordert für jedes Mitglied ein Volume an. Ausgeschaltet startet ein neu erstelltes Mitglied leer und kann nicht wieder beitreten.',
  'Size of the volume for each member, about 2.5 times the database quota. Use at least 10Gi in production.':
    'Größe des Volumes für jedes Mitglied, etwa das 2,5-Fache der Datenbank-Quota. In Produktion mindestens 10Gi verwenden.',
  'Storage class of the etcd volumes. etcd needs SSD block storage with low write latency. Empty means the default class of the host cluster.':
    'Storage-Klasse der etcd-Volumes. etcd braucht SSD-Block-Storage mit niedriger Schreiblatenz. Leer gilt die Standardklasse des Host-Clusters.',
  'How an etcd volume can be mounted; set exactly one mode. Use ReadWriteOnce.':
    'Wie ein etcd-Volume eingebunden werden darf; genau einen Modus setzen. ReadWriteOnce verwenden.',
  'What happens to the etcd volumes when the StatefulSet is deleted. Anything but the exact word Delete means Retain.':
    'Was mit den etcd-Volumes geschieht, wenn das StatefulSet gelöscht wird. Alles außer genau Delete bedeutet Retain.',

  'Data volume': 'Daten-Volume',
  'Existing volume to mount as the data directory; one entry must be named data. It is ignored while a volume is claimed above, so turn that off.':
    'Vorhandenes Volume, das als Datenverzeichnis eingebunden wird; ein Eintrag muss data heißen. Es wird ignoriert, solange darüber ein Volume angefordert wird; das also ausschalten.',

  'Complete claim templates; one must be named data. Size, class and access modes above then have no effect, and the control plane runs as a StatefulSet.':
    'Vollständige Claim-Templates; eines muss data heißen. Größe, Klasse und Zugriffsmodi darüber wirken dann nicht, und die Control Plane läuft als StatefulSet.',
  'Complete claim templates for the members; one must be named data. Leave the volume claim above on, or an empty volume is used instead.':
    'Vollständige Claim-Templates für die Mitglieder; eines muss data heißen. Den Volume-Claim darüber eingeschaltet lassen, sonst wird stattdessen ein leeres Volume verwendet.',

  'Binaries volume': 'Volume für Binaries',
  'Volume that init containers unpack the Kubernetes binaries to; one entry must be named binaries. An empty list breaks the pod.':
    'Volume, in das Init-Container die Kubernetes-Binaries entpacken; ein Eintrag muss binaries heißen. Mit einer leeren Liste startet der Pod nicht.',
  'Additional volumes of the control-plane pods, such as Secrets with certificates. Names of built-in volumes, such as data, certs or tmp, are reserved.':
    'Weitere Volumes der Control-Plane-Pods, etwa Secrets mit Zertifikaten. Namen eingebauter Volumes wie data, certs oder tmp sind vergeben.',
  'Where the additional volumes are mounted in the control-plane container. Each name must match a volume, and the path must not be a built-in one.':
    'Wo die zusätzlichen Volumes im Control-Plane-Container eingebunden werden. Jeder Name muss zu einem Volume passen, und der Pfad darf kein eingebauter sein.',
  'Additional volumes of the etcd pods. The names data and certs are reserved.':
    'Weitere Volumes der etcd-Pods. Die Namen data und certs sind vergeben.',
  'Where the additional volumes are mounted in the etcd container.':
    'Wo die zusätzlichen Volumes im etcd-Container eingebunden werden.',
}

export const stepPodsAndImage: Translations = {
  'Pods and images': 'Pods und Images',
  'Registry for all images': 'Registry für alle Images',
  'Replaces the registry of every image of this virtual cluster. Repository paths stay the same, so mirror images under their original paths.':
    'Ersetzt die Registry jedes Images dieses virtuellen Clusters. Die Repository-Pfade bleiben gleich; Images daher unter ihren ursprünglichen Pfaden spiegeln.',
  'Secrets in the host namespace with registry credentials. They are used by the control plane and also added to tenant pods.':
    'Secrets im Host-Namespace mit Zugangsdaten der Registry. Die Control Plane nutzt sie, und die Pods der Nutzer bekommen sie auch.',
  'Additional pull secrets for tenant pods, including CoreDNS.':
    'Weitere Pull-Secrets für die Pods der Nutzer, auch für CoreDNS.',
  'Registry host of the control-plane image. The registry for all images overrides it.':
    'Registry-Host des Control-Plane-Images. Die Registry für alle Images hat Vorrang.',
  'Path of the control-plane image, without the registry host. The Pro build has every feature; the open-source build exits if a Pro feature is on.':
    'Pfad des Control-Plane-Images, ohne Registry-Host. Der Pro-Build hat alle Funktionen; der Open-Source-Build beendet sich, wenn eine Pro-Funktion eingeschaltet ist.',
  'Version of the control plane, without a leading v. Leave it empty to use the chart version, which it is tested with.':
    'Version der Control Plane, ohne führendes v. Leer gilt die Chart-Version, mit der sie getestet ist.',
  'When a node pulls the image. Empty means the Kubernetes default: Always for the tag latest, otherwise IfNotPresent.':
    'Wann ein Node das Image lädt. Leer gilt der Kubernetes-Standard: Always beim Tag latest, sonst IfNotPresent.',

  'Added to the control-plane container. Values must be strings, so quote numbers.':
    'Werden im Control-Plane-Container gesetzt. Werte müssen Text sein, Zahlen also in Anführungszeichen.',
  'Working directory': 'Arbeitsverzeichnis',
  'Working directory of the container. Empty means the one of the image.':
    'Arbeitsverzeichnis des Containers. Leer gilt das des Images.',
  'Replaces the entry point of the image. For debugging only.':
    'Ersetzt den Entrypoint des Images. Nur zur Fehlersuche.',
  Arguments: 'Argumente',
  'Replaces the arguments of the image. For debugging only; the configuration itself is read from a mounted file.':
    'Ersetzt die Argumente des Images. Nur zur Fehlersuche; die Konfiguration selbst kommt aus einer eingebundenen Datei.',

  'DNS policy': 'DNS-Policy',
  'How the pods resolve names. With None, only the settings below apply, and at least one name server is needed.':
    'Wie die Pods Namen auflösen. Mit None gelten nur die Einstellungen darunter, und mindestens ein Nameserver ist nötig.',
  'Name servers': 'Nameserver',
  'Addresses of additional DNS servers, 3 at most in total.':
    'Adressen weiterer DNS-Server, insgesamt höchstens 3.',
  'Search domains': 'Suchdomains',
  'Domains to try for short names, added to those of the DNS policy.':
    'Domains, die für kurze Namen probiert werden, zusätzlich zu denen der DNS-Policy.',
  'Resolver options': 'Resolver-Optionen',
  'Options of the resolver, such as ndots. They are merged with those of the DNS policy.':
    'Optionen des Resolvers, etwa ndots. Sie werden mit denen der DNS-Policy zusammengeführt.',
  'Host aliases': 'Host-Aliase',
  'Entries for the hosts file of the pods, for names that no DNS server knows.':
    'Einträge für die hosts-Datei der Pods, für Namen, die kein DNS-Server kennt.',
  'Adds environment variables for every Service in the namespace. Turn it off in namespaces with many Services, where it slows down startup.':
    'Gibt den Pods Umgebungsvariablen für jeden Service im Namespace. In Namespaces mit vielen Services ausschalten; dort verlangsamt es den Start.',

  'Labels and annotations': 'Labels und Annotationen',
  'Labels of the StatefulSet or Deployment. They are not applied to its pods, so pod selectors cannot use them.':
    'Labels des StatefulSets oder Deployments. Sie gelten nicht für dessen Pods; Pod-Selektoren können sie daher nicht nutzen.',
  'Annotations of the StatefulSet or Deployment.': 'Annotationen des StatefulSets oder Deployments.',
  'Labels of the control-plane pods, usable in selectors. The keys app and release are reserved.':
    'Labels der Control-Plane-Pods, in Selektoren nutzbar. Die Schlüssel app und release sind vergeben.',
  'Annotations of the control-plane pods, for example for a service mesh or Prometheus. Changes restart the pods.':
    'Annotationen der Control-Plane-Pods, etwa für ein Service-Mesh oder Prometheus. Änderungen starten die Pods neu.',

  Security: 'Sicherheit',
  'Security settings of the whole pod. If the container runs as non-root, set fsGroup, or it cannot write to its volume.':
    'Sicherheitseinstellungen des ganzen Pods. Läuft der Container nicht als root, fsGroup setzen, sonst kann er nicht auf sein Volume schreiben.',
  'User, privileges and capabilities of the control-plane container, merged with the defaults. With runAsNonRoot, also set runAsUser and runAsGroup, which default to root.':
    'Benutzer, Privilegien und Capabilities des Control-Plane-Containers, mit den Standardwerten zusammengeführt. Mit runAsNonRoot auch runAsUser und runAsGroup setzen; deren Standardwert ist root.',

  Probes: 'Probes',
  'How long a check can take before it counts as failed. Increase it on slow hosts.':
    'Wie lange eine Prüfung dauern darf, bis sie als fehlgeschlagen gilt. Bei langsamem Host erhöhen.',
  'Startup probe': 'Startup-Probe',
  'Delays the other probes until the control plane has started. Without it, a slow start counts as a failure.':
    'Verzögert die anderen Probes, bis die Control Plane gestartet ist. Ohne sie gilt ein langsamer Start als Fehler.',
  'Consecutive failures after which a control plane that does not start is restarted.':
    'Fehlschläge in Folge, nach denen eine Control Plane, die nicht startet, neu gestartet wird.',
  'Time between checks. Multiplied by the number of failures, it is roughly the time until a control plane that does not start is restarted.':
    'Zeit zwischen zwei Prüfungen. Mal der Zahl der Fehlschläge ergibt sie ungefähr die Zeit, bis eine Control Plane, die nicht startet, neu gestartet wird.',
  'Readiness probe': 'Readiness-Probe',
  'Keeps pods that cannot respond out of the Service. Without it, rollouts do not wait and failed replicas receive requests.':
    'Hält Pods, die nicht antworten können, aus dem Service heraus. Ohne sie warten Rollouts nicht, und ausgefallene Replikate bekommen Anfragen.',
  'Consecutive failures after which the pod receives no more requests.':
    'Fehlschläge in Folge, nach denen der Pod keine Anfragen mehr bekommt.',
  'Time between checks. Multiplied by the number of failures, it is roughly the time until the pod receives no more requests.':
    'Zeit zwischen zwei Prüfungen. Mal der Zahl der Fehlschläge ergibt sie ungefähr die Zeit, bis der Pod keine Anfragen mehr bekommt.',
  'Liveness probe': 'Liveness-Probe',
  'Restarts a hung control plane. Without it, you must notice and restart it yourself.':
    'Startet eine hängende Control Plane neu. Ohne sie müssen Sie das selbst bemerken und sie neu starten.',
  'Consecutive failures after which the container is restarted.':
    'Fehlschläge in Folge, nach denen der Container neu gestartet wird.',
  'Time between checks. Multiplied by the number of failures, it is roughly the time until the container is restarted.':
    'Zeit zwischen zwei Prüfungen. Mal der Zahl der Fehlschläge ergibt sie ungefähr die Zeit, bis der Container neu gestartet wird.',
  'Time between the start of the container and the first liveness check.':
    'Zeit zwischen dem Start des Containers und der ersten Liveness-Prüfung.',

  'Init containers': 'Init-Container',
  'Containers that must finish before the control plane starts. They run after those that unpack Kubernetes.':
    'Container, die fertig sein müssen, bevor die Control Plane startet. Sie laufen nach denen, die Kubernetes entpacken.',
  'Sidecar containers': 'Sidecar-Container',
  'Containers that run alongside the control plane in every pod and share its network and volumes. Their requests add to the footprint.':
    'Container, die in jedem Pod neben der Control Plane laufen und deren Netzwerk und Volumes teilen. Ihre Requests erhöhen den Bedarf.',
  'Runtime class': 'RuntimeClass',
  'Container runtime of the control-plane pods, for example a sandbox. The RuntimeClass must exist in the host cluster, or no pod is created.':
    'Container-Runtime der Control-Plane-Pods, etwa eine Sandbox. Die RuntimeClass muss im Host-Cluster existieren, sonst entsteht kein Pod.',
}

export const stepScheduling: Translations = {
  Scheduling: 'Scheduling',
  'Node selector': 'Node-Selektor',
  'Labels that a node must have. If no node matches, the pods stay Pending.':
    'Labels, die ein Node haben muss. Passt kein Node, bleiben die Pods Pending.',
  Tolerations: 'Tolerations',
  'Taints that control-plane pods tolerate, so that they can run on dedicated nodes. To keep them off other nodes, add a node selector.':
    'Taints, die Control-Plane-Pods tolerieren, sodass sie auf dedizierten Nodes laufen können. Um sie von anderen Nodes fernzuhalten, einen Node-Selektor hinzufügen.',
  'Labels that a node must have to run an etcd member. Nothing is inherited from the control plane.':
    'Labels, die ein Node für ein etcd-Mitglied haben muss. Nichts wird von der Control Plane geerbt.',
  'Taints that etcd pods tolerate. Nothing is inherited from the control plane.':
    'Taints, die etcd-Pods tolerieren. Nichts wird von der Control Plane geerbt.',

  'Rules that attract control-plane pods to nodes or keep them apart. The chart adds none, so without a rule all replicas can run on one node.':
    'Regeln, die Control-Plane-Pods zu Nodes ziehen oder getrennt halten. Das Chart setzt keine; ohne Regel können alle Replikate auf einem Node laufen.',
  'Spreads replicas evenly across zones or nodes. With DoNotSchedule, pods stay Pending if nodes lack the topology label. ScheduleAnyway is only a preference.':
    'Verteilt Replikate gleichmäßig auf Zonen oder Nodes. Mit DoNotSchedule bleiben Pods Pending, wenn Nodes das Topologie-Label fehlt. ScheduleAnyway ist nur eine Präferenz.',
  'Rules for etcd pods. By default, the chart prefers different nodes and zones. Any rule here replaces that default completely.':
    'Regeln für etcd-Pods. Standardmäßig bevorzugt das Chart verschiedene Nodes und Zonen. Jede Regel hier ersetzt diesen Standard vollständig.',
  'Spreads members evenly across zones or nodes. A constraint without a label selector has no effect.':
    'Verteilt Mitglieder gleichmäßig auf Zonen oder Nodes. Ein Constraint ohne Label-Selektor ist wirkungslos.',

  'Priority class': 'PriorityClass',
  'Priority of the pods when nodes are full. The class must exist in the host cluster. System classes let a virtual cluster preempt host workloads, and some platforms reject them.':
    'Priorität der Pods, wenn Nodes voll sind. Die Klasse muss im Host-Cluster existieren. Mit Systemklassen kann ein virtueller Cluster Workloads des Hosts verdrängen, und manche Plattformen lehnen sie ab.',
  'Whether pods start all at once or one by one. Applies only to a StatefulSet, and cannot be changed later.':
    'Ob Pods alle zugleich oder nacheinander starten. Gilt nur für ein StatefulSet und ist später nicht änderbar.',
  'Priority of the etcd pods when nodes are full. The class must exist in the host cluster. Use at least the priority of the control plane.':
    'Priorität der etcd-Pods, wenn Nodes voll sind; die Klasse muss im Host-Cluster existieren. Mindestens so hoch wie die der Control Plane.',
  'Must be Parallel with more than one member: the first one becomes ready only when a majority runs. Cannot be changed later.':
    'Muss bei mehr als einem Mitglied Parallel sein: Das erste wird erst bereit, wenn eine Mehrheit läuft. Später nicht änderbar.',

  'Labels that a node must have to run CoreDNS.': 'Labels, die ein Node für CoreDNS haben muss.',
  'Taints that CoreDNS pods tolerate.': 'Taints, die CoreDNS-Pods tolerieren.',
  'Rules that attract CoreDNS pods to nodes or keep them apart.':
    'Regeln, die CoreDNS-Pods zu Nodes ziehen oder getrennt halten.',
  'By default, two CoreDNS pods cannot share a node, so with a single node the second one stays Pending. A value here replaces that rule.':
    'Standardmäßig dürfen sich zwei CoreDNS-Pods keinen Node teilen; bei nur einem Node bleibt der zweite also Pending. Ein Wert hier ersetzt diese Regel.',
  'Priority of the CoreDNS pods. The class must exist in the cluster that schedules them.':
    'Priorität der CoreDNS-Pods. Die Klasse muss in dem Cluster existieren, in dem sie eingeplant werden.',
}
