import type { Translations } from '../../index.ts'

export const defects: Translations = {
  'The log contains "failed to detect service CIDR".': 'Das Log enthält „failed to detect service CIDR“.',
  'The Service asks for an IP family for which the cluster has no Service range.':
    'Der Service verlangt eine IP-Familie, für die der Cluster keinen Service-Bereich hat.',
  'This version of vCluster detects only one IP family of a dual-stack host cluster':
    'Diese Version von vCluster erkennt nur eine IP-Familie eines Dual-Stack-Host-Clusters',
  'The annotation vcluster.loft.sh/service-cidr has one range, although the host cluster has two.':
    'Die Annotation vcluster.loft.sh/service-cidr enthält einen Bereich, obwohl der Host-Cluster zwei hat.',
  'Set serviceCIDR to both ranges, separated by a comma, the stored one first. An upgrade alone keeps the stored range.':
    'Setzen Sie serviceCIDR auf beide Bereiche, durch ein Komma getrennt, den gespeicherten zuerst. Ein Upgrade allein behält den gespeicherten Bereich.',
  'external.platform.apiKey.namespace is not $NS.': 'external.platform.apiKey.namespace ist nicht $NS.',
  'The cluster has only one IP family': 'Der Cluster hat nur eine IP-Familie',
  'Only one range is listed. The command needs Kubernetes 1.33 or later.':
    'Es wird nur ein Bereich genannt. Der Befehl braucht Kubernetes 1.33 oder neuer.',
  'Remove ipFamilies from the Service, and set its ipFamilyPolicy to PreferDualStack.':
    'Entfernen Sie ipFamilies aus dem Service und setzen Sie seine ipFamilyPolicy auf PreferDualStack.',
}
