import type { Translations } from '../../index.ts'

export const syncOptions: Translations = {
  'Enable {0}': '{0} einschalten',
  'Invalid enforced toleration': 'Ungültige erzwungene Toleration',
  'vCluster adds it to every synced pod without checking its key and effect. The host cluster then rejects all of them, including CoreDNS.':
    'vCluster fügt sie jedem synchronisierten Pod hinzu, ohne Schlüssel und Effekt zu prüfen. Der Host-Cluster lehnt dann alle ab, auch CoreDNS.',
  '"{0}" is not a valid key of a taint.': '„{0}“ ist kein gültiger Schlüssel eines Taints.',
  '"{0}" is not an effect: use NoSchedule, PreferNoSchedule or NoExecute.':
    '„{0}“ ist kein Effekt: Verwenden Sie NoSchedule, PreferNoSchedule oder NoExecute.',
  'Pods need a sync that is disabled': 'Pods brauchen eine ausgeschaltete Synchronisierung',
  'Synced pods use the DNS Service and mount the ConfigMap kube-root-ca.crt, so both must exist in the host cluster.':
    'Synchronisierte Pods nutzen den DNS-Service und binden die ConfigMap kube-root-ca.crt ein. Beide müssen daher im Host-Cluster existieren.',
  'Services are not synced, so pods wait for the DNS Service and do not start.':
    'Services werden nicht synchronisiert, daher warten Pods auf den DNS-Service und starten nicht.',
  'ConfigMaps are not synced, so pods wait for kube-root-ca.crt and do not start.':
    'ConfigMaps werden nicht synchronisiert, daher warten Pods auf kube-root-ca.crt und starten nicht.',
  'Pods do not use the workload service account': 'Pods nutzen den Service-Account für Workloads nicht',
  'With synced service accounts, each pod runs as its own account in the host cluster instead of the shared one.':
    'Mit synchronisierten Service-Accounts läuft jeder Pod im Host-Cluster unter seinem eigenen Account statt unter dem gemeinsamen.',
  'These {0} do not reach pods while service accounts are synced. Set them on the accounts in the virtual cluster.':
    'Diese {0} erreichen keine Pods, solange Service-Accounts synchronisiert werden. Setzen Sie sie an den Accounts im virtuellen Cluster.',
  'Gateway API sync is incomplete': 'Synchronisierung der Gateway API ist unvollständig',
  'A route is synced only if its Gateway is imported or synced, and a Gateway only if its class is imported.':
    'Eine Route wird nur synchronisiert, wenn ihr Gateway importiert oder synchronisiert wird, und ein Gateway nur, wenn seine Klasse importiert wird.',
  'Routes have no Gateway to attach to, so they are not synced. Import one with sync.fromHost.gateways, or sync Gateways too.':
    'Routen haben kein Gateway und werden daher nicht synchronisiert. Importieren Sie eines mit sync.fromHost.gateways, oder synchronisieren Sie auch Gateways.',
  'No GatewayClass is imported, so Gateways are not synced.':
    'Es wird keine GatewayClass importiert, daher werden Gateways nicht synchronisiert.',
  'Invalid name of a custom resource': 'Ungültiger Name einer Custom Resource',
  'The chart splits the key at its first dot into resource and API group. With any other form, it grants the wrong permissions and nothing is synced.':
    'Das Chart teilt den Schlüssel am ersten Punkt in Ressource und API-Gruppe. Bei jeder anderen Form vergibt es falsche Berechtigungen, und nichts wird synchronisiert.',
  '"{0}" is not a resource name. Use plural.group in lower case, as kubectl get crd shows it.':
    '„{0}“ ist kein Ressourcenname. Verwenden Sie plural.gruppe in Kleinbuchstaben, wie kubectl get crd es anzeigt.',
  'Charts before 0.27 take the version in "{0}" as part of the API group.':
    'Charts vor 0.27 lesen die Version in „{0}“ als Teil der API-Gruppe.',
}

