import type { Translations } from '../../index.ts'

export const common: Translations = {
  'Control plane': 'Control Plane',
  Labels: 'Labels',
  Annotations: 'Annotationen',
  Image: 'Image',
  Availability: 'Verfügbarkeit',
  Persistence: 'Persistenz',
  'Volume claim': 'Volume-Claim',
  'Pod metadata': 'Pod-Metadaten',
  Scheduling: 'Scheduling',
  Security: 'Sicherheit',
  Resources: 'Ressourcen',
  Limits: 'Limits',
  Volume: 'Volume',
  'Mount path': 'Mount-Pfad',
  Value: 'Wert',
  'IP address': 'IP-Adresse',
  'Startup probe': 'Startup-Probe',
  'Readiness probe': 'Readiness-Probe',
  'Liveness probe': 'Liveness-Probe',
  'Pod security context': 'Security-Context des Pods',
  'Container security context': 'Security-Context des Containers',
  'Service spec': 'Spec des Service',
  Service: 'Service',
  'Host name': 'Hostname',
  'API version': 'API-Version',
  Gateways: 'Gateways',
  Port: 'Port',
  Advanced: 'Erweitert',
  Server: 'Server',
  'Extra arguments': 'Zusätzliche Argumente',
  'Pull policy': 'Pull-Policy',
  'Node selector': 'Node-Selektor',
  'Priority class': 'PriorityClass',
  'Environment variables': 'Umgebungsvariablen',
  'kube-vip': 'kube-vip',
  Gateway: 'Gateway',
  Configuration: 'Konfiguration',
  'Service account': 'Service-Account',
  Name: 'Name',
  Secret: 'Secret',
  Bundle: 'Bundle',
  'Bundle repository': 'Bundle-Repository',
  'URL to download the Kubernetes binaries from.':
    'URL, von der die Kubernetes-Binaries heruntergeladen werden.',
  'Automatic nodes': 'Automatische Nodes',
  Provider: 'Provider',
  Number: 'Anzahl',
  Condition: 'Bedingung',
  Operator: 'Operator',
  Values: 'Values',
  containerd: 'containerd',
  'Skip verification': 'Prüfung überspringen',
  Credentials: 'Zugangsdaten',
  User: 'Benutzer',
  'User name for the registry.': 'Benutzername für die Registry.',
  Password: 'Passwort',
  'Password for the registry. Stored in plain text in the values file.':
    'Passwort für die Registry. Es steht im Klartext in der Werte-Datei.',
  'Keep pods without a matching toleration off the node that joins.':
    'Halten Pods ohne passende Toleration vom beitretenden Node fern.',
  'One taint of the node that joins.': 'Ein Taint des beitretenden Nodes.',
  'To the host': 'Zum Host',
  From: 'Von',
  'From the host': 'Vom Host',
  Namespace: 'Namespace',
  Target: 'Ziel',
  'Host namespace': 'Host-Namespace',
  Rule: 'Regel',
  Source: 'Quelle',
  Pods: 'Pods',
  Namespaces: 'Namespaces',
  'Selects only namespaces with all of these labels.': 'Wählt nur Namespaces mit allen diesen Labels aus.',
  'Selects only namespaces whose labels meet all of these conditions.':
    'Wählt nur Namespaces aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of namespaces.': 'Eine Bedingung für ein Label von Namespaces.',
  'IP range': 'IP-Bereich',
  CIDR: 'CIDR',
  Exceptions: 'Ausnahmen',
  'Parts of the range that stay blocked.': 'Teile des Bereichs, die gesperrt bleiben.',
  Ports: 'Ports',
  Kind: 'Art',
  Metadata: 'Metadaten',
  Webhooks: 'Webhooks',
  Rules: 'Regeln',
  Timeout: 'Timeout',
  URL: 'URL',
  Path: 'Pfad',
  Sync: 'Synchronisierung',
  'Objects that are synced from the virtual cluster to the host cluster.':
    'Objekte, die vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  Secrets: 'Secrets',
  'Sync Secrets': 'Secrets synchronisieren',
  Patches: 'Patches',
  'Rules that change single fields of Secrets during sync.':
    'Regeln, die einzelne Felder von Secrets beim Synchronisieren ändern.',
  Patch: 'Patch',
  Field: 'Feld',
  'Name path': 'Pfad des Namens',
  'Namespace path': 'Pfad des Namespace',
  ConfigMaps: 'ConfigMaps',
  'Sync ConfigMaps': 'ConfigMaps synchronisieren',
  'Rules that change single fields of ConfigMaps during sync.':
    'Regeln, die einzelne Felder von ConfigMaps beim Synchronisieren ändern.',
  Endpoints: 'Endpoints',
  StorageClasses: 'StorageClasses',
  'Sync StorageClasses': 'StorageClasses synchronisieren',
  'Rules that change single fields of StorageClasses during sync.':
    'Regeln, die einzelne Felder von StorageClasses beim Synchronisieren ändern.',
  PriorityClasses: 'PriorityClasses',
  'Sync PriorityClasses': 'PriorityClasses synchronisieren',
  'Rules that change single fields of PriorityClasses during sync.':
    'Regeln, die einzelne Felder von PriorityClasses beim Synchronisieren ändern.',
  Mappings: 'Zuordnungen',
  'By name': 'Nach Namen',
  'Labels added to the namespaces that are created in the host cluster.':
    'Labels für die Namespaces, die im Host-Cluster erstellt werden.',
  'Custom resources': 'Custom Resources',
  'Custom resource': 'Custom Resource',
  'Sync this resource': 'Diese Ressource synchronisieren',
  Scope: 'Scope',
  'Rules that change single fields of these objects during sync.':
    'Regeln, die einzelne Felder dieser Objekte beim Synchronisieren ändern.',
  Repository: 'Repository',
  'Sync Gateways': 'Gateways synchronisieren',
  'Rules that change single fields of Gateways during sync.':
    'Regeln, die einzelne Felder von Gateways beim Synchronisieren ändern.',
  Nodes: 'Nodes',
  Selector: 'Selektor',
  Role: 'Role',
  'Extra rules': 'Zusätzliche Regeln',
  ClusterRole: 'ClusterRole',
  'Metrics server': 'Metrics Server',
  'Argo CD': 'Argo CD',
  'When a node pulls the image: IfNotPresent, Always or Never.':
    'Wann ein Node das Image lädt: IfNotPresent, Always oder Never.',
  'Load balancer': 'Load Balancer',
  'Node port': 'Node-Port',
  Schedule: 'Zeitplan',
  Parameters: 'Parameter',
  Arguments: 'Argumente',
  'API groups': 'API-Gruppen',
  Verbs: 'Verben',
  Optional: 'Optional',
  Project: 'Projekt',
  'Time zone': 'Zeitzone',
  Volumes: 'Volumes',
  Version: 'Version',
}

export const general: Translations = {
  Telemetry: 'Telemetrie',
  'Usage data that the control plane sends.': 'Nutzungsdaten, die die Control Plane sendet.',
  'Send usage data': 'Nutzungsdaten senden',
  'Lets the control plane send usage data. Turn it off if there is no internet access.':
    'Die Control Plane sendet Nutzungsdaten. Ohne Internetzugang ausschalten.',
  Creator: 'Ersteller',
  'Tool that created the virtual cluster, as reported in usage data. The tool sets this itself.':
    'Tool, das den virtuellen Cluster erstellt hat, wie in den Nutzungsdaten gemeldet. Das Tool setzt diesen Wert selbst.',
  Machine: 'Maschine',
  'Identifier of the machine that created it, as reported in usage data.':
    'Kennung der Maschine, die den virtuellen Cluster erstellt hat, wie in den Nutzungsdaten gemeldet.',
  'Platform user': 'Plattform-Benutzer',
  'Identifier of the platform user, as reported in usage data.':
    'Kennung des Plattform-Benutzers, wie in den Nutzungsdaten gemeldet.',
  'Platform instance': 'Plattform-Instanz',
  'Identifier of the platform, as reported in usage data.':
    'Kennung der Plattform, wie in den Nutzungsdaten gemeldet.',
  Logging: 'Logging',
  'Log format of the control plane.': 'Log-Format der Control Plane.',
  'Format of the log lines: console for people, json for log collectors.':
    'Format der Log-Zeilen: console für Menschen, json für Log-Collectors.',
  'Log file': 'Log-Datei',
  'A log file that sidecars can read.': 'Eine Log-Datei, die Sidecars lesen können.',
  'Write a log file': 'Log-Datei schreiben',
  'Also writes the log to the volume vcluster-logs, which sidecars can mount. Uses up to 600Mi.':
    'Schreibt das Log auch in das Volume vcluster-logs, das Sidecars einbinden können. Belegt bis zu 600Mi.',
  'Global values': 'Globale Werte',
  'Values that a parent chart shares with its subcharts. This chart does not read them.':
    'Werte, die ein übergeordnetes Chart mit seinen Subcharts teilt. Dieses Chart wertet sie nicht aus.',
  'Pro (older key)': 'Pro (älterer Schlüssel)',
  'Adds permissions for the platform to the ClusterRole. It does not enable any features.':
    'Fügt der ClusterRole Rechte für die Plattform hinzu. Schaltet keine Funktionen ein.',
  'Service addresses (older key)': 'Service-Adressen (älterer Schlüssel)',
  'Older key for the Service address range.': 'Älterer Schlüssel für den Adressbereich der Services.',
}

