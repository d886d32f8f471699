import type { Translations } from '../../index.ts'

/** Disks and admission on each platform. */
export const platforms: Translations = {
  'Without Auto Mode': 'Ohne Auto Mode',
  'On bare metal, a default storage class was added':
    'Auf Bare Metal wurde eine Standard-Storage-Klasse ergänzt',
  'Copy it for Auto Mode': 'Für Auto Mode kopieren',
  'Run without root and privileges': 'Ohne root und Privilegien ausführen',
  'On AKS Automatic, Deployment Safeguards may reject the chart (inferred, not tried). Exclude the namespace first: "{0}".':
    'Auf AKS Automatic können die Deployment Safeguards das Chart ablehnen (abgeleitet, nicht getestet). Zuerst den Namespace ausnehmen: „{0}“.',
  'Talos enforces "baseline", which rejects {0}.': 'Talos erzwingt „baseline“ und lehnt damit {0} ab.',
  'Talos enforces "baseline": the control plane passes, but workloads with hostPath, host network or privileges are rejected.':
    'Talos erzwingt „baseline“: Die Control Plane erfüllt das, aber Workloads mit hostPath, Host-Netzwerk oder Privilegien werden abgelehnt.',
  'Reject them in the virtual cluster': 'Schon im virtuellen Cluster ablehnen',
  'If the host cluster enforces the Pod Security level "restricted", as RKE2 does with "profile: cis", it rejects the {0}.':
    'Erzwingt der Host-Cluster die Pod-Security-Stufe „restricted“, wie RKE2 mit „profile: cis“, lehnt er die {0} ab.',
  '{0} is a disk type, not a storage class.': '{0} ist ein Disk-Typ, keine Storage-Klasse.',
  'With Auto Mode, the storage class needs the provisioner {0}, so gp2 does not work.':
    'Mit Auto Mode braucht die Storage-Klasse den Provisioner {0}, gp2 funktioniert also nicht.',
  'Without Auto Mode, EKS needs the EBS CSI driver add-on.':
    'Ohne Auto Mode braucht EKS das Add-on mit dem EBS-CSI-Treiber.',
  'For those, create a storage class with the disk type {0}.':
    'Für diese eine Storage-Klasse mit dem Disk-Typ {0} erstellen.',
  'N4, C4 and newer machines of Google Cloud cannot attach the disks of {0}.':
    'N4, C4 und neuere Maschinen von Google Cloud können die Disks von {0} nicht einbinden.',
  '{0} is included only since Kubernetes {1}.': '{0} ist erst ab Kubernetes {1} enthalten.',
  '{0} needs the driver {1}, which Auto Mode does not use.':
    '{0} braucht den Treiber {1}, den Auto Mode nicht verwendet.',
  'This platform includes no Ingress controller: install one first.':
    'Diese Plattform enthält keinen Ingress-Controller: zuerst einen installieren.',
  'This platform includes the Ingress class {0}, but not ingress-nginx.':
    'Diese Plattform enthält die Ingress-Klasse {0}, aber nicht ingress-nginx.',
  'Since {0}, new clusters of {1} no longer include ingress-nginx.':
    'Ab {0} enthalten neue Cluster von {1} kein ingress-nginx mehr.',
  'GKE upgrades automatically beyond {0}, the latest tested version. A maintenance exclusion delays that.':
    'GKE aktualisiert automatisch über {0} hinaus, die neueste getestete Version. Ein Wartungsausschluss verzögert das.',
  'This platform includes no load balancer: install one first, such as MetalLB.':
    'Diese Plattform enthält keinen Load Balancer: zuerst einen installieren, etwa MetalLB.',
  'Create a storage class with the disk type {0}.': 'Eine Storage-Klasse mit dem Disk-Typ {0} erstellen.',
  'Does not work on these nodes.': 'Funktioniert auf diesen Nodes nicht.',
  'SSD. EKS does not include this class: create it first.':
    'SSD. In EKS nicht enthalten: zuerst die Klasse erstellen.',
  'SSD with Auto Mode. Create the class first.': 'SSD mit Auto Mode. Zuerst die Klasse erstellen.',
  'SSD, slow at small sizes. Does not work with Auto Mode.':
    'SSD, bei kleiner Größe langsam. Funktioniert nicht mit Auto Mode.',
  'SSD. Not for N4, C4 and newer machines.': 'SSD. Nicht für N4, C4 und neuere Maschinen.',
  'Balanced disk. Not for N4, C4 and newer machines.':
    'Balanced Disk. Nicht für N4, C4 und neuere Maschinen.',
  'Hyperdisk, for N4, C4 and newer machines. Create the class first.':
    'Hyperdisk, für N4, C4 und neuere Maschinen. Zuerst die Klasse erstellen.',
  'Premium SSD v2, included since AKS 1.35. Stays in one zone.':
    'Premium SSD v2, ab AKS 1.35 enthalten. Bleibt in einer Zone.',
  'The same in Docker Desktop.': 'Dasselbe in Docker Desktop.',
  'AKS Automatic may reject the chart': 'AKS Automatic kann das Chart ablehnen',
  'Its Deployment Safeguards forbid two Services with the same selector, which the chart has. This is inferred from its manual, and was not tried.':
    'Die Deployment Safeguards verbieten zwei Services mit demselben Selektor, wie sie das Chart hat. Das ist aus dem Handbuch abgeleitet und nicht getestet.',
  'Talos rejects privileged pods': 'Talos lehnt privilegierte Pods ab',
  'It enforces the Pod Security level "baseline" outside kube-system. The label pod-security.kubernetes.io/enforce=privileged exempts a namespace.':
    'Es erzwingt außerhalb von kube-system die Pod-Security-Stufe „baseline“. Das Label pod-security.kubernetes.io/enforce=privileged nimmt einen Namespace aus.',
  'A hardened cluster rejects these pods': 'Ein gehärteter Cluster lehnt diese Pods ab',
  'The level "restricted" accepts only pods without root, privilege escalation and capabilities, and with a seccomp profile.':
    'Die Stufe „restricted“ akzeptiert nur Pods ohne root, Rechteausweitung und Capabilities und mit einem seccomp-Profil.',
  'A disk type instead of a storage class': 'Disk-Typ statt Storage-Klasse',
  'The volume stays Pending, unless you have created a class with this name.':
    'Das Volume bleibt Pending, sofern keine Klasse mit diesem Namen erstellt wurde.',
  'EKS needs the right driver for these volumes': 'EKS braucht für diese Volumes den richtigen Treiber',
  'Otherwise they stay Pending. The add-on needs an IAM role, and its setting defaultStorageClass.enabled creates a default class. Fargate cannot mount EBS volumes.':
    'Sonst bleiben sie Pending. Das Add-on braucht eine IAM-Rolle, und seine Einstellung defaultStorageClass.enabled erstellt eine Standardklasse. Fargate kann keine EBS-Volumes einbinden.',
  'Newer machines cannot attach these disks': 'Neuere Maschinen können diese Disks nicht einbinden',
  'Their pods stay in ContainerCreating. Since 1.35.3, GKE includes dynamic-rwo, which chooses a disk type that fits the node.':
    'Ihre Pods bleiben in ContainerCreating. Ab 1.35.3 enthält GKE die Klasse dynamic-rwo, die einen zum Node passenden Disk-Typ wählt.',
  'The host cluster is too old for this storage class':
    'Der Host-Cluster ist zu alt für diese Storage-Klasse',
  'Some machine types of Google Cloud, such as N4 and C4, support only Hyperdisk, which E2 and N2 do not support. The disk is created, but not attached.':
    'Manche Maschinentypen von Google Cloud, etwa N4 und C4, unterstützen nur Hyperdisk, E2 und N2 dagegen nicht. Die Disk wird erstellt, aber nicht eingebunden.',
  'GKE upgrades the host cluster automatically': 'GKE aktualisiert den Host-Cluster automatisch',
  'Later versions of Kubernetes are untested, but usually work.':
    'Spätere Versionen von Kubernetes sind nicht getestet, funktionieren aber meist.',
  'The Ingress may have no controller': 'Dem Ingress fehlt vielleicht der Controller',
  'Another controller ignores the annotations for ingress-nginx, and needs its own setting for TLS passthrough.':
    'Ein anderer Controller ignoriert die Annotationen für ingress-nginx und braucht eine eigene Einstellung für TLS-Passthrough.',
  'The Service may get no address': 'Der Service bekommt vielleicht keine Adresse',
  'Kubernetes itself provides no load balancers.': 'Kubernetes selbst stellt keine Load Balancer bereit.',
  'The default class of the host cluster is used. New clusters of EKS, RKE2 and Talos have none.':
    'Die Standardklasse des Host-Clusters wird verwendet. Neue Cluster von EKS, RKE2 und Talos haben keine.',
  RKE2: 'RKE2',
  Talos: 'Talos',
}