export const unusedOptions: Translations = {
  'Settings of a feature that is not enabled': 'Einstellungen einer nicht eingeschalteten Funktion',
  'Setting the options of a feature does not enable it. To keep them for later, set enabled to false.':
    'Die Optionen einer Funktion schalten sie nicht ein. Um sie für später zu behalten, setzen Sie enabled auf false.',
  '{0} has no effect until you enable {1}.': '{0} wirkt erst, wenn Sie {1} einschalten.',
}

export const quotaKeys: Translations = {
  'This quota does not limit workloads': 'Diese Quota begrenzt keine Workloads',
  'The quota is in the host cluster, which gets the pods of Deployments and Jobs but not these objects. Devices count only with the prefix "requests.".':
    'Die Quota liegt im Host-Cluster, der die Pods von Deployments und Jobs erhält, nicht aber diese Objekte. Geräte zählen nur mit dem Präfix „requests.“.',
  'Kubernetes never counts {0}, only {1}.': 'Kubernetes zählt {0} nie, nur {1}.',
  '{0} limits nothing in the virtual cluster, because this kind is never synced. Limit count/pods instead.':
    '{0} begrenzt im virtuellen Cluster nichts, weil diese Art nie synchronisiert wird. Begrenzen Sie stattdessen count/pods.',
  'A lower default quota still applies': 'Eine niedrigere Standard-Quota gilt weiter',
  'Helm merges your quota with the chart defaults, which limit the same thing under another key. The lower amount applies.':
    'Helm führt Ihre Quota mit dem Chart-Standard zusammen, der dasselbe unter einem anderen Schlüssel begrenzt. Der niedrigere Wert gilt.',
  'You set {0} to {1}, but the default {2}: {3} still applies.':
    'Sie setzen {0} auf {1}, aber der Standardwert {2}: {3} gilt weiter.',
  'Nodes use up the quota of Services': 'Nodes verbrauchen die Quota für Services',
  'To reach each kubelet by IP address, vCluster creates one Service for each visible node. These count against the quota.':
    'Um jedes Kubelet per IP-Adresse zu erreichen, erzeugt vCluster einen Service je sichtbarem Node. Diese zählen zur Quota.',
  'Each of the {0} nodes takes a Service, and the quota allows {1}. None is left for workloads.':
    'Jeder der {0} Nodes belegt einen Service, und die Quota erlaubt {1}. Für Workloads bleibt keiner.',
  'Allow {0} Services': '{0} Services erlauben',
  'Reach kubelets by host name only': 'Kubelets nur per Hostname erreichen',
}

export const initManifests: Translations = {
  'Invalid manifests for the virtual cluster': 'Ungültige Manifeste für den virtuellen Cluster',
  'Helm passes this text on without reading it. If the control plane cannot read it, it applies nothing and exits; before 0.22, it retries forever.':
    'Helm reicht diesen Text ungelesen weiter. Kann die Control Plane ihn nicht lesen, wendet sie nichts an und beendet sich; vor 0.22 versucht sie es endlos erneut.',
  'The manifest at line {0} of this text is not a map.':
    'Das Manifest in Zeile {0} dieses Texts ist keine Map.',
  'The manifest at line {0} of this text has no {1}.': 'Dem Manifest in Zeile {0} dieses Texts fehlt {1}.',
  'The manifest at line {0} of this text has kind twice. Without --- between objects, only the last one is applied.':
    'Das Manifest in Zeile {0} dieses Texts enthält kind zweimal. Ohne --- zwischen den Objekten wird nur das letzte angewendet.',
  'Line {0} of this text is not valid YAML.': 'Zeile {0} dieses Texts ist kein gültiges YAML.',
  'Separate the objects': 'Objekte trennen',
  'Template in plain manifests': 'Template in einfachen Manifesten',
  'Only manifestsTemplate is rendered. The text in manifests is applied as it is, with its braces.':
    'Nur manifestsTemplate wird gerendert. Der Text in manifests wird unverändert angewendet, samt Klammern.',
  'Nothing fills in .Release here. Move these manifests to manifestsTemplate.':
    '.Release wird hier nicht ersetzt. Verschieben Sie diese Manifeste nach manifestsTemplate.',
  'Move them to manifestsTemplate': 'Nach manifestsTemplate verschieben',
  'The control plane cannot render this template': 'Die Control Plane kann dieses Template nicht rendern',
  'It renders the template with the built-in functions of Go, without those of Helm. On an error it exits; before 0.22, it retries forever.':
    'Sie rendert das Template mit den eingebauten Funktionen von Go, ohne die von Helm. Bei einem Fehler beendet sie sich; vor 0.22 versucht sie es endlos erneut.',
  'This is not a Helm template: the function {0} does not exist here.':
    'Dies ist kein Helm-Template: Die Funktion {0} gibt es hier nicht.',
  'The template calls a function that Go does not have. Braces for other programs belong in manifests.':
    'Das Template ruft eine Funktion auf, die Go nicht hat. Klammern für andere Programme gehören in manifests.',
  'The template uses an undeclared variable. Braces for other programs belong in manifests.':
    'Das Template verwendet eine nicht deklarierte Variable. Klammern für andere Programme gehören in manifests.',
  'The text is not a valid Go template. Braces for other programs belong in manifests.':
    'Der Text ist kein gültiges Go-Template. Klammern für andere Programme gehören in manifests.',
}