export const networking: Translations = {
  Networking: 'Netzwerk',
  'Address ranges, DNS, and Services shared with the host cluster.':
    'Adressbereiche, DNS und mit dem Host-Cluster geteilte Services.',
  'Address range of pods on private nodes. It must not overlap with other networks in use.':
    'Adressbereich der Pods auf privaten Nodes. Er darf sich nicht mit anderen genutzten Netzen überschneiden.',
  'Address range of Services, for private nodes or if the range of the host cluster cannot be detected.':
    'Adressbereich der Services, für private Nodes oder wenn sich der Bereich des Host-Clusters nicht ermitteln lässt.',
  'Services that are replicated between the host cluster and the virtual cluster.':
    'Services, die zwischen Host-Cluster und virtuellem Cluster repliziert werden.',
  'One Service of the virtual cluster and the name of its copy.':
    'Ein Service des virtuellen Clusters und der Name seiner Kopie.',
  'Service in the virtual cluster, as namespace/name.': 'Service im virtuellen Cluster, als Namespace/Name.',
  To: 'Nach',
  'Name of the copy, which is created in the host namespace of the virtual cluster.':
    'Name der Kopie, die im Host-Namespace des virtuellen Clusters erstellt wird.',
  'One Service in the host cluster and where it is copied to.':
    'Ein Service des Host-Clusters und das Ziel seiner Kopie.',
  'Service in the host cluster, as namespace/name. Without a namespace, the host namespace of the virtual cluster is used.':
    'Service im Host-Cluster, als Namespace/Name. Ohne Namespace gilt der Host-Namespace des virtuellen Clusters.',
  'The copy in the virtual cluster, as namespace/name.':
    'Die Kopie im virtuellen Cluster, als Namespace/Name.',
  'DNS rules': 'DNS-Regeln',
  'DNS names that resolve to something else. Needs CoreDNS inside the control plane.':
    'DNS-Namen, die zu einem anderen Ziel aufgelöst werden. Erfordert CoreDNS in der Control Plane.',
  'DNS rule': 'DNS-Regel',
  'A host name, Service or namespace of the virtual cluster, and what it resolves to.':
    'Ein Hostname, Service oder Namespace des virtuellen Clusters und das Ziel, zu dem er aufgelöst wird.',
  'Host name that the rule matches.': 'Hostname, für den die Regel gilt.',
  'Service in the virtual cluster that the rule matches, as namespace/name.':
    'Service im virtuellen Cluster, für den die Regel gilt, als Namespace/Name.',
  'Namespace in the virtual cluster whose Services the rule matches.':
    'Namespace im virtuellen Cluster, für dessen Services die Regel gilt.',
  'What the name resolves to.': 'Ziel, zu dem der Name aufgelöst wird.',
  'Resolves to another host name.': 'Wird zu einem anderen Hostnamen aufgelöst.',
  'Resolves to a fixed IP address.': 'Wird zu einer festen IP-Adresse aufgelöst.',
  'Host Service': 'Host-Service',
  'Resolves to a Service in the host cluster, as namespace/name.':
    'Wird zu einem Service im Host-Cluster aufgelöst, als Namespace/Name.',
  'Resolves to the Services in a host cluster namespace.':
    'Wird zu den Services in einem Namespace des Host-Clusters aufgelöst.',
  'Service of another virtual cluster': 'Service eines anderen virtuellen Clusters',
  'Resolves to a Service in another virtual cluster: host namespace/virtual cluster/namespace/name.':
    'Wird zu einem Service in einem anderen virtuellen Cluster aufgelöst: Host-Namespace/virtueller Cluster/Namespace/Name.',
  'Cluster domain, host cluster DNS and access to kubelets.':
    'Cluster-Domain, DNS des Host-Clusters und Zugriff auf Kubelets.',
  'Cluster domain': 'Cluster-Domain',
  'Domain suffix of Service names in the virtual cluster.':
    'Domain-Suffix der Service-Namen im virtuellen Cluster.',
  'Forwards unknown names to the host cluster DNS, so that host Services resolve as name.namespace.':
    'Leitet unbekannte Namen an das DNS des Host-Clusters weiter, sodass dessen Services als Name.Namespace auflösbar sind.',
  'Kubelet proxy': 'Kubelet-Proxy',
  'How tools in the virtual cluster reach kubelets for metrics of their own pods.':
    'Wie Tools im virtuellen Cluster die Kubelets erreichen, um Metriken ihrer eigenen Pods abzufragen.',
  'Gives nodes a host name that routes through the control plane. Some tools need an IP address instead.':
    'Gibt Nodes einen Hostnamen, der über die Control Plane führt. Manche Tools brauchen stattdessen eine IP-Adresse.',
  'Creates a Service for each node in the host cluster. Its IP represents the node and routes through the control plane.':
    'Erstellt für jeden Node einen Service im Host-Cluster. Dessen IP steht für den Node und führt über die Control Plane.',
}

export const policiesCentralAdmission: Translations = {
  'Central admission': 'Zentrale Admission',
  'Admission webhooks of the host cluster that also apply in the virtual cluster and cannot be changed there.':
    'Admission-Webhooks des Host-Clusters, die auch im virtuellen Cluster gelten und dort nicht geändert werden können.',
  'Webhooks: validating': 'Webhooks: validierend',
  'Configurations of webhooks that reject objects of the virtual cluster.':
    'Konfigurationen von Webhooks, die Objekte des virtuellen Clusters ablehnen.',
  'One configuration with its validating webhooks.': 'Eine Konfiguration mit ihren validierenden Webhooks.',
  'Operations and resources that the webhook may reject.':
    'Operationen und Ressourcen, die der Webhook ablehnen darf.',
  'Webhooks: mutating': 'Webhooks: ändernd',
  'Configurations of webhooks that change or reject objects of the virtual cluster.':
    'Konfigurationen von Webhooks, die Objekte des virtuellen Clusters ändern oder ablehnen.',
  'One configuration with its mutating webhooks.': 'Eine Konfiguration mit ihren ändernden Webhooks.',
  'Operations and resources that the webhook may change or reject.':
    'Operationen und Ressourcen, die der Webhook ändern oder ablehnen darf.',
  Reinvocation: 'Erneuter Aufruf',
  'With IfNeeded, the webhook is called again if later webhooks change the object. The default is Never.':
    'Mit IfNeeded wird der Webhook erneut aufgerufen, wenn spätere Webhooks das Objekt ändern. Standardwert ist Never.',
}

export const policiesLimits: Translations = {
  Policies: 'Policies',
  'Limits on what the virtual cluster can use, reach and run.':
    'Was der virtuelle Cluster nutzen, erreichen und ausführen darf.',
  'Pod security standard': 'Pod-Security-Standard',
  'Limit range': 'LimitRange',
  'Default requests and limits for containers in the host namespace.':
    'Standard-Requests und -Limits für Container im Host-Namespace.',
  'Create a LimitRange': 'LimitRange erstellen',
  'Also applies to the control plane. With auto, it is created if the resource quota is on.':
    'Gilt auch für die Control Plane. Mit auto wird sie erstellt, wenn die ResourceQuota eingeschaltet ist.',
  'Default limits': 'Standard-Limits',
  'Limits for containers that do not set any, by resource.':
    'Limits für Container ohne eigene Limits, je Ressource.',
  'Default requests': 'Standard-Requests',
  'Requests for containers that do not set any, by resource.':
    'Requests für Container ohne eigene Requests, je Ressource.',
  'Containers with higher limits are rejected.': 'Container mit höheren Limits werden abgelehnt.',
  'Containers with lower requests are rejected.': 'Container mit niedrigeren Requests werden abgelehnt.',
  'Labels added to the built-in ones of the LimitRange.': 'Zusätzliche Labels der LimitRange.',
  'Annotations of the LimitRange. Global annotations with the same key override them.':
    'Annotationen der LimitRange. Globale Annotationen mit gleichem Schlüssel haben Vorrang.',
  'Resource quota': 'ResourceQuota',
  'How much the whole host namespace can use.': 'Wie viel der ganze Host-Namespace nutzen darf.',
  'Create a ResourceQuota': 'ResourceQuota erstellen',
  Quota: 'Quota',
  Scopes: 'Scopes',
  'Restricts the quota to pods with all of these properties, such as BestEffort.':
    'Beschränkt die Quota auf Pods mit allen diesen Eigenschaften, etwa BestEffort.',
  'Scope selector': 'Scope-Selektor',
  'Restricts the quota to pods that meet conditions, such as a priority class.':
    'Beschränkt die Quota auf Pods, die bestimmte Bedingungen erfüllen, etwa eine PriorityClass.',
  'Labels added to the built-in ones of the ResourceQuota.': 'Zusätzliche Labels der ResourceQuota.',
  'Annotations of the ResourceQuota. Global annotations with the same key override them.':
    'Annotationen der ResourceQuota. Globale Annotationen mit gleichem Schlüssel haben Vorrang.',
}

