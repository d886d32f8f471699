import type { Translations } from '../../index.ts'

export const defects: Translations = {
  'Known defect of this version': 'Bekannter Fehler dieser Version',
  'This release of vCluster has a bug that affects these settings or this host cluster. A later release fixes it.':
    'Diese Version von vCluster hat einen Fehler, der diese Einstellungen oder diesen Host-Cluster betrifft. Eine spätere Version behebt ihn.',
  'Add it to {0}': 'Zu {0} hinzufügen',
  'This chart names the wrong API group, so vCluster may not read RuntimeClasses':
    'Dieser Chart nennt die falsche API-Gruppe, daher darf vCluster keine RuntimeClasses lesen',
  'Allow get, list and watch for runtimeclasses of node.k8s.io in rbac.clusterRole.extraRules.':
    'Erlauben Sie in rbac.clusterRole.extraRules get, list und watch für runtimeclasses aus node.k8s.io.',
  'This chart gives the right to read the platform API key to an account in the wrong namespace':
    'Dieser Chart gibt das Recht, den API-Schlüssel der Plattform zu lesen, einem Konto im falschen Namespace',
  'Keep the Secret with the key in the namespace of the release.':
    'Legen Sie das Secret mit dem Schlüssel in den Namespace der Release.',
  'This version assumes the Service range 10.96.0.0/12 if it cannot detect it, as on Kubernetes 1.33 and later':
    'Diese Version nimmt den Service-Bereich 10.96.0.0/12 an, wenn sie ihn nicht erkennt, etwa ab Kubernetes 1.33',
  'Set serviceCIDR to the Service range of the host cluster.':
    'Setzen Sie serviceCIDR auf den Service-Bereich des Host-Clusters.',
}
