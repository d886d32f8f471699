import type { Translations } from '../../index.ts'

export const access: Translations = {
  'How clients reach the API': 'Wie Clients die API erreichen',
  'From inside the host cluster, or with vcluster connect': 'Aus dem Host-Cluster oder mit vcluster connect',
  'Used for the certificate and the kubeconfig, too.': 'Gilt auch für das Zertifikat und die Kubeconfig.',
  'Your Ingress controller must pass TLS through. That cannot be read from the cluster.':
    'Ihr Ingress-Controller muss TLS durchreichen. Das lässt sich nicht aus dem Cluster lesen.',
  'Show how': 'Zeigen, wie',
  'ingress-nginx needs the flag --enable-ssl-passthrough. With its Helm chart, set controller.extraArgs.enable-ssl-passthrough to "true". Without it, clients see the certificate of the controller.':
    'ingress-nginx braucht das Flag --enable-ssl-passthrough. Im Helm-Chart setzen Sie dafür controller.extraArgs.enable-ssl-passthrough auf "true". Ohne das Flag sehen Clients das Zertifikat des Controllers.',
  'Shares the address of your Ingress controller': 'Teilt sich die Adresse Ihres Ingress-Controllers',
  'Shares the address of a Gateway': 'Teilt sich die Adresse eines Gateways',
  'Opens a port on every node': 'Öffnet einen Port auf jedem Node',
  'The name or IP address of a node; with a fixed port, such as node-1:31443.':
    'Name oder IP-Adresse eines Nodes; mit festem Port etwa node-1:31443.',
  '{0}, {1} to fill in': '{0}, {1} auszufüllen',
  'Enter its namespace and name, such as infra/public.':
    'Geben Sie Namespace und Namen ein, etwa infra/public.',
  'This must be a DNS name, such as api.example.com.': 'Das muss ein DNS-Name sein, etwa api.example.com.',
  'This must be a DNS name, not an IP address.': 'Das muss ein DNS-Name sein, keine IP-Adresse.',
  'Also for the certificate and the kubeconfig.': 'Auch für Zertifikat und Kubeconfig.',
  'The server in the exported kubeconfig.': 'Der Server in der exportierten Kubeconfig.',
  'Ingress class': 'Ingress-Klasse',
  'Ingress controller that serves the API. If empty, the default class of the host cluster applies.':
    'Ingress-Controller, der die API bereitstellt. Leer: die Standardklasse des Host-Clusters.',
  'Empty: the default class of the host cluster.': 'Leer: die Standardklasse des Host-Clusters.',
  '{0} is not an address range such as 10.0.0.0/8.': '{0} ist kein Adressbereich wie 10.0.0.0/8.',
  'Kubernetes version': 'Kubernetes-Version',
  'Kubeconfig as a Secret': 'Kubeconfig als Secret',
  'Copies of the kubeconfig, also in other namespaces.': 'Kopien der Kubeconfig, auch in anderen Namespaces.',
  'Name of an additional Secret': 'Name eines weiteren Secrets',
  'A copy of the kubeconfig under this name.': 'Eine Kopie der Kubeconfig unter diesem Namen.',
  'Empty: the namespace of the virtual cluster.': 'Leer: der Namespace des virtuellen Clusters.',
  'The name of the context in the kubeconfig.': 'Der Name des Kontexts in der Kubeconfig.',
}

export const support: Translations = {
  'no fixes since {0}': 'keine Korrekturen seit {0}',
  'only critical fixes, until {0}': 'nur kritische Korrekturen, bis {0}',
  'supported until {0}': 'unterstützt bis {0}',
  'No later version is known here.': 'Eine neuere Version ist hier nicht bekannt.',
}