export const policiesNetworkPolicy: Translations = {
  'Network policy': 'NetworkPolicy',
  'Which traffic of the control plane and workloads is allowed in the host cluster.':
    'Welcher Verkehr von Control Plane und Workloads im Host-Cluster erlaubt ist.',
  'Isolate the network': 'Netzwerk isolieren',
  'Fallback DNS server': 'Ersatz-DNS-Server',
  'DNS server that CoreDNS uses if the host cluster DNS does not respond.':
    'DNS-Server, den CoreDNS nutzt, wenn das DNS des Host-Clusters nicht antwortet.',
  'Labels added to the network policies.': 'Zusätzliche Labels für die NetworkPolicies.',
  'Annotations of the network policies. Global annotations with the same key override them.':
    'Annotationen der NetworkPolicies. Globale Annotationen mit gleichem Schlüssel haben Vorrang.',
  'Additional rules for the control plane.': 'Zusätzliche Regeln für die Control Plane.',
  'Rules that allow more traffic to the control plane.':
    'Regeln, die mehr Verkehr zur Control Plane erlauben.',
  'Pods and addresses that are allowed in. Empty means all of them.':
    'Pods und Adressen, von denen Verkehr erlaubt ist. Leer bedeutet alle.',
  'Pods that are allowed in, by their labels.': 'Pods, von denen Verkehr erlaubt ist, nach ihren Labels.',
  'Selects only pods with all of these labels.': 'Wählt nur Pods mit allen diesen Labels aus.',
  'Selects only pods whose labels meet all of these conditions.':
    'Wählt nur Pods aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of pods.': 'Eine Bedingung für ein Label von Pods.',
  'Namespaces whose pods are allowed in, by their labels.':
    'Namespaces, von deren Pods Verkehr erlaubt ist, nach ihren Labels.',
  'Addresses that are allowed in; not together with selectors.':
    'Adressen, von denen Verkehr erlaubt ist; nicht zusammen mit Selektoren.',
  'Rules that allow the control plane to reach more destinations.':
    'Regeln, mit denen die Control Plane mehr Ziele erreichen kann.',
  'Pods and addresses that are reachable. Empty means all of them.':
    'Pods und Adressen, die erreichbar sind. Leer bedeutet alle.',
  'Pods that are reachable, by their labels.': 'Pods, die erreichbar sind, nach ihren Labels.',
  'Namespaces whose pods are reachable, by their labels.':
    'Namespaces, deren Pods erreichbar sind, nach ihren Labels.',
  'Addresses that are reachable; not together with selectors.':
    'Adressen, die erreichbar sind; nicht zusammen mit Selektoren.',
  Workloads: 'Workloads',
  'Additional rules for the pods of the virtual cluster.':
    'Zusätzliche Regeln für die Pods des virtuellen Clusters.',
  'Rules that allow more traffic to workloads.': 'Regeln, die mehr Verkehr zu Workloads erlauben.',
  'Rules that allow workloads to reach more destinations.':
    'Regeln, mit denen Workloads mehr Ziele erreichen können.',
  'Public destinations': 'Öffentliche Ziele',
  'What workloads can reach outside the host cluster.':
    'Was Workloads außerhalb des Host-Clusters erreichen dürfen.',
  'Allows workloads to reach public addresses. If off, only the egress rules apply.':
    'Erlaubt Workloads, öffentliche Adressen zu erreichen. Wenn ausgeschaltet, gelten nur die Egress-Regeln.',
  'Address range that workloads can reach. The default is any address.':
    'Adressbereich, den Workloads erreichen dürfen. Standardmäßig jede Adresse.',
  'Parts of the range that stay blocked. The default is private networks.':
    'Teile des Bereichs, die gesperrt bleiben. Standardmäßig private Netze.',
  'Outgoing connections': 'Ausgehende Verbindungen',
  'What workloads can reach outside the virtual cluster.':
    'Was Workloads außerhalb des virtuellen Clusters erreichen dürfen.',
  'Addresses that workloads can reach.': 'Adressen, die Workloads erreichen dürfen.',
  'Address range that workloads can reach.': 'Adressbereich, den Workloads erreichen dürfen.',
  'Reach the platform': 'Plattform erreichen',
  'Allows the control plane to reach platform pods in any namespace.':
    'Erlaubt der Control Plane, Pods der Plattform in jedem Namespace zu erreichen.',
  'Control-plane affinity': 'Regeln für die Control Plane',
  'Egress rules that allow more traffic from the control plane, for example to an external database.':
    'Egress-Regeln, die der Control Plane mehr Verkehr erlauben, etwa zu einer externen Datenbank.',
  'Egress rules that allow more traffic from workloads.':
    'Egress-Regeln, die Workloads mehr ausgehenden Verkehr erlauben.',
}

export const rbac: Translations = {
  RBAC: 'RBAC',
  'Permissions of the control plane in the host cluster.': 'Rechte der Control Plane im Host-Cluster.',
  'Permissions in the host namespace of the virtual cluster.':
    'Rechte im Host-Namespace des virtuellen Clusters.',
  'Create the Role': 'Role erstellen',
  'Creates the Role and its binding. If off, you must grant these permissions yourself.':
    'Erstellt die Role und ihr RoleBinding. Wenn ausgeschaltet, müssen Sie diese Rechte selbst vergeben.',
  'Rules added to those that the chart creates in the Role.':
    'Zusätzliche Regeln neben denen, die das Chart in der Role erstellt.',
  'Custom rules': 'Eigene Regeln',
  'Replaces all rules of the Role, including extra rules. Features then lack any permission that you do not list.':
    'Ersetzt alle Regeln der Role, auch die zusätzlichen. Funktionen fehlen dann alle Rechte, die Sie nicht aufführen.',
  'Permissions in the whole host cluster.': 'Rechte im ganzen Host-Cluster.',
  'Create the ClusterRole': 'ClusterRole erstellen',
  'With auto, it is created if a feature needs it. If off, such features fail unless you grant the permissions.':
    'Mit auto wird sie erstellt, wenn eine Funktion sie braucht. Wenn ausgeschaltet, scheitern solche Funktionen, sofern Sie die Rechte nicht selbst vergeben.',
  'Rules added to those that the chart creates in the ClusterRole.':
    'Zusätzliche Regeln neben denen, die das Chart in der ClusterRole erstellt.',
  'Replaces all rules of the ClusterRole, including extra rules. Features then lack any permission that you do not list.':
    'Ersetzt alle Regeln der ClusterRole, auch die zusätzlichen. Funktionen fehlen dann alle Rechte, die Sie nicht aufführen.',
  'Rules for volume snapshots': 'Regeln für Volume-Snapshots',
  'Permissions that volume snapshots need.': 'Rechte, die Volume-Snapshots brauchen.',
  'Adds permissions for volume snapshots. With auto, they are omitted for private nodes. Chart 0.36 rejects it.':
    'Fügt Rechte für Volume-Snapshots hinzu. Mit auto entfallen sie bei privaten Nodes. Chart 0.36 lehnt es ab.',
}

export const autoNodes: Translations = {
  'Nodes that a platform node provider creates for the virtual cluster.':
    'Nodes, die ein Node-Provider der Plattform für den virtuellen Cluster erstellt.',
  'Provider with pools': 'Provider mit Pools',
  'One node provider and its node pools.': 'Ein Node-Provider und seine Node-Pools.',
  'Name of the node provider. Each provider can be used only once.':
    'Name des Node-Providers. Jeder Provider darf nur einmal vorkommen.',
  Properties: 'Eigenschaften',
  'Provider settings by name, such as a region.': 'Provider-Einstellungen nach Namen, etwa eine Region.',
  'Provider settings for the nodes in this pool, by name.':
    'Provider-Einstellungen für die Nodes dieses Pools, nach Namen.',
  'Static pools': 'Statische Pools',
  'Pools with a fixed number of nodes.': 'Pools mit fester Anzahl von Nodes.',
  'Static pool': 'Statischer Pool',
  'One pool with a fixed number of nodes.': 'Ein Pool mit fester Anzahl von Nodes.',
  'Number of nodes in the pool.': 'Anzahl der Nodes im Pool.',
  'Unique name of the pool.': 'Eindeutiger Name des Pools.',
  Profile: 'Profil',
  'Platform node profile for the nodes in the pool.': 'Node-Profil der Plattform für die Nodes des Pools.',
  'Node labels': 'Node-Labels',
  'Labels for the nodes in the pool.': 'Labels für die Nodes des Pools.',
  'Termination grace period': 'Frist beim Entfernen',
  'How long a node is drained before its remaining pods are deleted, regardless of disruption budgets.':
    'Wie lange der Drain eines Nodes dauern darf, bevor seine übrigen Pods trotz PodDisruptionBudgets gelöscht werden.',
  'Keep pods without a matching toleration off nodes in the pool.':
    'Halten Pods ohne passende Toleration von Nodes des Pools fern.',
  'One taint of nodes in the pool.': 'Ein Taint der Nodes des Pools.',
  'Dynamic pools': 'Dynamische Pools',
  'Pools that Karpenter scales with the pods that need nodes.':
    'Pools, die Karpenter nach dem Bedarf der Pods skaliert.',
  'Dynamic pool': 'Dynamischer Pool',
  'One pool that scales with the pods that need nodes.':
    'Ein Pool, der nach dem Bedarf der Pods skaliert wird.',
  'Maximum resources of the whole pool, by resource, such as cpu.':
    'Obergrenze für den ganzen Pool, je Ressource, etwa cpu.',
  Lifetime: 'Lebensdauer',
  'Age at which a node is removed, such as 720h.': 'Alter, ab dem ein Node entfernt wird, etwa 720h.',
  Weight: 'Gewicht',
  'Priority among pools that fit. A higher weight comes first.':
    'Priorität, wenn mehrere Pools passen. Ein höheres Gewicht hat Vorrang.',
  Disruption: 'Unterbrechung',
  'When nodes are removed to save resources, and how many at once.':
    'Wann Nodes entfernt werden, um Ressourcen zu sparen, und wie viele gleichzeitig.',
  Wait: 'Wartezeit',
  'How long nodes must be underutilised before they are removed, such as 30s.':
    'Wie lange Nodes schlecht ausgelastet sein müssen, bevor sie entfernt werden, etwa 30s.',
  Policy: 'Policy',
  'Which nodes can be removed: WhenEmpty or WhenEmptyOrUnderutilized (default).':
    'Welche Nodes entfernt werden dürfen: WhenEmpty oder WhenEmptyOrUnderutilized (Standard).',
  Budgets: 'Budgets',
  'How many nodes can be removed at once. The strictest active budget applies.':
    'Wie viele Nodes gleichzeitig entfernt werden dürfen. Es gilt das strengste aktive Budget.',
  Budget: 'Budget',
  'One limit on how many nodes are removed at once, always or on a schedule.':
    'Eine Grenze für gleichzeitig entfernte Nodes, immer oder nach Zeitplan.',
  'Maximum number or percentage of nodes removed at once, such as 10%.':
    'Höchste Anzahl oder höchster Prozentsatz gleichzeitig entfernter Nodes, etwa 10%.',
  'When the budget becomes active, as a cron expression. Empty means always.':
    'Wann das Budget aktiv wird, als Cron-Ausdruck. Leer bedeutet immer.',
  Duration: 'Dauer',
  'How long the budget then stays active, in hours and minutes.':
    'Wie lange das Budget dann aktiv bleibt, in Stunden und Minuten.',
  'Node provider that creates the nodes in the pool.': 'Node-Provider, der die Nodes des Pools erstellt.',
}