export const initCharts: Translations = {
  'A chart cannot be installed': 'Ein Chart kann nicht installiert werden',
  'The control plane installs the charts in order and stops at the first failure. Only its log and an annotation report that.':
    'Die Control Plane installiert die Charts der Reihe nach und bricht beim ersten Fehler ab. Das steht nur in ihrem Log und in einer Annotation.',
  'This chart has neither chart.repo nor bundle, so it cannot be installed.':
    'Dieses Chart hat weder chart.repo noch bundle und kann daher nicht installiert werden.',
  'Split the name into repo and name': 'Namen in repo und name aufteilen',
  'The values of this chart are not a YAML map.': 'Die Values dieses Charts sind keine YAML-Map.',
  'The repository ends with the chart name': 'Das Repository endet mit dem Namen des Charts',
  'For oci://, the control plane appends the name to the repository. If the chart is not there, neither it nor any later chart is installed.':
    'Bei oci:// hängt die Control Plane den Namen an das Repository an. Fehlt das Chart dort, wird weder dieses noch ein späteres installiert.',
  'The control plane will pull …/{0}/{1}, which usually does not exist.':
    'Die Control Plane lädt …/{0}/{1}, was meist nicht existiert.',
  'Remove the name from the repository': 'Namen aus dem Repository entfernen',
  'Manifests are applied before the charts': 'Manifeste werden vor den Charts angewendet',
  'A kind that a chart defines is still unknown in a new virtual cluster. The manifests fail and the charts are never installed; from 0.22, the control plane exits.':
    'Eine Art, die ein Chart definiert, ist in einem neuen virtuellen Cluster noch unbekannt. Die Manifeste scheitern, und die Charts werden nie installiert; ab 0.22 beendet sich die Control Plane.',
  'The manifest at line {0} of this text is a custom resource whose kind does not exist yet. Move it to a chart at the end of the list.':
    'Das Manifest in Zeile {0} dieses Texts ist eine Custom Resource, deren Art noch nicht existiert. Verschieben Sie es in ein Chart am Ende der Liste.',
  'A class of the virtual cluster is deleted': 'Eine Klasse des virtuellen Clusters wird gelöscht',
  'While classes are synced from the host cluster, vCluster deletes those that exist only in the virtual cluster.':
    'Solange Klassen aus dem Host-Cluster synchronisiert werden, löscht vCluster jene, die nur im virtuellen Cluster existieren.',
  'vCluster deletes the {0} that this creates, unless the host cluster has one of the same name.':
    'vCluster löscht die hier erzeugte {0}, sofern der Host-Cluster keine gleichnamige hat.',
  'Stop syncing these classes': 'Diese Klassen nicht mehr synchronisieren',
}