export const steps: Translations = {
  'If it takes longer at startup, the control plane exits.':
    'Dauert es beim Start länger, beendet sich die Control Plane.',
  'CIDRs that can reach the load balancer of the API server. If empty, access is not restricted.':
    'CIDRs mit Zugang zum Load Balancer des API-Servers. Ohne Angabe ist der Zugang nicht eingeschränkt.',
  'Create {0} first': 'Zuerst {0} anlegen',
  'the manifest of {0}': 'das Manifest von {0}',
  'Where state is stored': 'Wo der Zustand liegt',
  'Fault-tolerant': 'Ausfallsicher',
  'Extra pods': 'Weitere Pods',
  Requires: 'Braucht',
  'vCluster {0}': 'vCluster {0}',
  'How do people and tools reach the API?': 'Wie erreichen Menschen und Werkzeuge die API?',
  'Where is its data stored?': 'Wo liegen seine Daten?',
  'What may fail without stopping the API?': 'Was darf ausfallen, ohne dass die API stoppt?',
  'Which nodes may it use?': 'Welche Nodes darf er nutzen?',
  'Which disks hold the data?': 'Auf welchen Disks liegen die Daten?',
  'Where do its images come from?': 'Woher kommen seine Images?',
  '{0} of {1}': '{0} von {1}',
  'More about {0}': 'Mehr über {0}',
  'custom rules': 'eigene Regeln',
  yes: 'ja',
  no: 'nein',
  always: 'immer',
  'within {0}': 'in {0}',
  'one per node': 'einer je Node',
  'one per node if possible': 'einer je Node, wenn möglich',
  'any node': 'beliebiger Node',
  'no disk': 'keine Disk',
  '1 member': '1 Mitglied',
  '{0} members': '{0} Mitglieder',
  'stores the state': 'hält den Zustand',
  'With {0} nodes, an evicted pod stays Pending. Add a node to avoid this.':
    'Bei {0} Nodes bleibt ein verdrängter Pod Pending. Ein weiterer Node vermeidet das.',
  'During a failover, new pods wait to be created.':
    'Beim Wechsel warten neue Pods darauf, erstellt zu werden.',
  'Applies only with more than one replica.': 'Gilt nur bei mehr als einem Replikat.',
  'in its own pods': 'in eigenen Pods',
  'in the control plane': 'in der Control Plane',
  'not deployed': 'nirgends',
  'at least {0} available': 'min. {0} verfügbar',
  'at most {0} unavailable': 'max. {0} nicht verfügbar',
  'disruption budgets': 'PDBs',
  '{0} reads, {1} writes': '{0} lesend, {1} schreibend',
  '1 volume': '1 Volume',
  '{0} volumes': '{0} Volumes',
  'No volumes': 'Keine Volumes',
  '{0} of {1} nodes': '{0} von {1} Nodes',
  'One replica': 'Ein Replikat',
  '{0} replicas': '{0} Replikate',
  'Varies by component': 'Je nach Komponente',
  'One replica per node': 'Ein Replikat je Node',
  Defaults: 'Standard',
  '1 setting': '1 Einstellung',
  '{0} settings': '{0} Einstellungen',
  'etcd has no persistent storage': 'etcd ohne persistenten Speicher',
  '1 replica': '1 Replikat',
  '1 entry': '1 Eintrag',
  '{0} entries': '{0} Einträge',
  'Access from outside': 'Zugriff von außen',
  'Cannot be changed later, except from k3s to Kubernetes.':
    'Später nicht änderbar, außer von k3s zu Kubernetes.',
  'Upgrade one minor version at a time. No downgrades.':
    'Nur um je eine Minor-Version erhöhen. Keine Downgrades.',
  'Overrides the version above while it is set.':
    'Hat Vorrang vor der Version darüber, solange sie gesetzt ist.',
  'Empty: follows the host version, including upgrades.':
    'Leer: folgt der Version des Hosts, auch bei Upgrades.',
  'API access': 'API-Zugang',
  'How clients reach the API server.': 'Wie Clients den API-Server erreichen.',
  'Clients reject the API under any other name.': 'Unter jedem anderen Namen lehnen Clients die API ab.',
  Changes: 'Änderungen',
  'Extra flags': 'Weitere Flags',
  'Your flags override the built-in ones.': 'Ihre Flags haben Vorrang vor den eingebauten.',
  'Replaces all flags. For debugging only.': 'Ersetzt alle Flags. Nur zur Fehlersuche.',
  'Replaces the host scheduler. Needs synced host nodes.':
    'Ersetzt den Scheduler des Hosts. Braucht synchronisierte Nodes.',
  'Virtual scheduler (older key)': 'Virtueller Scheduler (älterer Schlüssel)',
  'Only used with the virtual scheduler.': 'Nur mit virtuellem Scheduler wirksam.',
  'Rarely needed': 'Selten nötig',
  'Passed to all Kubernetes components.': 'Werden an alle Kubernetes-Komponenten übergeben.',
  'If too low, pods start slowly or not at all.': 'Bei zu wenig starten Pods langsam oder gar nicht.',
  'Empty: Docker Hub.': 'Leer: Docker Hub.',
  'Upgrade one minor version at a time.': 'Nur um je eine Minor-Version erhöhen.',
  'Needed if pods must not run as root.': 'Nötig, wenn Pods nicht als root laufen dürfen.',
  'Leave empty: vCluster generates and stores one.': 'Leer lassen: vCluster erzeugt und speichert eines.',
  'k0s configuration': 'k0s-Konfiguration',
  'Replaces the whole configuration, including storage.':
    'Ersetzt die ganze Konfiguration, auch den Speicher.',
  SQLite: 'SQLite',
  'For kine, the etcd shim in front of SQLite.': 'Für kine, den etcd-Shim vor SQLite.',
  'For a larger quota, use a volume 2.5 times its size.':
    'Für eine höhere Quota ein 2,5-mal so großes Volume verwenden.',
  'Lower values save memory, higher ones disk writes.':
    'Niedrigere Werte sparen Arbeitsspeicher, höhere Schreibzugriffe.',
  'Client Service': 'Client-Service',
  'Control-plane workload annotations': 'Workload-Annotationen',
  'etcd StatefulSet annotations': 'etcd-Annotationen',
  'One host:port. For several members, use a Service.':
    'Ein host:port. Bei mehreren Mitgliedern einen Service verwenden.',
  'Path in the container. Mount it from a Secret.': 'Pfad im Container. Aus einem Secret einbinden.',
  'Client certificate': 'Client-Zertifikat',
  'Client key': 'Client-Schlüssel',
  'The password ends up in a Secret and in the pod log.':
    'Das Passwort landet in einem Secret und im Pod-Log.',
  'The platform creates the database and its user.': 'Die Plattform legt Datenbank und Benutzer an.',
  'An IAM role needs no password.': 'Eine IAM-Rolle braucht kein Passwort.',
  password: 'Passwort',
  'AWS IAM role': 'IAM-Rolle',
  TLS: 'TLS',
  'PostgreSQL connections then verify the host name.': 'PostgreSQL-Verbindungen prüfen dann den Hostnamen.',
  'Set it together with the key.': 'Nur zusammen mit dem Schlüssel.',
  'Set it together with the certificate.': 'Nur zusammen mit dem Zertifikat.',
  'For small databases, limit the connections here.':
    'Bei kleinen Datenbanken hier die Verbindungen begrenzen.',
  'Set by you': 'Von Ihnen gesetzt',
  'Unusual settings': 'Ungewöhnliche Einstellungen',
  'Migrate the data': 'Daten migrieren',
  'Replicas and resources': 'Replikate und Ressourcen',
  'Can fail': 'Darf ausfallen',
  CPU: 'CPU',
  'All serve the API, one leads. SQLite supports only one.':
    'Alle bedienen die API, eines ist Leader. SQLite unterstützt nur eines.',
  'Guaranteed to each pod.': 'Für jeden Pod garantiert.',
  'Above it, the pod is throttled.': 'Darüber wird der Pod gedrosselt.',
  'If too low, the pod is evicted first on full nodes.':
    'Bei zu wenig wird der Pod auf vollen Nodes zuerst verdrängt.',
  'Above it, the container is killed and restarted.': 'Darüber wird der Container beendet und neu gestartet.',
  'Guaranteed to each member.': 'Für jedes Mitglied garantiert.',
  'Above it, the member is throttled.': 'Darüber wird das Mitglied gedrosselt.',
  'CoreDNS replicas': 'CoreDNS-Replikate',
  'Two replicas need two nodes.': 'Zwei Replikate brauchen zwei Nodes.',
  'Ephemeral storage': 'Ephemeral Storage',
  'If too low, the pod is evicted when the disk fills up.':
    'Bei zu wenig wird der Pod verdrängt, wenn die Disk voll wird.',
  'Above it, the pod is evicted.': 'Darüber wird der Pod verdrängt.',
  'Where CoreDNS runs': 'Wo CoreDNS läuft',
  'CoreDNS inside the control plane': 'CoreDNS in der Control Plane',
  'No separate pods. Needs vCluster Platform.': 'Keine eigenen Pods. Braucht vCluster Platform.',
  'Use 1. A value of 0 blocks every drain.': '1 verwenden. Der Wert 0 blockiert jeden Drain.',
  'The full number of replicas blocks every drain.': 'Die volle Zahl der Replikate blockiert jeden Drain.',
  'Evict unhealthy pods': 'Defekte Pods verdrängen',
  'Always: a crashing pod does not block a drain.': 'Immer: Ein abstürzender Pod blockiert keinen Drain.',
  'within budget': 'nach Budget',
  'Extra host manifests': 'Weitere Host-Manifeste',
  'Extra manifests': 'Weitere Manifeste',
  'Created and deleted with the release.': 'Werden mit dem Release erstellt und gelöscht.',
  'Keep replicas apart': 'Replikate trennen',
  'With one node, the second pod stays Pending.': 'Bei nur einem Node bleibt der zweite Pod Pending.',
  'Allows tainted nodes, but does not prefer them.': 'Erlaubt Nodes mit Taints, bevorzugt sie aber nicht.',
  'etcd affinity': 'etcd-Affinität',
  'Replaces the chart default (prefer different nodes).':
    'Ersetzt den Chart-Standard (möglichst verschiedene Nodes).',
  'CoreDNS affinity': 'CoreDNS-Affinität',
  'Persistent volume': 'Volume',
  'Must exist. Cannot be changed later.': 'Muss existieren. Später nicht änderbar.',
  'None: with SQLite, data is lost with the pod.': 'Ohne: Mit SQLite gehen die Daten mit dem Pod verloren.',
  'Use ReadWriteOnce.': 'ReadWriteOnce verwenden.',
  'Shared modes are slower and bring no benefit.': 'Geteilte Modi sind langsamer und bringen keinen Vorteil.',
  'Claim name': 'Name des Claims',
  'Ignored while a volume is claimed above.': 'Wird ignoriert, solange darüber ein Volume angefordert wird.',
  'Control-plane volumes': 'Volumes der Control Plane',
  'For example, Secrets with certificates.': 'Etwa Secrets mit Zertifikaten.',
  'Control-plane mounts': 'Control-Plane-Mounts',
  'etcd mounts': 'etcd-Mounts',
  'Each name must match a volume.': 'Jeder Name muss zu einem Volume passen.',
  'etcd volumes': 'Volumes von etcd',
  'The names data and certs are reserved.': 'Die Namen data und certs sind vergeben.',
  'An empty list breaks the pod.': 'Mit einer leeren Liste startet der Pod nicht.',
  'Mirror the images there first, under the same paths.':
    'Spiegeln Sie die Images zuerst dorthin, unter denselben Pfaden.',
  'Also added to tenant pods.': 'Auch die Pods der Nutzer bekommen sie.',
  'The open-source build exits if a Pro feature is enabled.':
    'Der Open-Source-Build beendet sich bei Pro-Funktionen.',
  'Leave empty to use the version tested with the chart.':
    'Leer lassen für die mit dem Chart getestete Version.',
  'Do not downgrade to an earlier minor version.': 'Kein Downgrade auf eine ältere Minor-Version.',
  'fsGroup makes the volume writable for non-root users.':
    'Mit fsGroup ist das Volume auch ohne root beschreibbar.',
  'With runAsNonRoot, also set runAsUser and runAsGroup.':
    'Mit runAsNonRoot auch runAsUser und runAsGroup setzen.',
  'Inherits nothing from the control plane.': 'Erbt nichts von der Control Plane.',
  'Environment and command': 'Umgebung und Befehl',
  'Usable in selectors. app and release are reserved.':
    'In Selektoren nutzbar. app und release sind vergeben.',
  'Control-plane pod annotations': 'Pod-Annotationen',
  'etcd pod annotations': 'etcd-Pod-Annotationen',
  'Changes restart the pods.': 'Änderungen starten die Pods neu.',
  'etcd pod labels': 'etcd-Pod-Labels',
  'Control-plane workload labels': 'Workload-Labels',
  'Not applied to the pods.': 'Gelten nicht für die Pods.',
  'etcd StatefulSet labels': 'etcd-Labels',
  'None: only the servers below are used.': 'None: Nur die Server darunter werden verwendet.',
  'Tried for short names.': 'Werden bei kurzen Namen probiert.',
  Options: 'Optionen',
  'For names that no DNS server knows.': 'Für Namen, die kein DNS-Server kennt.',
  'Service links for etcd': 'etcd-Service-Links',
  'Failure threshold': 'Fehlerschwelle',
  'Initial delay': 'Anfangsverzögerung',
  'The control plane starts after they finish.': 'Die Control Plane startet erst, wenn sie fertig sind.',
  'Run in every pod and add to its resource usage.':
    'Laufen in jedem Pod und erhöhen dessen Ressourcenbedarf.',
  'Must exist, or no pod starts.': 'Muss existieren, sonst startet kein Pod.',
  'A file on the control-plane volume': 'Datei auf dem Volume des Pods',
  'The API is down while its pod restarts.': 'Die API ist nicht erreichbar, während ihr Pod neu startet.',
  'etcd in its own pods': 'etcd in eigenen Pods',
  'A running cluster can migrate only to embedded etcd.':
    'Ein laufender Cluster kann nur zu eingebettetem etcd migrieren.',
  'etcd inside the control plane': 'etcd in der Control Plane',
  'vCluster Platform': 'vCluster Platform',
  'Each control-plane replica is an etcd member.': 'Jedes Control-Plane-Replikat ist ein etcd-Mitglied.',
  'Your own etcd cluster': 'Ihr etcd-Cluster',
  depends: 'bedingt',
  'its own etcd': 'eigenes etcd',
  'Virtual clusters that share an etcd overwrite each other.':
    'Virtuelle Cluster, die sich ein etcd teilen, überschreiben einander.',
  'Your own MySQL or PostgreSQL': 'Ihr MySQL oder PostgreSQL',
  'a paid licence': 'bezahlte Lizenz',
  'API latency depends on the database.': 'Die API-Latenz hängt von der Datenbank ab.',
}