export const exportKubeConfig: Translations = {
  'Exported kubeconfig': 'Exportierte Kubeconfig',
  'Content and location of the kubeconfig that the control plane writes to a Secret.':
    'Inhalt und Ort der Kubeconfig, die die Control Plane in ein Secret schreibt.',
  'Context name': 'Name des Kontexts',
  'Name of the context, cluster and user in the kubeconfig.':
    'Name von Kontext, Cluster und Benutzer in der Kubeconfig.',
  'Server address': 'Server-Adresse',
  'URL of the API server in the kubeconfig, with https://. Empty means https://localhost:8443.':
    'URL des API-Servers in der Kubeconfig, mit https://. Leer bedeutet https://localhost:8443.',
  'Omits the CA from the kubeconfig, so that clients accept any certificate.':
    'Lässt die CA in der Kubeconfig weg, sodass Clients jedes Zertifikat akzeptieren.',
  'Uses a service account token of the virtual cluster instead of a client certificate.':
    'Verwendet ein Service-Account-Token des virtuellen Clusters statt eines Client-Zertifikats.',
  'Service account in the virtual cluster whose token is used.':
    'Service-Account im virtuellen Cluster, dessen Token verwendet wird.',
  'Namespace of the account in the virtual cluster. Empty means kube-system.':
    'Namespace des Accounts im virtuellen Cluster. Leer bedeutet kube-system.',
  'ClusterRole in the virtual cluster to bind to the account.':
    'ClusterRole im virtuellen Cluster, die an den Account gebunden wird.',
  'Second Secret (older key)': 'Zweites Secret (älterer Schlüssel)',
  'Another Secret for the kubeconfig. Cannot be combined with additional Secrets, which replace it since 0.24.':
    'Ein weiteres Secret für die Kubeconfig. Nicht mit „Weitere Secrets“ kombinierbar, die es seit 0.24 ersetzen.',
  'Name of the Secret. Empty means vc- followed by the name of the virtual cluster.':
    'Name des Secrets. Leer bedeutet vc- gefolgt vom Namen des virtuellen Clusters.',
  'Namespace of the Secret in the host cluster. Any namespace other than that of the control plane needs extra permissions.':
    'Namespace des Secrets im Host-Cluster. Jeder andere als der Namespace der Control Plane erfordert zusätzliche Rechte.',
  'Additional Secrets': 'Weitere Secrets',
  'More Secrets with a kubeconfig, each with its own content.':
    'Weitere Secrets mit einer Kubeconfig, jedes mit eigenem Inhalt.',
  'Additional Secret': 'Weiteres Secret',
  'One more Secret. Needs a name or a namespace.':
    'Ein weiteres Secret. Erfordert einen Namen oder einen Namespace.',
}

export const platform: Translations = {
  Platform: 'Plattform',
  'The connection to vCluster Platform.': 'Die Verbindung zu vCluster Platform.',
  'Access key': 'Zugriffsschlüssel',
  'The Secret with the access key for the platform.':
    'Das Secret mit dem Zugriffsschlüssel für die Plattform.',
  'Name of the Secret. Empty means vcluster-platform-api-key.':
    'Name des Secrets. Leer bedeutet vcluster-platform-api-key.',
  'Namespace of the Secret. Empty means that of the control plane.':
    'Namespace des Secrets. Wenn leer, gilt der Namespace der Control Plane.',
  'Lets the control plane read the Secret in another namespace.':
    'Erlaubt der Control Plane, das Secret in einem anderen Namespace zu lesen.',
  'Platform project that the virtual cluster belongs to.':
    'Plattform-Projekt, zu dem der virtuelle Cluster gehört.',
  'External (older key)': 'Extern (älterer Schlüssel)',
  'Settings for products outside the chart, up to 0.31.':
    'Einstellungen für Produkte außerhalb des Charts, bis 0.31.',
  'Platform (older key)': 'Plattform (älterer Schlüssel)',
  'The connection to vCluster Platform, up to 0.31.': 'Die Verbindung zu vCluster Platform, bis 0.31.',
  Sleep: 'Schlafen',
  'Stops workloads while nobody uses the virtual cluster.':
    'Hält Workloads an, solange niemand den virtuellen Cluster nutzt.',
  'Automatic sleep': 'Automatisch schlafen',
  'When workloads are put to sleep and woken.':
    'Wann Workloads in den Schlafmodus gehen und aufgeweckt werden.',
  'After inactivity': 'Nach Inaktivität',
  'When workloads are put to sleep, as a cron expression.':
    'Wann Workloads in den Schlafmodus gehen, als Cron-Ausdruck.',
  'Time zone of the schedules, such as Europe/London. Empty means UTC.':
    'Zeitzone der Zeitpläne, etwa Europe/London. Leer bedeutet UTC.',
  'Wake-up': 'Aufwecken',
  'Wakes workloads on a schedule, without waiting for activity.':
    'Weckt Workloads nach Zeitplan auf, ohne auf Aktivität zu warten.',
  'Wake-up schedule': 'Zeitplan zum Aufwecken',
  'When workloads are woken, as a cron expression.': 'Wann Workloads aufgeweckt werden, als Cron-Ausdruck.',
  Exclusions: 'Ausnahmen',
  'Workloads that never sleep.': 'Workloads, die nie in den Schlafmodus gehen.',
  'Which workloads never sleep.': 'Welche Workloads nie in den Schlafmodus gehen.',
  'Labels that exclude a workload from sleep.': 'Labels, die einen Workload vom Schlafmodus ausnehmen.',
  'Sleep mode': 'Schlafmodus',
  'Use sleep mode': 'Schlafmodus verwenden',
  'Enables sleep mode. If off, the other settings have no effect.':
    'Schaltet den Schlafmodus ein. Wenn ausgeschaltet, haben die anderen Einstellungen keine Wirkung.',
  'When workloads are put to sleep.': 'Wann Workloads in den Schlafmodus gehen.',
  Deletion: 'Löschung',
  'Protection from deletion, and automatic deletion when idle.':
    'Schutz vor Löschung und automatische Löschung bei Leerlauf.',
  'Prevent deletion': 'Löschen verhindern',
  'Protects the virtual cluster from being deleted.': 'Schützt den virtuellen Cluster vor dem Löschen.',
  'Automatic deletion': 'Automatisch löschen',
  'When the virtual cluster is deleted automatically.':
    'Wann der virtuelle Cluster automatisch gelöscht wird.',
  'Idle time after which the virtual cluster is deleted, such as 720h.':
    'Leerlaufzeit, nach der der virtuelle Cluster gelöscht wird, etwa 720h.',
}

export const plugins: Translations = {
  Plugins: 'Plugins',
  'Plugins that init containers copy into the control plane, by name.':
    'Plugins, die Init-Container in die Control Plane kopieren, nach Namen.',
  Plugin: 'Plugin',
  'One control-plane plugin.': 'Ein Plugin der Control Plane.',
  'Container name': 'Containername',
  'Name of the plugin container. Empty means the key of this entry.':
    'Name des Plugin-Containers. Wenn leer, gilt der Schlüssel dieses Eintrags.',
  'Full reference of the plugin image. The registry for all images is prepended.':
    'Vollständige Referenz des Plugin-Images. Die Registry für alle Images wird vorangestellt.',
  'Settings passed to the plugin.': 'Einstellungen, die an das Plugin übergeben werden.',
  Command: 'Befehl',
  'Command of the init container. Without a command and arguments, it copies the plugin.':
    'Startbefehl des Init-Containers. Ohne Befehl und Argumente kopiert er das Plugin.',
  'Arguments of the init container. Without a command and arguments, it copies the plugin.':
    'Argumente des Init-Containers. Ohne Befehl und Argumente kopiert er das Plugin.',
  'Requests and limits of the plugin container.': 'Requests und Limits des Plugin-Containers.',
  'Security context': 'Security-Context',
  'User, privileges and capabilities of the plugin container.':
    'Benutzer, Privilegien und Capabilities des Plugin-Containers.',
  'Volume mounts': 'Volume-Mounts',
  'Mounts of the container, replacing the one that the plugin is copied to.':
    'Mounts des Containers. Sie ersetzen den Mount, in den das Plugin kopiert wird.',
  Permissions: 'Rechte',
  'What the plugin allows the control plane to do in the host cluster.':
    'Was das Plugin der Control Plane im Host-Cluster erlaubt.',
  'Extra permissions in the Role': 'Zusätzliche Rechte in der Role',
  'Permissions that the plugin adds to the Role of the control plane.':
    'Rechte, die das Plugin der Role der Control Plane hinzufügt.',
  "Rules added to the control plane's Role in the host cluster.":
    'Zusätzliche Regeln für die Role der Control Plane im Host-Cluster.',
  'Extra permissions in the ClusterRole': 'Zusätzliche Rechte in der ClusterRole',
  'Permissions that the plugin adds to the ClusterRole of the control plane.':
    'Rechte, die das Plugin der ClusterRole der Control Plane hinzufügt.',
  "Rules added to the control plane's ClusterRole in the host cluster.":
    'Zusätzliche Regeln für die ClusterRole der Control Plane im Host-Cluster.',
  'Plugins (older key)': 'Plugins (älterer Schlüssel)',
  'Plugins of older kinds, by name. Add new ones under plugins.':
    'Plugins älterer Arten, nach Namen. Neue Plugins gehören unter plugins.',
  'Command of the container.': 'Startbefehl des Containers.',
  'Arguments of the container.': 'Argumente des Containers.',
  'Mounts of the plugin container.': 'Mounts des Plugin-Containers.',
  'With v2, the plugin is copied into the control plane. Any other kind runs as a sidecar.':
    'Mit v2 wird das Plugin in die Control Plane kopiert. Jede andere Art läuft als Sidecar.',
  'Lets the control plane start without waiting for the plugin.':
    'Lässt die Control Plane starten, ohne auf das Plugin zu warten.',
  'Working directory': 'Arbeitsverzeichnis',
  'Directory that the sidecar starts in.': 'Verzeichnis, in dem der Sidecar startet.',
  'Variables added to the sidecar.': 'Zusätzliche Variablen für den Sidecar.',
  'Variables from objects': 'Variablen aus Objekten',
  'ConfigMaps and Secrets whose entries become environment variables of the sidecar.':
    'ConfigMaps und Secrets, deren Einträge zu Umgebungsvariablen des Sidecars werden.',
  Lifecycle: 'Lebenszyklus',
  'Hooks that run after the sidecar starts and before it stops.':
    'Hooks, die nach dem Start und vor dem Stopp des Sidecars laufen.',
  'The sidecar is restarted if this check fails.':
    'Schlägt diese Prüfung fehl, wird der Sidecar neu gestartet.',
  'The pod receives no requests while this check fails.':
    'Solange diese Prüfung fehlschlägt, erhält der Pod keine Anfragen.',
  'Delays the other probes until the sidecar has started.':
    'Verzögert die anderen Probes, bis der Sidecar gestartet ist.',
}

