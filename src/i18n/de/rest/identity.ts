import type { Translations } from '../../index.ts'

/** A change of the name or namespace of a release. */
export const identity: Translations = {
  'Name of the HelmRelease or Application': 'Name des HelmRelease oder der Application',
  'Namespace of the HelmRelease or Application': 'Namespace des HelmRelease oder der Application',
  'Release name': 'Release-Name',
  'Destination cluster': 'Zielcluster',
  'A release with another identity is a new installation.':
    'Ein Release mit anderer Identität ist eine neue Installation.',
  'Flux uninstalls the release, which deletes all workloads, and installs a new one.':
    'Flux deinstalliert das Release, was alle Workloads löscht, und installiert ein neues.',
  'Terraform uninstalls the release, which deletes all workloads, and installs a new one.':
    'Terraform deinstalliert das Release, was alle Workloads löscht, und installiert ein neues.',
  'Argo CD treats this as another installation. If it prunes or deletes the old one, all workloads are deleted.':
    'Argo CD behandelt dies als andere Installation. Wenn es die alte entfernt, werden alle Workloads gelöscht.',
  'This installs a second virtual cluster. The old one runs until it is uninstalled, which deletes all workloads.':
    'Dies installiert einen zweiten virtuellen Cluster. Der alte läuft bis zu seiner Deinstallation, die alle Workloads löscht.',
  'The data stays in the external store. Two virtual clusters must never use it at the same time.':
    'Die Daten bleiben im externen Datenspeicher. Zwei virtuelle Cluster dürfen ihn nie gleichzeitig verwenden.',
  'The data is deleted with the old release. The new virtual cluster starts empty.':
    'Die Daten werden mit dem alten Release gelöscht. Der neue virtuelle Cluster startet leer.',
  'The data stays on your own volume, if that outlives the pod.':
    'Die Daten bleiben auf Ihrem eigenen Volume, sofern es den Pod überdauert.',
  'The new virtual cluster starts empty. The old data stays on its volume until the claim or the namespace is deleted.':
    'Der neue virtuelle Cluster startet leer. Die alten Daten bleiben auf ihrem Volume, bis der Claim oder der Namespace gelöscht wird.',
  'The volume with the data of the control plane is kept and used again. The volumes of workloads can be lost.':
    'Das Volume mit den Daten der Control Plane bleibt erhalten und wird wieder verwendet. Die Volumes der Workloads können verloren gehen.',
}