export const formAntiAffinity: Translations = {
  None: 'Keine',
  Host: 'Host',
  'Use {0}': '{0} verwenden',
  'Use {0} replica': '{0} verwenden',
}

export const formClaims: Translations = {
  none: 'ohne',
  'default class': 'Standardklasse',
}

export const formContext: Translations = {
  Release: 'Release',
  'Host cluster': 'Host-Cluster',
  Install: 'Installation',
  Upgrade: 'Upgrade',
  Namespace: 'Namespace',
  Platform: 'Plattform',
  Licence: 'Lizenz',
  Nodes: 'Nodes',
  Zones: 'Zonen',
  'Enter a major and minor version, such as 1.35 or v1.35.2.':
    'Major- und Minor-Version angeben, etwa 1.35 oder v1.35.2.',
}

export const formDistro: Translations = {
  Deprecated: 'Veraltet',
}

/** The German of the page of a step, its controls and what they refuse. */
export const formFields: Translations = {
  'Helm evaluates {{ }} in this field': 'Helm wertet {{ }} in diesem Feld aus',
  'The manifest preview evaluates it as well, with .Values, .Release, .Chart, .Capabilities, conditions, ranges, variables, definitions, and the functions below. Any other function stops the preview with an error, although Helm itself may support it.':
    'Die Manifest-Vorschau wertet es ebenfalls aus, mit .Values, .Release, .Chart, .Capabilities, Bedingungen, Schleifen, Variablen, Definitionen und den Funktionen unten. Jede andere Funktion bricht die Vorschau mit einem Fehler ab, auch wenn Helm selbst sie unterstützt.',

  Pro: 'Pro',
  'Needs the Pro image and a platform connection; the free tier is enough':
    'Braucht das Pro-Image und eine Verbindung zur Plattform; die kostenlose Stufe genügt',
  'Needs the Pro image and a paid licence': 'Braucht das Pro-Image und eine bezahlte Lizenz',
  deprecated: 'veraltet',

  '{0} (default)': '{0} (Standard)',
  'Not set (default)': 'Nicht gesetzt (Standard)',
  '# default': '# Standard',
  'not set': 'nicht gesetzt',
  empty: 'leer',
  on: 'ein',
  off: 'aus',
  Auto: 'Auto',
  On: 'Ein',
  Off: 'Aus',
  'e.g. {0}': 'z. B. {0}',
  entry: 'Eintrag',
  'Start from the default': 'Vom Standardwert ausgehen',
  'Insert an example': 'Beispiel einfügen',
  'The key {0} appears twice.': 'Der Schlüssel {0} kommt zweimal vor.',
  'This must be a whole number, such as 3.': 'Hier muss eine ganze Zahl stehen, etwa 3.',
  'This must be a number.': 'Hier muss eine Zahl stehen.',
  'This must have at least {0} characters.': 'Mindestens {0} Zeichen sind nötig.',
  'This must match {0}.': 'Der Text muss zu {0} passen.',
  'This is not a valid value.': 'Dieser Wert ist ungültig.',
  'Line 1: this must be a list. Start each entry with "- ".':
    'Zeile 1: Hier muss eine Liste stehen. Jeder Eintrag beginnt mit „- “.',
  'Line 1: this must be a map of settings: "key: value".':
    'Zeile 1: Hier muss eine Map von Einstellungen stehen: „key: value“.',
  'Line 1: this must be a string. Put it in quotes.': 'Zeile 1: Hier muss Text in Anführungszeichen stehen.',
  'Line 1: this must be a whole number.': 'Zeile 1: Hier muss eine ganze Zahl stehen.',
  'Line 1: this must be true or false.': 'Zeile 1: Hier muss true oder false stehen.',
}