export const privateNodes: Translations = {
  'Private nodes': 'Private Nodes',
  'Nodes that belong only to the virtual cluster, instead of host cluster nodes.':
    'Nodes, die allein dem virtuellen Cluster gehören, statt Nodes des Host-Clusters.',
  'Use private nodes': 'Private Nodes verwenden',
  'Lets machines join the virtual cluster as nodes. Syncing is off, and several features are rejected.':
    'Maschinen können dem virtuellen Cluster als Nodes beitreten. Die Synchronisierung ist aus, und mehrere Funktionen werden abgelehnt.',
  'Default profile': 'Standardprofil',
  'Platform node profile for nodes without their own. Needs a platform connection.':
    'Node-Profil der Plattform für Nodes ohne eigenes Profil. Erfordert eine Verbindung zur Plattform.',
  'Ship node binaries': 'Node-Binaries mitliefern',
  'Copies node binaries to the control plane, so that nodes can join without internet access.':
    'Kopiert Node-Binaries in die Control Plane, sodass Nodes ohne Internetzugang beitreten können.',
  Kubelet: 'Kubelet',
  'Settings of the kubelets of all private nodes.': 'Einstellungen der Kubelets aller privaten Nodes.',
  'Merged into the default KubeletConfiguration of the nodes.':
    'Wird mit der Standard-KubeletConfiguration der Nodes zusammengeführt.',
  'Cgroup driver': 'Cgroup-Treiber',
  'How kubelets manage cgroups, such as systemd.': 'Wie Kubelets cgroups verwalten, etwa systemd.',
  'Automatic upgrade': 'Automatisches Upgrade',
  'Upgrades nodes to the Kubernetes version of the control plane.':
    'Aktualisiert Nodes auf die Kubernetes-Version der Control Plane.',
  'Upgrade nodes': 'Nodes aktualisieren',
  'Runs pods that upgrade private nodes when the control plane version changes.':
    'Startet Pods, die private Nodes aktualisieren, wenn sich die Version der Control Plane ändert.',
  Immediate: 'Sofort',
  Concurrency: 'Gleichzeitig',
  'How many nodes are upgraded in parallel.': 'Wie viele Nodes parallel aktualisiert werden dürfen.',
  'Labels of the nodes to upgrade. Empty means all workers.':
    'Labels der Nodes, die aktualisiert werden. Leer bedeutet alle Worker.',
  'Image of the upgrade pods. Empty means that of the control plane.':
    'Image der Upgrade-Pods. Wenn leer, gilt das Image der Control Plane.',
  Binaries: 'Binaries',
  'Directory of the Kubernetes binaries on the nodes. Empty means /usr/local/bin.':
    'Verzeichnis der Kubernetes-Binaries auf den Nodes. Leer bedeutet /usr/local/bin.',
  'CNI binaries': 'CNI-Binaries',
  'Directory of the network plugins on the nodes. Empty means /opt/cni/bin.':
    'Verzeichnis der Netzwerk-Plugins auf den Nodes. Leer bedeutet /opt/cni/bin.',
  'Pod-level security settings for the upgrade pods.':
    'Sicherheitseinstellungen der Upgrade-Pods auf Pod-Ebene.',
  'User, privileges and capabilities of the upgrade container.':
    'Benutzer, Privilegien und Capabilities des Upgrade-Containers.',
  'Node daemon': 'Node-Daemon',
  'A vCluster helper process on every private node.':
    'Ein Hilfsprozess von vCluster auf jedem privaten Node.',
  'Run the daemon': 'Daemon ausführen',
  'Deploys the helper process to private nodes.': 'Stellt den Hilfsprozess auf den privaten Nodes bereit.',
  'How each node spreads its requests over the control-plane replicas.':
    'Wie jeder Node seine Anfragen auf die Replikate der Control Plane verteilt.',
  'Balance on the node': 'Auf dem Node verteilen',
  'Spreads requests from the node across all control-plane replicas, so that they need no load balancer in front of them.':
    'Verteilt Anfragen des Nodes auf alle Replikate der Control Plane, sodass davor kein Load Balancer nötig ist.',
  'Also for kube-proxy': 'Auch für kube-proxy',
  'Also routes kube-proxy requests through the load balancer.':
    'Leitet auch Anfragen von kube-proxy über den Load Balancer.',
  'Port on the node that the load balancer listens on.':
    'Port auf dem Node, auf dem der Load Balancer lauscht.',
  'How a private node joins the cluster.': 'Wie ein privater Node dem Cluster beitritt.',
  VPN: 'VPN',
  'Connects nodes and the control plane across separate networks.':
    'Verbindet Nodes und Control Plane über getrennte Netze hinweg.',
  'Connect by VPN': 'Über VPN verbinden',
  'Connects nodes to the control plane over a VPN. Needs the platform. Since 0.30, this cannot be changed later.':
    'Verbindet Nodes über ein VPN mit der Control Plane. Erfordert die Plattform. Seit 0.30 später nicht mehr änderbar.',
  'Between nodes': 'Zwischen Nodes',
  'The VPN between the nodes themselves.': 'Das VPN zwischen den Nodes selbst.',
  'Connect nodes to each other': 'Nodes miteinander verbinden',
  'Also connects nodes to each other over the VPN, for nodes in different networks.':
    'Verbindet auch die Nodes über VPN miteinander, für Nodes in verschiedenen Netzen.',
}

export const snapshots: Translations = {
  Snapshots: 'Snapshots',
  'Scheduled snapshots of the virtual cluster.': 'Geplante Snapshots des virtuellen Clusters.',
  'Automatic snapshots': 'Automatische Snapshots',
  'When snapshots are taken, where they are stored and how long they are kept.':
    'Wann Snapshots erstellt, wo sie gespeichert und wie lange sie aufbewahrt werden.',
  'When a snapshot is taken, as a cron expression.': 'Wann ein Snapshot erstellt wird, als Cron-Ausdruck.',
  'Time zone of the schedule, such as Europe/London. Empty means UTC.':
    'Zeitzone des Zeitplans, etwa Europe/London. Leer bedeutet UTC.',
  Retention: 'Aufbewahrung',
  'How long and how many snapshots are kept.': 'Wie lange und wie viele Snapshots aufbewahrt werden.',
  Period: 'Zeitraum',
  'Number of days to keep a snapshot.': 'Anzahl der Tage, die ein Snapshot aufbewahrt wird.',
  'Maximum number of snapshots to keep.': 'Höchste Anzahl aufbewahrter Snapshots.',
  'Whether snapshots include volume data.': 'Ob Snapshots auch die Daten von Volumes enthalten.',
  'Include volumes': 'Volumes einschließen',
  'Also takes snapshots of the volumes in the virtual cluster.':
    'Erstellt auch Snapshots der Volumes des virtuellen Clusters.',
  Storage: 'Speicher',
  'Where snapshots are stored.': 'Wo Snapshots gespeichert werden.',
  Type: 'Typ',
  'The type of storage.': 'Die Art des Speichers.',
  S3: 'S3',
  'A bucket of Amazon S3 or a compatible service.': 'Ein Bucket von Amazon S3 oder einem kompatiblen Dienst.',
  'URL of the location in the bucket.': 'URL des Ablageorts im Bucket.',
  'The Secret with the credentials for this storage.': 'Das Secret mit den Zugangsdaten für diesen Speicher.',
  'Name of the Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.':
    'Name des Secrets mit AWS_ACCESS_KEY_ID und AWS_SECRET_ACCESS_KEY.',
  'Namespace of the Secret.': 'Namespace des Secrets.',
  OCI: 'OCI',
  'A repository in a container registry.': 'Ein Repository in einer Container-Registry.',
  'Repository that snapshots are pushed to.': 'Repository, in das Snapshots geschrieben werden.',
  'Name of the Secret with the credentials for the registry.':
    'Name des Secrets mit den Zugangsdaten für die Registry.',
  Container: 'Container',
  'A directory in the control-plane container.': 'Ein Verzeichnis im Container der Control Plane.',
  'Directory that snapshots are written to.': 'Verzeichnis, in das Snapshots geschrieben werden.',
  'Volume to mount for the snapshots.': 'Volume, das für die Snapshots eingebunden wird.',
  'Name of the volume.': 'Name des Volumes.',
  'Directory where the volume is mounted.': 'Verzeichnis, in dem das Volume eingebunden wird.',
  Azure: 'Azure',
  'Azure Blob Storage.': 'Azure Blob Storage.',
  'URL of the location in the blob storage, with container and path.':
    'URL des Ablageorts im Blob Storage, mit Container und Pfad.',
  'Name of the Secret with a storage key or a service principal.':
    'Name des Secrets mit einem Speicherschlüssel oder Service Principal.',
}