export const formPresets: Translations = {
  Cancel: 'Abbrechen',
  Apply: 'Übernehmen',
  'the default': 'Standardwert',

  Footprint: 'Bedarf',
  Now: 'Jetzt',
  Pods: 'Pods',
  'Values file': 'Werte-Datei',
  'Changes to the values file': 'Änderungen an der Werte-Datei',
}

export const formReview: Translations = {
  Findings: 'Befunde',
  'All rules for this chart version were checked.': 'Alle Regeln für diese Chart-Version wurden geprüft.',
  Values: 'Values',
  'All defaults': 'Alles Standard',
  Edit: 'Bearbeiten',
  Install: 'Installation',
  Upgrade: 'Upgrade',
}

/** The German of stores, distributions, intents, platforms and licences. */
export const choices: Translations = {
  'Deployed etcd': 'Bereitgestelltes etcd',

  'Embedded etcd': 'Eingebettetes etcd',

  'External etcd': 'Externes etcd',

  'External database': 'Externe Datenbank',

  Kubernetes: 'Kubernetes',
  'Upstream Kubernetes. The default, and the only distribution since chart 0.33.':
    'Upstream-Kubernetes. Der Standard und seit Chart 0.33 die einzige Distribution.',
  k3s: 'k3s',
  'A single small binary. Only for virtual clusters that already run it; charts 0.25 to 0.32 can migrate them to Kubernetes.':
    'Ein einzelnes kleines Binary. Nur für virtuelle Cluster, die es schon nutzen; Charts 0.25 bis 0.32 können sie zu Kubernetes migrieren.',
  k0s: 'k0s',
  'A single binary. Only for virtual clusters that already run it; they cannot be migrated.':
    'Ein einzelnes Binary. Nur für virtuelle Cluster, die es schon nutzen; sie lassen sich nicht migrieren.',

  Development: 'Entwicklung',
  'Downtime and data loss are tolerable. Availability warnings are hidden.':
    'Ausfälle und Datenverlust sind vertretbar. Warnungen zur Verfügbarkeit sind ausgeblendet.',
  Staging: 'Staging',
  'It shows whether production will work, so it is checked like production.':
    'Zeigt, ob die Produktion funktionieren wird, und wird daher ebenso geprüft.',
  Production: 'Produktion',
  'People depend on it. Single points of failure and data risks are reported.':
    'Andere sind darauf angewiesen. Single Points of Failure und Risiken für Daten werden gemeldet.',

  'On premises': 'On-Premises',

  None: 'Keine',
  'Not connected to vCluster Platform: open-source features only.':
    'Nicht mit vCluster Platform verbunden: nur Open-Source-Funktionen.',
  'Free tier': 'Kostenlose Stufe',
  'Connected to vCluster Platform. Includes embedded etcd, private nodes and other free features.':
    'Mit vCluster Platform verbunden. Enthält eingebettetes etcd, Private Nodes und andere kostenlose Funktionen.',
  Paid: 'Bezahlt',
  'A paid plan, for example for external databases.': 'Ein bezahlter Tarif, etwa für externe Datenbanken.',
}