export const syncFromHost: Translations = {
  'Objects that are synced from the host cluster to the virtual cluster, but not back.':
    'Objekte, die vom Host-Cluster in den virtuellen Cluster synchronisiert werden, aber nicht zurück.',
  'How nodes are synced from the host cluster to the virtual cluster.':
    'Wie Nodes vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync nodes': 'Nodes synchronisieren',
  'Rules that change single fields of nodes during sync.':
    'Regeln, die einzelne Felder von Nodes beim Synchronisieren ändern.',
  'Which nodes are synced. Empty means nodes that run pods of the virtual cluster, or all nodes if it has its own scheduler.':
    'Welche Nodes synchronisiert werden. Leer bedeutet Nodes mit Pods des virtuellen Clusters, bei eigenem Scheduler alle.',
  'All nodes': 'Alle Nodes',
  'Lets tenants change labels and taints of real nodes. Needs permissions in the whole host cluster.':
    'Nutzer können Labels und Taints echter Nodes ändern. Erfordert Rechte im ganzen Host-Cluster.',
  'Hides the list of images on each node.': 'Verbirgt die Liste der Images auf jedem Node.',
  Events: 'Events',
  'How Events are synced from the host cluster to the virtual cluster.':
    'Wie Events vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync Events': 'Events synchronisieren',
  'Shows host cluster events on the objects in the virtual cluster that they refer to.':
    'Zeigt Events des Host-Clusters an den zugehörigen Objekten im virtuellen Cluster.',
  'Rules that change single fields of Events during sync.':
    'Regeln, die einzelne Felder von Events beim Synchronisieren ändern.',
  IngressClasses: 'IngressClasses',
  'How IngressClasses are synced from the host cluster to the virtual cluster.':
    'Wie IngressClasses vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync IngressClasses': 'IngressClasses synchronisieren',
  'Rules that change single fields of IngressClasses during sync.':
    'Regeln, die einzelne Felder von IngressClasses beim Synchronisieren ändern.',
  'Which IngressClasses are synced to the virtual cluster. Empty means all of them.':
    'Welche IngressClasses in den virtuellen Cluster synchronisiert werden. Leer bedeutet alle.',
  'Selects only IngressClasses with all of these labels.':
    'Wählt nur IngressClasses mit allen diesen Labels aus.',
  'Selects only IngressClasses whose labels meet all of these conditions.':
    'Wählt nur IngressClasses aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of IngressClasses.': 'Eine Bedingung für ein Label von IngressClasses.',
  GatewayClasses: 'GatewayClasses',
  'How GatewayClasses are synced from the host cluster to the virtual cluster.':
    'Wie GatewayClasses vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync GatewayClasses': 'GatewayClasses synchronisieren',
  'Syncs Gateway classes, so that tenants can use them.':
    'Synchronisiert GatewayClasses, sodass Nutzer sie verwenden können.',
  'Rules that change single fields of GatewayClasses during sync.':
    'Regeln, die einzelne Felder von GatewayClasses beim Synchronisieren ändern.',
  'Which GatewayClasses are synced to the virtual cluster. Empty means all of them.':
    'Welche GatewayClasses in den virtuellen Cluster synchronisiert werden. Leer bedeutet alle.',
  'Selects only GatewayClasses with all of these labels.':
    'Wählt nur GatewayClasses mit allen diesen Labels aus.',
  'Selects only GatewayClasses whose labels meet all of these conditions.':
    'Wählt nur GatewayClasses aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of GatewayClasses.': 'Eine Bedingung für ein Label von GatewayClasses.',
  RuntimeClasses: 'RuntimeClasses',
  'How RuntimeClasses are synced from the host cluster to the virtual cluster.':
    'Wie RuntimeClasses vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync RuntimeClasses': 'RuntimeClasses synchronisieren',
  'Rules that change single fields of RuntimeClasses during sync.':
    'Regeln, die einzelne Felder von RuntimeClasses beim Synchronisieren ändern.',
  'Which RuntimeClasses are synced to the virtual cluster. Empty means all of them.':
    'Welche RuntimeClasses in den virtuellen Cluster synchronisiert werden. Leer bedeutet alle.',
  'Selects only RuntimeClasses with all of these labels.':
    'Wählt nur RuntimeClasses mit allen diesen Labels aus.',
  'Selects only RuntimeClasses whose labels meet all of these conditions.':
    'Wählt nur RuntimeClasses aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of RuntimeClasses.': 'Eine Bedingung für ein Label von RuntimeClasses.',
  'How PriorityClasses are synced from the host cluster to the virtual cluster.':
    'Wie PriorityClasses vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Which PriorityClasses are synced to the virtual cluster. Empty means all of them.':
    'Welche PriorityClasses in den virtuellen Cluster synchronisiert werden. Leer bedeutet alle.',
  'Selects only PriorityClasses with all of these labels.':
    'Wählt nur PriorityClasses mit allen diesen Labels aus.',
  'Selects only PriorityClasses whose labels meet all of these conditions.':
    'Wählt nur PriorityClasses aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of PriorityClasses.': 'Eine Bedingung für ein Label von PriorityClasses.',
  'How StorageClasses are synced from the host cluster to the virtual cluster.':
    'Wie StorageClasses vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Which StorageClasses are synced to the virtual cluster. Empty means all of them.':
    'Welche StorageClasses in den virtuellen Cluster synchronisiert werden. Leer bedeutet alle.',
  'Selects only StorageClasses with all of these labels.':
    'Wählt nur StorageClasses mit allen diesen Labels aus.',
  'Selects only StorageClasses whose labels meet all of these conditions.':
    'Wählt nur StorageClasses aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of StorageClasses.': 'Eine Bedingung für ein Label von StorageClasses.',
  DeviceClasses: 'DeviceClasses',
  'How DeviceClasses are synced from the host cluster to the virtual cluster.':
    'Wie DeviceClasses vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync DeviceClasses': 'DeviceClasses synchronisieren',
  'Rules that change single fields of DeviceClasses during sync.':
    'Regeln, die einzelne Felder von DeviceClasses beim Synchronisieren ändern.',
  'Which DeviceClasses are synced to the virtual cluster. Empty means all of them.':
    'Welche DeviceClasses in den virtuellen Cluster synchronisiert werden. Leer bedeutet alle.',
  'Selects only DeviceClasses with all of these labels.':
    'Wählt nur DeviceClasses mit allen diesen Labels aus.',
  'Selects only DeviceClasses whose labels meet all of these conditions.':
    'Wählt nur DeviceClasses aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of DeviceClasses.': 'Eine Bedingung für ein Label von DeviceClasses.',
  CSINodes: 'CSINodes',
  'How CSINodes are synced from the host cluster to the virtual cluster.':
    'Wie CSINodes vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync CSINodes': 'CSINodes synchronisieren',
  'Syncs the list of storage drivers on each node. With auto, it is on if the virtual cluster has its own scheduler.':
    'Synchronisiert die Liste der Speichertreiber auf jedem Node. Mit auto eingeschaltet, wenn der virtuelle Cluster einen eigenen Scheduler hat.',
  'Rules that change single fields of CSINodes during sync.':
    'Regeln, die einzelne Felder von CSINodes beim Synchronisieren ändern.',
  CSIDrivers: 'CSIDrivers',
  'How CSIDrivers are synced from the host cluster to the virtual cluster.':
    'Wie CSIDrivers vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync CSIDrivers': 'CSIDrivers synchronisieren',
  'Syncs the storage drivers of the host cluster. With auto, it is on if the virtual cluster has its own scheduler.':
    'Synchronisiert die Speichertreiber des Host-Clusters. Mit auto eingeschaltet, wenn der virtuelle Cluster einen eigenen Scheduler hat.',
  'Rules that change single fields of CSIDrivers during sync.':
    'Regeln, die einzelne Felder von CSIDrivers beim Synchronisieren ändern.',
  CSIStorageCapacities: 'CSIStorageCapacities',
  'How CSIStorageCapacities are synced from the host cluster to the virtual cluster.':
    'Wie CSIStorageCapacities vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync CSIStorageCapacities': 'CSIStorageCapacities synchronisieren',
  'Syncs information about available storage. With auto, it is on if the virtual cluster has its own scheduler.':
    'Synchronisiert Angaben zum verfügbaren Speicherplatz. Mit auto eingeschaltet, wenn der virtuelle Cluster einen eigenen Scheduler hat.',
  'Rules that change single fields of CSIStorageCapacities during sync.':
    'Regeln, die einzelne Felder von CSIStorageCapacities beim Synchronisieren ändern.',
  VolumeSnapshotClasses: 'VolumeSnapshotClasses',
  'How VolumeSnapshotClasses are synced from the host cluster to the virtual cluster.':
    'Wie VolumeSnapshotClasses vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Sync VolumeSnapshotClasses': 'VolumeSnapshotClasses synchronisieren',
  'Syncs volume snapshot classes to the virtual cluster. Chart 0.36 rejects it.':
    'Synchronisiert VolumeSnapshotClasses in den virtuellen Cluster. Chart 0.36 lehnt es ab.',
  'Rules that change single fields of VolumeSnapshotClasses during sync.':
    'Regeln, die einzelne Felder von VolumeSnapshotClasses beim Synchronisieren ändern.',
  'How ConfigMaps are synced from the host cluster to the virtual cluster.':
    'Wie ConfigMaps vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Which ConfigMaps of the host cluster are synced, and to where in the virtual cluster.':
    'Welche ConfigMaps des Host-Clusters synchronisiert werden und wohin im virtuellen Cluster.',
  'How Secrets are synced from the host cluster to the virtual cluster.':
    'Wie Secrets vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Which Secrets of the host cluster are synced, and to where in the virtual cluster.':
    'Welche Secrets des Host-Clusters synchronisiert werden und wohin im virtuellen Cluster.',
  'Custom resources that are synced read-only from the host cluster, by plural name and group.':
    'Custom Resources, die schreibgeschützt aus dem Host-Cluster synchronisiert werden, nach Pluralname und Gruppe.',
  'How one kind of custom resource is synced to the virtual cluster.':
    'Wie eine Art von Custom Resource in den virtuellen Cluster synchronisiert wird.',
  'Cluster, or Namespaced, which needs mappings.':
    'Cluster oder Namespaced. Namespaced erfordert Zuordnungen.',
  'Which objects of the host cluster are synced, and to where in the virtual cluster.':
    'Welche Objekte des Host-Clusters synchronisiert werden und wohin im virtuellen Cluster.',
}