export const formats: Translations = {
  'Enter a name.': 'Hier fehlt ein Name.',
  'A name can have at most 63 characters; this one has {0}.':
    'Ein Name darf höchstens 63 Zeichen haben; dieser hat {0}.',
  'A name can have at most 253 characters; this one has {0}.':
    'Ein Name darf höchstens 253 Zeichen haben; dieser hat {0}.',
  'A name cannot contain capital letters.': 'Ein Name darf keine Großbuchstaben enthalten.',
  'A name can contain only lowercase letters, digits and hyphens.':
    'Ein Name darf nur Kleinbuchstaben, Ziffern und Bindestriche enthalten.',
  'A name can contain only lowercase letters, digits, hyphens and dots.':
    'Ein Name darf nur Kleinbuchstaben, Ziffern, Bindestriche und Punkte enthalten.',
  'A name must start and end with a letter or digit.':
    'Ein Name muss mit einem Buchstaben oder einer Ziffer beginnen und enden.',
  'Each part between dots must start and end with a letter or digit.':
    'Jeder Teil zwischen Punkten muss mit einem Buchstaben oder einer Ziffer beginnen und enden.',
  'This name must start with a letter.': 'Dieser Name muss mit einem Buchstaben beginnen.',

  'Enter a duration, such as 15s or 1m30s.': 'Hier fehlt eine Dauer wie 15s oder 1m30s.',
  'A duration needs a unit: {0}s, {1}m or {2}h.': 'Eine Dauer braucht eine Einheit: {0}s, {1}m oder {2}h.',
  'A duration consists only of numbers with units, such as 15s, 1m30s or 1.5h.':
    'Eine Dauer besteht nur aus Zahlen mit Einheiten, etwa 15s, 1m30s oder 1.5h.',
  '"{0}" is not a valid unit; use h, m, s or ms.':
    '„{0}“ ist keine gültige Einheit; möglich sind h, m, s und ms.',
  'This duration is too long.': 'Diese Dauer ist zu lang.',

  'Remove the slash at the end.': 'Den Schrägstrich am Ende weglassen.',
  'Enter an image, such as loft-sh/vcluster-pro.': 'Hier fehlt ein Image wie loft-sh/vcluster-pro.',
  'An image name can have at most 255 characters; this one has {0}.':
    'Ein Image-Name darf höchstens 255 Zeichen haben; dieser hat {0}.',
  'Omit the scheme.': 'Das Schema (https://) weglassen.',
  'Enter the image without digest.': 'Das Image ohne Digest angeben.',
  'Enter the image without tag; the tag has its own field.':
    'Das Image ohne Tag angeben; das Tag hat ein eigenes Feld.',
  'An image name cannot contain capital letters.': 'Ein Image-Name darf keine Großbuchstaben enthalten.',
  'An image name cannot have an empty part between slashes.':
    'Ein Image-Name darf zwischen Schrägstrichen keinen leeren Teil haben.',
  'Each part of an image name can contain lowercase letters and digits, separated by single dots, underscores or hyphens.':
    'Jeder Teil eines Image-Namens darf Kleinbuchstaben und Ziffern enthalten, getrennt durch einzelne Punkte, Unterstriche oder Bindestriche.',
  'Enter a tag, such as 1.2.3.': 'Hier fehlt ein Tag wie 1.2.3.',
  'A tag can have at most 128 characters; this one has {0}.':
    'Ein Tag darf höchstens 128 Zeichen haben; dieses hat {0}.',
  'Enter only the tag, without image name or digest.': 'Nur das Tag angeben, ohne Image-Namen und Digest.',
  'A tag can contain only letters, digits, underscores, dots and hyphens.':
    'Ein Tag darf nur Buchstaben, Ziffern, Unterstriche, Punkte und Bindestriche enthalten.',
  'A tag must start with a letter, digit or underscore.':
    'Ein Tag muss mit einem Buchstaben, einer Ziffer oder einem Unterstrich beginnen.',

  'Enter a whole number such as 2, or a percentage such as 50%.':
    'Eine ganze Zahl wie 2 oder einen Prozentsatz wie 50% angeben.',
  'A percentage is a whole number and a percent sign, such as 50%.':
    'Ein Prozentsatz ist eine ganze Zahl mit Prozentzeichen, etwa 50%.',
  'A percentage is at most 100%.': 'Ein Prozentsatz ist höchstens 100%.',

  'A key can have at most one slash.': 'Ein Schlüssel darf höchstens einen Schrägstrich haben.',
  'The part before the slash must be a domain. {0}': 'Vor dem Schrägstrich muss eine Domain stehen. {0}',
  'Enter a key.': 'Hier fehlt ein Schlüssel.',
  'A key can have at most 63 characters after the slash; this one has {0}.':
    'Ein Schlüssel darf nach dem Schrägstrich höchstens 63 Zeichen haben; dieser hat {0}.',
  'A key can contain only letters, digits, hyphens, underscores and dots.':
    'Ein Schlüssel darf nur Buchstaben, Ziffern, Bindestriche, Unterstriche und Punkte enthalten.',
  'A key must start and end with a letter or digit.':
    'Ein Schlüssel muss mit einem Buchstaben oder einer Ziffer beginnen und enden.',
  'A label value can have at most 63 characters; this one has {0}.':
    'Ein Label-Wert darf höchstens 63 Zeichen haben; dieser hat {0}.',
  'A label value can contain only letters, digits, hyphens, underscores and dots.':
    'Ein Label-Wert darf nur Buchstaben, Ziffern, Bindestriche, Unterstriche und Punkte enthalten.',
  'A label value must start and end with a letter or digit.':
    'Ein Label-Wert muss mit einem Buchstaben oder einer Ziffer beginnen und enden.',

  'Enter a whole number.': 'Hier fehlt eine ganze Zahl.',
  'This number must not be negative.': 'Diese Zahl darf nicht negativ sein.',
  'This must be a whole number.': 'Hier muss eine ganze Zahl in Ziffern stehen.',
  'This number is too large.': 'Diese Zahl ist zu groß.',
  'A port is a number from 1 to 65535.': 'Ein Port ist eine Zahl von 1 bis 65535.',
  'This number must be 1 or more.': 'Diese Zahl muss mindestens 1 sein.',

  'Enter a quantity, such as 5Gi or 200m.': 'Hier fehlt eine Mengenangabe wie 5Gi oder 200m.',
  'Remove the spaces around the quantity.': 'Die Leerzeichen vor und nach der Mengenangabe entfernen.',
  'A quantity is a number with an optional unit and no space, such as 5Gi, 200m or 1.5.':
    'Eine Mengenangabe ist eine Zahl, optional mit Einheit, ohne Leerzeichen, etwa 5Gi, 200m oder 1.5.',
  'This quantity is too large.': 'Diese Mengenangabe ist zu groß.',
  'This quantity must not be negative.': 'Diese Mengenangabe darf nicht negativ sein.',
  '"{0}" is not a valid unit; use m, k, M, G, T or Ki, Mi, Gi, Ti.':
    '„{0}“ ist keine gültige Einheit; möglich sind m, k, M, G, T und Ki, Mi, Gi, Ti.',
  'Did you mean {0}?': 'Meinten Sie {0}?',

  'Enter a registry, such as registry.example.com.': 'Hier fehlt eine Registry wie registry.example.com.',
  'Omit the scheme: a registry is only a host.':
    'Das Schema (https://) weglassen: Eine Registry ist nur ein Host.',
  'The part after the colon must be a port. {0}': 'Nach dem Doppelpunkt muss ein Port stehen. {0}',
  'A host can contain only letters, digits and hyphens between dots.':
    'Ein Host darf zwischen den Punkten nur Buchstaben, Ziffern und Bindestriche enthalten.',
  'Each part of a host must start and end with a letter or digit.':
    'Jeder Teil eines Hosts muss mit einem Buchstaben oder einer Ziffer beginnen und enden.',
  'Namespace of the Secret': 'Namespace des Secrets',
  'etcd access modes': 'Zugriffsmodi von etcd',
  'Control-plane access modes': 'Zugriffsmodi der Control Plane',
  'Control-plane claim templates': 'Claim-Vorlagen der Control Plane',
  'etcd claim templates': 'Claim-Vorlagen von etcd',
}