export const syncGatewayApi: Translations = {
  'Gateway API': 'Gateway API',
  'How Gateway API objects are synced from the virtual cluster to the host cluster.':
    'Wie Gateway-API-Objekte vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync Gateway API objects': 'Gateway-API-Objekte synchronisieren',
  'Rules that change single fields of Gateway API objects during sync.':
    'Regeln, die einzelne Felder von Gateway-API-Objekten beim Synchronisieren ändern.',
  'How Gateways are synced from the virtual cluster to the host cluster.':
    'Wie Gateways vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Syncs Gateways to the host cluster, which serves them.':
    'Synchronisiert Gateways in den Host-Cluster, der sie bedient.',
  HTTPRoutes: 'HTTPRoutes',
  'How HTTPRoutes are synced from the virtual cluster to the host cluster.':
    'Wie HTTPRoutes vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync HTTPRoutes': 'HTTPRoutes synchronisieren',
  'Rules that change single fields of HTTPRoutes during sync.':
    'Regeln, die einzelne Felder von HTTPRoutes beim Synchronisieren ändern.',
  TLSRoutes: 'TLSRoutes',
  'How TLSRoutes are synced from the virtual cluster to the host cluster.':
    'Wie TLSRoutes vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync TLSRoutes': 'TLSRoutes synchronisieren',
  'Syncs TLS routes, so that Gateways in the host cluster use them.':
    'Synchronisiert TLSRoutes, sodass Gateways im Host-Cluster sie verwenden.',
  'Rules that change single fields of TLSRoutes during sync.':
    'Regeln, die einzelne Felder von TLSRoutes beim Synchronisieren ändern.',
  BackendTLSPolicies: 'BackendTLSPolicies',
  'How BackendTLSPolicies are synced from the virtual cluster to the host cluster.':
    'Wie BackendTLSPolicies vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync BackendTLSPolicies': 'BackendTLSPolicies synchronisieren',
  'Syncs policies for TLS between Gateways and Services.':
    'Synchronisiert Policies für TLS zwischen Gateways und Services.',
  'Rules that change single fields of BackendTLSPolicies during sync.':
    'Regeln, die einzelne Felder von BackendTLSPolicies beim Synchronisieren ändern.',
  ReferenceGrants: 'ReferenceGrants',
  'How ReferenceGrants are synced from the virtual cluster to the host cluster.':
    'Wie ReferenceGrants vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync ReferenceGrants': 'ReferenceGrants synchronisieren',
  'With auto, grants are synced along with routes, but only if namespaces are synced too.':
    'Mit auto werden Grants zusammen mit Routen synchronisiert, aber nur, wenn auch Namespaces synchronisiert werden.',
  'Rules that change single fields of ReferenceGrants during sync.':
    'Regeln, die einzelne Felder von ReferenceGrants beim Synchronisieren ändern.',
}

export const syncGateways: Translations = {
  'How Gateways are synced from the host cluster to the virtual cluster.':
    'Wie Gateways vom Host-Cluster in den virtuellen Cluster synchronisiert werden.',
  'Syncs the mapped Gateways to the virtual cluster, so that its routes can use them. Needs mappings.':
    'Synchronisiert die zugeordneten Gateways in den virtuellen Cluster, sodass dessen Routen sie verwenden können. Erfordert Zuordnungen.',
  'Which of the mapped Gateways are synced. Empty means all of them.':
    'Welche der zugeordneten Gateways synchronisiert werden. Leer bedeutet alle.',
  'Selects only Gateways with all of these labels.': 'Wählt nur Gateways mit allen diesen Labels aus.',
  'Selects only Gateways whose labels meet all of these conditions.':
    'Wählt nur Gateways aus, deren Labels alle diese Bedingungen erfüllen.',
  'One condition on a label of Gateways.': 'Eine Bedingung für ein Label von Gateways.',
  'Which Gateways of the host cluster are synced, and to where in the virtual cluster.':
    'Welche Gateways des Host-Clusters synchronisiert werden und wohin im virtuellen Cluster.',
  'Allowed routes': 'Erlaubte Routen',
  'Which routes of the virtual cluster can use Gateways of the host cluster.':
    'Welche Routen des virtuellen Clusters Gateways des Host-Clusters nutzen dürfen.',
  'Namespace policy': 'Namespace-Policy',
  'Namespaces of the virtual cluster whose routes can use Gateways without an override.':
    'Namespaces des virtuellen Clusters, deren Routen Gateways ohne eigene Policy nutzen dürfen.',
  'All, Same for the namespace of the Gateway, or Selector.':
    'All, Same für den Namespace des Gateways, oder Selector.',
  'Which namespaces of the virtual cluster, if you choose Selector.':
    'Welche Namespaces des virtuellen Clusters, wenn Selector gewählt ist.',
  Overrides: 'Eigene Policies',
  'Gateways with their own policy.': 'Gateways mit eigener Policy.',
  Override: 'Eigene Policy',
  'The policy for one Gateway of the host cluster, which a mapping must cover.':
    'Die Policy für ein Gateway des Host-Clusters, das eine Zuordnung abdecken muss.',
  'Namespace of the Gateway in the host cluster.': 'Namespace des Gateways im Host-Cluster.',
  'Name of the Gateway in the host cluster.': 'Name des Gateways im Host-Cluster.',
  'Allowed host names': 'Erlaubte Hostnamen',
  'Host names that routes can use on the Gateway, such as *.example.com. Empty allows any.':
    'Hostnamen, die Routen am Gateway verwenden dürfen, etwa *.example.com. Leer erlaubt alle.',
  'Namespaces of the virtual cluster whose routes can use this Gateway.':
    'Namespaces des virtuellen Clusters, deren Routen dieses Gateway nutzen dürfen.',
  'What the copies show about their origin.': 'Angaben zur Herkunft in den Kopien.',
  'Record the source': 'Quelle vermerken',
  'Records the namespace and name of the host Gateway in an annotation of its copy.':
    'Vermerkt Namespace und Namen des Host-Gateways in einer Annotation seiner Kopie.',
  'Left out': 'Weggelassen',
  'Parts of Gateways that tenants cannot see.': 'Teile von Gateways, die Nutzer nicht sehen.',
  'Hide certificates': 'Zertifikate verbergen',
  'Removes the names of certificate Secrets from the copies.':
    'Entfernt die Namen der Zertifikat-Secrets aus den Kopien.',
  'Hide infrastructure': 'Infrastruktur verbergen',
  'Removes the infrastructure settings from the copies.':
    'Entfernt die Infrastruktur-Einstellungen aus den Kopien.',
  Status: 'Status',
  'What tenants see of the Gateway status.': 'Was Nutzer vom Status eines Gateways sehen.',
  'Show addresses': 'Adressen zeigen',
  'Shows tenants the addresses of the Gateway.': 'Zeigt Nutzern die Adressen des Gateways.',
}

export const syncPods: Translations = {
  'How pods are synced from the virtual cluster to the host cluster.':
    'Wie Pods vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync pods': 'Pods synchronisieren',
  'Syncs pods to the host cluster, where they run.':
    'Synchronisiert Pods in den Host-Cluster, wo sie laufen.',
  'Rules that change single fields of pods during sync.':
    'Regeln, die einzelne Felder von Pods beim Synchronisieren ändern.',
  'Images in pod specs, and the images that run instead.':
    'Images in Pod-Specs und die Images, die stattdessen laufen.',
  'Enforced tolerations': 'Erzwungene Tolerations',
  'Tolerations added to every synced pod, each written as key=value:effect.':
    'Tolerations, die jeder synchronisierte Pod erhält, jeweils als key=value:effect.',
  'Tokens in Secrets': 'Tokens in Secrets',
  'Passes service account tokens to pods in Secrets instead of pod annotations.':
    'Übergibt Pods Service-Account-Tokens in Secrets statt in Pod-Annotationen.',
  'Runtime class': 'RuntimeClass',
  'Runtime class of every synced pod, regardless of its spec.':
    'RuntimeClass jedes synchronisierten Pods, unabhängig von seiner Spec.',
  'Priority class in the host cluster for synced pods without one. If classes are not synced, this applies to all pods.':
    'PriorityClass im Host-Cluster für synchronisierte Pods ohne eigene. Werden PriorityClasses nicht synchronisiert, gilt sie für alle Pods.',
  'Hosts file': 'hosts-Datei',
  'Keeps the full host names of pods with a subdomain, such as those of StatefulSets.':
    'Erhält die vollständigen Hostnamen von Pods mit Subdomain, etwa bei StatefulSets.',
  'Adds an init container to pods with a subdomain, so that they see the host name they have in the virtual cluster.':
    'Fügt Pods mit Subdomain einen Init-Container hinzu, sodass sie ihren Hostnamen aus dem virtuellen Cluster sehen.',
  'Init container': 'Init-Container',
  'The init container that rewrites the hosts file.': 'Der Init-Container, der die hosts-Datei umschreibt.',
  'Image of the init container. Mirror it if nodes cannot reach public registries.':
    'Image des Init-Containers. Spiegeln, wenn Nodes keine öffentliche Registry erreichen.',
  Registry: 'Registry',
  'Registry host of the image. The registry for all images overrides it.':
    'Registry-Host des Images. Die Registry für alle Images hat Vorrang.',
  'Path of the image, without the registry host.': 'Pfad des Images, ohne Registry-Host.',
  Tag: 'Tag',
  'Version of the image.': 'Version des Images.',
  'Resource requests and limits of the init container.': 'Requests und Limits des Init-Containers.',
  'CPU, memory and ephemeral storage that the scheduler reserves for the init container.':
    'CPU, Arbeitsspeicher und Ephemeral Storage, die der Scheduler für den Init-Container reserviert.',
  'Maximum CPU, memory and ephemeral storage of the init container. Must not be lower than the requests.':
    'CPU, Arbeitsspeicher und Ephemeral Storage, die der Init-Container höchstens nutzen darf. Die Limits dürfen nicht unter den Requests liegen.',
  'Hybrid scheduling': 'Hybrides Scheduling',
  'Uses schedulers of the virtual cluster and of the host cluster side by side.':
    'Nutzt Scheduler des virtuellen Clusters und des Host-Clusters nebeneinander.',
  'Use both schedulers': 'Beide Scheduler verwenden',
  'Lets each pod choose a scheduler of the virtual cluster or of the host cluster. Needs nodes synced from the host cluster.':
    'Jeder Pod kann einen Scheduler des virtuellen Clusters oder des Host-Clusters wählen. Erfordert aus dem Host-Cluster synchronisierte Nodes.',
  'Host schedulers': 'Host-Scheduler',
  'Names of schedulers that run in the host cluster. They schedule pods with a matching schedulerName.':
    'Namen von Schedulern im Host-Cluster. Sie planen Pods mit passendem schedulerName ein.',
}

export const syncToHost: Translations = {
  'Which objects are synced between the virtual cluster and the host cluster.':
    'Welche Objekte zwischen virtuellem Cluster und Host-Cluster synchronisiert werden.',
  'How Secrets are synced from the virtual cluster to the host cluster.':
    'Wie Secrets vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Syncs Secrets that pods and other synced objects use.':
    'Synchronisiert Secrets, die Pods und andere synchronisierte Objekte verwenden.',
  'Syncs every Secret of the virtual cluster, whether used or not.':
    'Synchronisiert jedes Secret des virtuellen Clusters, ob genutzt oder nicht.',
  'How ConfigMaps are synced from the virtual cluster to the host cluster.':
    'Wie ConfigMaps vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Syncs ConfigMaps that pods and other synced objects use.':
    'Synchronisiert ConfigMaps, die Pods und andere synchronisierte Objekte verwenden.',
  'Syncs every ConfigMap of the virtual cluster, whether used or not.':
    'Synchronisiert jede ConfigMap des virtuellen Clusters, ob genutzt oder nicht.',
  Services: 'Services',
  'How Services are synced from the virtual cluster to the host cluster.':
    'Wie Services vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync Services': 'Services synchronisieren',
  'Syncs Services to the host cluster, so that they route to the synced pods.':
    'Synchronisiert Services in den Host-Cluster, sodass sie zu den synchronisierten Pods führen.',
  'Rules that change single fields of Services during sync.':
    'Regeln, die einzelne Felder von Services beim Synchronisieren ändern.',
  'How Endpoints are synced from the virtual cluster to the host cluster.':
    'Wie Endpoints vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync Endpoints': 'Endpoints synchronisieren',
  'Syncs Endpoints that tenants create.': 'Synchronisiert Endpoints, die Nutzer erstellen.',
  'Rules that change single fields of Endpoints during sync.':
    'Regeln, die einzelne Felder von Endpoints beim Synchronisieren ändern.',
  EndpointSlices: 'EndpointSlices',
  'How EndpointSlices are synced from the virtual cluster to the host cluster.':
    'Wie EndpointSlices vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync EndpointSlices': 'EndpointSlices synchronisieren',
  'Syncs EndpointSlices that tenants create.': 'Synchronisiert EndpointSlices, die Nutzer erstellen.',
  'Rules that change single fields of EndpointSlices during sync.':
    'Regeln, die einzelne Felder von EndpointSlices beim Synchronisieren ändern.',
  Ingresses: 'Ingresses',
  'How Ingresses are synced from the virtual cluster to the host cluster.':
    'Wie Ingresses vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync Ingresses': 'Ingresses synchronisieren',
  'Rules that change single fields of Ingresses during sync.':
    'Regeln, die einzelne Felder von Ingresses beim Synchronisieren ändern.',
  NetworkPolicies: 'NetworkPolicies',
  'How NetworkPolicies are synced from the virtual cluster to the host cluster.':
    'Wie NetworkPolicies vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync NetworkPolicies': 'NetworkPolicies synchronisieren',
  'Rules that change single fields of NetworkPolicies during sync.':
    'Regeln, die einzelne Felder von NetworkPolicies beim Synchronisieren ändern.',
  PersistentVolumeClaims: 'PersistentVolumeClaims',
  'How PersistentVolumeClaims are synced from the virtual cluster to the host cluster.':
    'Wie PersistentVolumeClaims vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync PersistentVolumeClaims': 'PersistentVolumeClaims synchronisieren',
  'Syncs volume claims, so that the host cluster provides the storage.':
    'Synchronisiert Volume-Claims, sodass der Host-Cluster den Speicher bereitstellt.',
  'Rules that change single fields of PersistentVolumeClaims during sync.':
    'Regeln, die einzelne Felder von PersistentVolumeClaims beim Synchronisieren ändern.',
  PersistentVolumes: 'PersistentVolumes',
  'How PersistentVolumes are synced from the virtual cluster to the host cluster.':
    'Wie PersistentVolumes vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync PersistentVolumes': 'PersistentVolumes synchronisieren',
  'Rules that change single fields of PersistentVolumes during sync.':
    'Regeln, die einzelne Felder von PersistentVolumes beim Synchronisieren ändern.',
  'How StorageClasses are synced from the virtual cluster to the host cluster.':
    'Wie StorageClasses vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  ServiceAccounts: 'ServiceAccounts',
  'How ServiceAccounts are synced from the virtual cluster to the host cluster.':
    'Wie ServiceAccounts vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync ServiceAccounts': 'ServiceAccounts synchronisieren',
  'Rules that change single fields of ServiceAccounts during sync.':
    'Regeln, die einzelne Felder von ServiceAccounts beim Synchronisieren ändern.',
  PodDisruptionBudgets: 'PodDisruptionBudgets',
  'How PodDisruptionBudgets are synced from the virtual cluster to the host cluster.':
    'Wie PodDisruptionBudgets vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync PodDisruptionBudgets': 'PodDisruptionBudgets synchronisieren',
  'Rules that change single fields of PodDisruptionBudgets during sync.':
    'Regeln, die einzelne Felder von PodDisruptionBudgets beim Synchronisieren ändern.',
  'How PriorityClasses are synced from the virtual cluster to the host cluster.':
    'Wie PriorityClasses vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  ResourceClaims: 'ResourceClaims',
  'How ResourceClaims are synced from the virtual cluster to the host cluster.':
    'Wie ResourceClaims vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync ResourceClaims': 'ResourceClaims synchronisieren',
  'Syncs device claims, so that the host cluster allocates the devices.':
    'Synchronisiert ResourceClaims, sodass der Host-Cluster die Geräte zuteilt.',
  'Rules that change single fields of ResourceClaims during sync.':
    'Regeln, die einzelne Felder von ResourceClaims beim Synchronisieren ändern.',
  ResourceClaimTemplates: 'ResourceClaimTemplates',
  'How ResourceClaimTemplates are synced from the virtual cluster to the host cluster.':
    'Wie ResourceClaimTemplates vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync ResourceClaimTemplates': 'ResourceClaimTemplates synchronisieren',
  'Syncs templates of device claims to the host cluster.':
    'Synchronisiert ResourceClaimTemplates in den Host-Cluster.',
  'Rules that change single fields of ResourceClaimTemplates during sync.':
    'Regeln, die einzelne Felder von ResourceClaimTemplates beim Synchronisieren ändern.',
  VolumeSnapshots: 'VolumeSnapshots',
  'How VolumeSnapshots are synced from the virtual cluster to the host cluster.':
    'Wie VolumeSnapshots vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync VolumeSnapshots': 'VolumeSnapshots synchronisieren',
  'Syncs volume snapshots to the host cluster. Chart 0.36 rejects it.':
    'Synchronisiert VolumeSnapshots in den Host-Cluster. Chart 0.36 lehnt es ab.',
  'Rules that change single fields of VolumeSnapshots during sync.':
    'Regeln, die einzelne Felder von VolumeSnapshots beim Synchronisieren ändern.',
  VolumeSnapshotContents: 'VolumeSnapshotContents',
  'How VolumeSnapshotContents are synced from the virtual cluster to the host cluster.':
    'Wie VolumeSnapshotContents vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync VolumeSnapshotContents': 'VolumeSnapshotContents synchronisieren',
  'Syncs volume snapshot contents to the host cluster. Chart 0.36 rejects it.':
    'Synchronisiert VolumeSnapshotContents in den Host-Cluster. Chart 0.36 lehnt es ab.',
  'Rules that change single fields of VolumeSnapshotContents during sync.':
    'Regeln, die einzelne Felder von VolumeSnapshotContents beim Synchronisieren ändern.',
  'How Namespaces are synced from the virtual cluster to the host cluster.':
    'Wie Namespaces vom virtuellen Cluster in den Host-Cluster synchronisiert werden.',
  'Sync Namespaces': 'Namespaces synchronisieren',
  'Syncs mapped namespaces to their own host namespaces, where objects keep their names. Cannot be changed later.':
    'Synchronisiert zugeordnete Namespaces in eigene Host-Namespaces, in denen Objekte ihre Namen behalten. Später nicht änderbar.',
  'Rules that change single fields of Namespaces during sync.':
    'Regeln, die einzelne Felder von Namespaces beim Synchronisieren ändern.',
  'Which namespaces of the virtual cluster map to which host namespaces.':
    'Welche Namespaces des virtuellen Clusters welchen Host-Namespaces zugeordnet sind.',
  'Virtual namespace to host namespace. A * at the end of both matches any text.':
    'Virtueller Namespace zu Host-Namespace. Ein * am Ende beider steht für beliebigen Text.',
  'Only mapped namespaces': 'Nur zugeordnete Namespaces',
  'Rejects namespaces without a mapping. If off, their objects are synced to the host namespace of the virtual cluster.':
    'Lehnt Namespaces ohne Zuordnung ab. Wenn ausgeschaltet, werden ihre Objekte in den Host-Namespace des virtuellen Clusters synchronisiert.',
  'Extra labels': 'Zusätzliche Labels',
  'Custom resources that are synced to the host cluster, by plural name and group.':
    'Custom Resources, die in den Host-Cluster synchronisiert werden, nach Pluralname und Gruppe.',
  'How one kind of custom resource is synced to the host cluster.':
    'Wie eine Art von Custom Resource in den Host-Cluster synchronisiert wird.',
  'Scope of the resource. Only Namespaced is possible here.':
    'Scope der Ressource. Hier ist nur Namespaced möglich.',
  Protection: 'Schutz',
  'Accounts and roles': 'Konten und Rollen',
  'Other objects': 'Andere Objekte',
  '{0} {1} removed': '{0} {1} entfernt',
  'only the configuration changed': 'nur die Konfiguration ist anders',
  new: 'neu',
  'many lines changed': 'viele Zeilen geändert',
}
