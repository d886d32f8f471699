import type { Translations, Value } from '../../index.ts'

/** The German of sections/back-up.ts. */
export const runbookBackUp: Translations = {
  'Back up': 'Backup erstellen',
  'Use a vCluster CLI of the same minor version as the chart. Log in to the registry or bucket first; s3://BUCKET/KEY works as well. Credentials in the address end up in your shell history.':
    'Eine vCluster-CLI in derselben Minor-Version wie das Chart verwenden. Vorher an der Registry oder am Bucket anmelden; s3://BUCKET/KEY funktioniert auch. Zugangsdaten in der Adresse landen in der Shell-History.',
  'The control plane takes the snapshot in the background.':
    'Die Control Plane erstellt den Snapshot im Hintergrund.',
  'The output ends with "Successfully wrote snapshot".':
    'Die Ausgabe endet mit „Successfully wrote snapshot“.',
  'STATUS is Completed. Otherwise, check the log of the control plane.':
    'STATUS ist Completed. Sonst das Log der Control Plane prüfen.',
  'A table with hash, revision and number of keys. Copy the file to a place outside this cluster. It contains all Secrets of the virtual cluster.':
    'Eine Tabelle mit Hash, Revision und Zahl der Schlüssel. Die Datei an einen Ort außerhalb dieses Clusters kopieren. Sie enthält alle Secrets des virtuellen Clusters.',
  'Back up your etcd with its own tools, from a machine that can reach it.':
    'Das eigene etcd mit dessen Werkzeugen sichern, von einem Rechner aus, der es erreicht.',
  'Do not rely on vcluster snapshot here: it may seem to work, but does not support deployed etcd.':
    'Verlassen Sie sich hier nicht auf vcluster snapshot: Es scheint zu funktionieren, unterstützt aber kein bereitgestelltes etcd.',
  'Take the snapshot with an etcdctl of the same minor version as the etcd image.':
    'Den Snapshot mit etcdctl in derselben Minor-Version wie das etcd-Image erstellen.',
  'The data is in an emptyDir: it is lost with the pod, and a backup cannot be restored. Use a persistent volume before you store anything important.':
    'Die Daten liegen in einem emptyDir: Sie gehen mit dem Pod verloren, und ein Backup lässt sich nicht einspielen. Ein persistentes Volume verwenden, bevor Sie etwas Wichtiges speichern.',
  'The backup does not include the values, so keep this file as well. It may contain passwords.':
    'Das Backup enthält die Values nicht, daher auch diese Datei aufbewahren. Sie kann Passwörter enthalten.',
  'Volumes of workloads are not part of this backup. Back them up with Velero or the tools of your storage.':
    'Volumes der Workloads sind nicht Teil dieses Backups. Mit Velero oder den Werkzeugen des Speichersystems sichern.',
}

/** The German of sections/connect.ts. */
export const runbookConnect: Translations = {
  Connect: 'Verbinden',
  'The namespaces of the virtual cluster. kubectl now uses the virtual cluster; vcluster disconnect switches back. All other commands in this runbook are for the host cluster.':
    'Die Namespaces des virtuellen Clusters. kubectl verwendet jetzt den virtuellen Cluster; vcluster disconnect schaltet zurück. Alle anderen Befehle in diesem Runbook gelten für den Host-Cluster.',
  'While connected: CoreDNS is Running. Pending: the pods cannot be scheduled on the host cluster.':
    'Solange die Verbindung besteht: CoreDNS ist Running. Pending: Die Pods lassen sich auf dem Host-Cluster nicht einplanen.',
  'Or with kubectl alone:': 'Oder mit kubectl allein:',
  'A kubeconfig with full access to the virtual cluster. "not found": the control plane is not ready yet.':
    'Eine Kubeconfig mit vollem Zugriff auf den virtuellen Cluster. „not found“: Die Control Plane ist noch nicht bereit.',
  'Leave this running and continue in a second terminal. The kubeconfig points to https://localhost:8443.':
    'Laufen lassen und in einem zweiten Terminal weitermachen. Die Kubeconfig zeigt auf https://localhost:8443.',
  'The kubeconfig points to {0}.': 'Die Kubeconfig zeigt auf {0}.',
  'The namespaces of the virtual cluster, not those of the host cluster.':
    'Die Namespaces des virtuellen Clusters, nicht die des Host-Clusters.',
  'EXTERNAL-IP is the address of the API server. <pending>: the load balancer could not be created.':
    'EXTERNAL-IP ist die Adresse des API-Servers. <pending>: Es konnte kein Load Balancer angelegt werden.',
  'The port after the colon is open on every node of the host cluster.':
    'Der Port hinter dem Doppelpunkt ist auf jedem Node des Host-Clusters offen.',
  'The host name points to the control plane. TLS must pass through to it, because it verifies client certificates.':
    'Der Hostname zeigt auf die Control Plane. TLS muss bis dorthin durchgereicht werden, weil sie Client-Zertifikate prüft.',
}

/** The German of database-backup.ts, volume-snapshots.ts and stop-and-start.ts. */
export const runbookData: Translations = {
  'The database cannot be determined from the values. Use the tools of the database server, and only for the database of this virtual cluster.':
    'Die Datenbank lässt sich aus den Values nicht bestimmen. Die Werkzeuge des Datenbankservers verwenden, und nur für die Datenbank dieses virtuellen Clusters.',
  'All data is in the database, so back up the database itself. Each virtual cluster has its own.':
    'Alle Daten liegen in der Datenbank, daher die Datenbank selbst sichern. Jeder virtuelle Cluster hat eine eigene.',
  'Run this on a machine that can reach the server. It asks for the password. The file contains all Secrets of the virtual cluster.':
    'Auf einem Rechner ausführen, der den Server erreicht. Der Befehl fragt nach dem Passwort. Die Datei enthält alle Secrets des virtuellen Clusters.',
  'Stop the control plane, so that nothing writes while the database is replaced.':
    'Die Control Plane stoppen, damit nichts schreibt, während die Datenbank ersetzt wird.',
  'The command ends without errors. It also replaces the tables of other virtual clusters in the same database.':
    'Der Befehl endet ohne Fehler. Er ersetzt auch die Tabellen anderer virtueller Cluster in derselben Datenbank.',

  'Take a snapshot of the volume while nothing writes to it. The storage driver must support VolumeSnapshots. The API is unavailable meanwhile; workloads keep running.':
    'Einen Snapshot des Volumes erstellen, während nichts darauf schreibt. Der Storage-Treiber muss VolumeSnapshots unterstützen. Die API ist so lange nicht erreichbar; Workloads laufen weiter.',
  'Every snapshot is ready to use. If one with this name already exists, no new one is created: delete it first. "no matches for kind": the snapshot CRDs are not installed; copy the volume with the tools of your storage.':
    'Jeder Snapshot ist bereit. Gibt es schon einen mit diesem Namen, entsteht kein neuer: den alten vorher löschen. „no matches for kind“: Die Snapshot-CRDs sind nicht installiert; das Volume mit den Werkzeugen des Speichersystems kopieren.',
  'This deletes the volumes with the current data. Continue only when the snapshots are ready.':
    'Das löscht die Volumes mit den aktuellen Daten. Nur weitermachen, wenn die Snapshots bereit sind.',
  'The volumes exist again. They may stay Pending until the pods start.':
    'Die Volumes existieren wieder. Sie können Pending bleiben, bis die Pods starten.',
  'Delete the PersistentVolumeClaim {0}, and create one with the same name, size and class that has the VolumeSnapshot {1} as its dataSource.':
    'Den PersistentVolumeClaim {0} löschen und einen mit gleichem Namen, gleicher Größe und Klasse anlegen, der den VolumeSnapshot {1} als dataSource hat.',

  'All pods are gone. "no matching resources found" means the same.':
    'Kein Pod ist übrig. „no matching resources found“ bedeutet dasselbe.',
  'The pod is ready within minutes. If not, check its events and log as described under "Verify".':
    'Der Pod ist binnen Minuten bereit. Wenn nicht, Events und Log ansehen wie unter „Überprüfen“.',
  'All {0} pods are ready within minutes. If not, check their events and logs as described under "Verify".':
    'Alle {0} Pods sind binnen Minuten bereit. Wenn nicht, Events und Log ansehen wie unter „Überprüfen“.',
}

/** The German of etcd-access.ts and etcd-restore.ts. */
export const runbookEtcd: Translations = {
  'Three PEM files in the current directory. Anyone who has them can read and change all data of the virtual cluster: delete them when you are done.':
    'Drei PEM-Dateien im aktuellen Verzeichnis. Wer sie hat, kann alle Daten des virtuellen Clusters lesen und ändern: nach Gebrauch löschen.',
  'Leave this running and continue in a second terminal, in the same directory.':
    'Laufen lassen und in einem zweiten Terminal im selben Verzeichnis weitermachen.',
  'Put the CA, the client certificate and its key into the current directory as {0}.':
    'CA, Client-Zertifikat und dessen Schlüssel als {0} in das aktuelle Verzeichnis legen.',

  'Create a helper pod for each volume. You can replace busybox with any image that has a shell and tar.':
    'Je Volume einen Hilfs-Pod erstellen. Statt busybox lässt sich jedes Image mit Shell und tar verwenden.',
  'Every helper pod is ready. Pending: no node can use its volume.':
    'Jeder Hilfs-Pod ist bereit. Pending: Kein Node kann sein Volume verwenden.',
  'Existing data is kept as member.before until you delete it; the volume needs space for both.':
    'Vorhandene Daten bleiben als member.before, bis Sie sie löschen; das Volume braucht Platz für beides.',
  'All data of the member is restored from one snapshot. Use an etcdutl of the same minor version as the image {0}.':
    'Alle Daten des Mitglieds werden aus einem Snapshot wiederhergestellt. Dazu etcdutl in derselben Minor-Version wie das Image {0} verwenden.',
  'All {0} members are restored from one snapshot. Use an etcdutl of the same minor version as the image {1}.':
    'Alle {0} Mitglieder werden aus einem Snapshot wiederhergestellt. Dazu etcdutl in derselben Minor-Version wie das Image {1} verwenden.',
  'One directory for each member. "hash mismatch": the file is damaged, use an older one.':
    'Ein Verzeichnis je Mitglied. „hash mismatch“: Die Datei ist beschädigt, eine ältere verwenden.',
  'Every endpoint is healthy. Start the control plane only then.':
    'Jeder Endpunkt meldet „healthy“. Erst dann die Control Plane starten.',
}

/** The German of sections/fail-over.ts. */
export const runbookFailOver: Translations = {
  'Test the failover': 'Failover testen',
  'The control plane survives the loss of {0} of {1} replicas. During the test, watch its API from a second terminal: run kubectl get --raw=/readyz repeatedly with the kubeconfig of the virtual cluster.':
    'Die Control Plane übersteht den Verlust von {0} von {1} Replikaten. Während des Tests ihre API in einem zweiten Terminal beobachten: immer wieder kubectl get --raw=/readyz mit der Kubeconfig des virtuellen Clusters.',
  'The API keeps responding through the other replicas. Within about {0} seconds, a replica becomes leader. The pod comes back with the same name and may reclaim the Lease before that.':
    'Die API antwortet weiter über die anderen Replikate. Innerhalb von etwa {0} Sekunden wird ein Replikat Leader. Der Pod kommt unter demselben Namen zurück und übernimmt das Lease womöglich schon vorher wieder.',
  'The API keeps responding through the other replicas. Within about {0} seconds, a replica becomes leader.':
    'Die API antwortet weiter über die anderen Replikate. Innerhalb von etwa {0} Sekunden wird ein Replikat Leader.',
  'The name of the leader, and {0} of {1} replicas ready. If there is no leader after that time, read the logs of all replicas.':
    'Der Name des Leaders, und {0} von {1} Replikaten sind bereit. Gibt es nach dieser Zeit keinen Leader, die Logs aller Replikate lesen.',
  'etcd survives the loss of {0} of {1} members. Without a quorum, it serves neither writes nor consistent reads.':
    'etcd übersteht den Verlust von {0} von {1} Mitgliedern. Ohne Quorum beantwortet es weder Schreibzugriffe noch konsistente Lesezugriffe.',
  'The API keeps responding, the member comes back with its data, and every endpoint is healthy.':
    'Die API antwortet weiter, das Mitglied kommt mit seinen Daten zurück, und jeder Endpunkt meldet „healthy“.',
  'Then drain a node. This evicts all pods on it, including those of other virtual clusters, so do it in a maintenance window.':
    'Dann einen Node-Drain ausführen. Er verdrängt alle Pods auf dem Node, auch die anderer virtueller Cluster: nur in einem Wartungsfenster.',
}

/** The German of sections/install.ts. */
export const runbookInstall: Translations = {
  Install: 'Installation',
  'Save this configuration as values.yaml in the current directory. Other versions of the chart may not support all of its keys.':
    'Diese Konfiguration als values.yaml im aktuellen Verzeichnis speichern. Andere Versionen des Charts unterstützen womöglich nicht alle Schlüssel.',
}

/** The German of sections/join-nodes.ts. */
export const runbookJoinNodes: Translations = {
  'Join nodes': 'Nodes hinzufügen',
  'Connect as above, then create a token. Keep it secret: anyone who has it can add a node.':
    'Wie oben verbinden, dann ein Token erzeugen. Geheim halten: Wer es hat, kann einen Node hinzufügen.',
  'A join command for the node. The node must be able to reach the API server at the address in it, so a cluster-internal address does not work.':
    'Ein Join-Befehl für den Node. Der Node muss den API-Server unter der Adresse darin erreichen; eine clusterinterne Adresse funktioniert daher nicht.',
  'Run that command as root on each node.': 'Diesen Befehl auf jedem Node als root ausführen.',
  'While connected: every node is Ready within minutes. If not, read the log of the kubelet on the node.':
    'Solange die Verbindung steht: Jeder Node ist binnen Minuten Ready. Wenn nicht, das Log des Kubelets auf dem Node lesen.',
}

/** The German of sections/prerequisites.ts. */
export const runbookPrerequisites: Translations = {
  'Before you start': 'Vorbereitung',
  'The configuration still has errors. Fix these first:':
    'Die Konfiguration hat noch Fehler. Zuerst diese beheben:',
  'The context of the host cluster. Helm 3.10 or later; a vCluster CLI of the same minor version as the chart.':
    'Der Kontext des Host-Clusters. Helm 3.10 oder neuer; eine vCluster-CLI in derselben Minor-Version wie das Chart.',
  'This configuration uses a Pro feature: connect to vCluster Platform, or have a licence key ready, before the control plane starts.':
    'Diese Konfiguration nutzt eine Pro-Funktion: Vor dem Start der Control Plane mit vCluster Platform verbinden oder einen Lizenzschlüssel bereithalten.',
  '"yes" on every line.': '„yes“ in jeder Zeile.',
  'at least {0} for {1}, plus one to drain nodes without downtime':
    'mindestens {0} für {1}, dazu einer für Node-Drains ohne Ausfallzeit',
  'one with enough capacity for {0}': 'einer mit genug Kapazität für {0}',
  'If the default class uses local disks, such as rancher.io/local-path, replacing a node costs an etcd member, and the next drain hangs. Choose another class if your node upgrades replace nodes.':
    'Verwendet die Standardklasse lokale Festplatten, etwa rancher.io/local-path, kostet der Austausch eines Nodes ein etcd-Mitglied, und der nächste Drain hängt. Eine andere Klasse wählen, wenn Node-Upgrades die Nodes austauschen.',
  'Ready nodes in at least {0} zones: {1}. Each of them has a value for the labels that spread the pods.':
    'Nodes mit Status Ready in mindestens {0} Zonen: {1}. Jeder davon hat einen Wert für die Labels, nach denen die Pods verteilt werden.',
  'Ready nodes: {0}. Each of them has a value for the labels that spread the pods.':
    'Nodes mit Status Ready: {0}. Jeder davon hat einen Wert für die Labels, nach denen die Pods verteilt werden.',
  'Afterwards: {0}.': 'Danach gilt: {0}.',
}

/** The German of sections/remove.ts. */
export const runbookRemove: Translations = {
  Remove: 'Entfernen',
  'Without these options, the CLI also deletes volumes, and the namespace if it created it.':
    'Ohne diese Optionen löscht die CLI auch Volumes und den Namespace, falls sie ihn erstellt hat.',
  'Uninstall the release with Helm, which keeps the volumes.':
    'Das Release mit Helm deinstallieren. Die Volumes bleiben erhalten.',
  'Delete the virtual cluster with the vCluster CLI.': 'Den virtuellen Cluster mit der vCluster-CLI löschen.',
  'Remove the HelmRelease from Git, but keep the namespace {0}, which contains the volumes.':
    'Das HelmRelease aus Git entfernen, aber den Namespace {0} behalten: Er enthält die Volumes.',
  'Continue when REVISION shows your commit: until then, Flux would install the release again.':
    'Fahren Sie fort, sobald REVISION Ihren Commit zeigt: Bis dahin würde Flux das Release erneut installieren.',
  'Delete the HelmRelease, if Flux has not done so.':
    'Das HelmRelease löschen, falls Flux es nicht schon gelöscht hat.',
  'If Flux was paused, the release keeps running: remove it with {0}':
    'War Flux angehalten, läuft das Release weiter: Entfernen Sie es mit {0}',
  'Delete the Application, then its file in Git.': 'Die Application löschen, danach ihre Datei in Git.',
  'Remove the helm_release from the configuration, then apply it.':
    'Das helm_release aus der Konfiguration entfernen und diese anwenden.',
  'Confirm the plan only if it destroys nothing but the release.':
    'Den Plan nur bestätigen, wenn er nichts außer dem Release löscht.',
  'Delete the Cluster. This also deletes the volume claim {0}, if there is one: back up its data first.':
    'Den Cluster löschen. Das löscht auch den Volume Claim {0}, falls es ihn gibt: Sichern Sie vorher seine Daten.',
  'Delete the virtual cluster with vCluster Platform, which may also delete its volumes: back up the data first.':
    'Den virtuellen Cluster mit vCluster Platform löschen. Das kann auch seine Volumes löschen: Sichern Sie vorher die Daten.',
  'The namespaces of the workloads. The next command deletes them with everything in them.':
    'Die Namespaces der Workloads. Der nächste Befehl löscht sie mit ihrem ganzen Inhalt.',
  'Do not use helm uninstall: synced namespaces and their workloads would keep running. Only the vCluster CLI deletes them.':
    'Nicht helm uninstall verwenden: Synchronisierte Namespaces und ihre Workloads würden weiterlaufen. Nur die vCluster-CLI löscht sie.',
  'The volumes of workloads are deleted as well. Back up the data that you need, or set the reclaim policy of these volumes to Retain.':
    'Die Volumes der Workloads werden ebenfalls gelöscht. Benötigte Daten sichern oder die Reclaim-Policy dieser Volumes auf Retain setzen.',
  'The data is permanently deleted.': 'Die Daten sind endgültig gelöscht.',
}

/** The German of sections/restore.ts. */
export const runbookRestore: Translations = {
  Restore: 'Wiederherstellen',
  'A restore replaces all data of the virtual cluster. Back up the current state first, and practise on a copy before you need it.':
    'Eine Wiederherstellung ersetzt alle Daten des virtuellen Clusters. Zuerst den aktuellen Stand sichern, und vor dem Ernstfall an einer Kopie üben.',
  'If the control plane has already started with an empty store, the volumes of workloads are gone. After the restore, recreate their claims, which would otherwise stay Pending, and pods without a controller.':
    'Ist die Control Plane schon mit leerem Speicher-Backend gestartet, sind die Volumes der Workloads weg. Nach der Wiederherstellung ihre Claims, die sonst Pending bleiben, und Pods ohne Controller neu erstellen.',
  'The CLI stops the control plane, restores the snapshot in a separate pod and starts the control plane again. It deletes the volumes of the etcd members: the first member gets the restored data, and the others join it with empty volumes. All workload pods are recreated.':
    'Die CLI stoppt die Control Plane, stellt den Snapshot in einem eigenen Pod wieder her und startet die Control Plane erneut. Sie löscht die Volumes der etcd-Mitglieder: Das erste bekommt die wiederhergestellten Daten, die anderen treten ihm mit leeren Volumes bei. Alle Workload-Pods werden neu erstellt.',
  'The CLI stops the control plane, restores the snapshot in a separate pod and starts the control plane again. All workload pods are recreated.':
    'Die CLI stoppt die Control Plane, stellt den Snapshot in einem eigenen Pod wieder her und startet die Control Plane erneut. Alle Workload-Pods werden neu erstellt.',
  'The output ends with "Successfully restored snapshot". If the command fails, run it again before you do anything else: do not use a partly restored virtual cluster.':
    'Die Ausgabe endet mit „Successfully restored snapshot“. Schlägt der Befehl fehl, ihn als Erstes erneut ausführen: Ein nur teilweise wiederhergestellter virtueller Cluster darf nicht verwendet werden.',
  'Restore your etcd cluster from the snapshot taken above, as described in its own runbook.':
    'Ihren etcd-Cluster aus dem oben erstellten Snapshot wiederherstellen, wie in dessen eigenem Runbook beschrieben.',
  'Private nodes are part of the data. Delete those that no longer exist with kubectl delete node. To rejoin those that were added later, end the join command with: sh -s -- --force-join':
    'Private Nodes sind Teil der Daten. Nicht mehr vorhandene mit kubectl delete node löschen. Damit später hinzugefügte wieder beitreten, den Join-Befehl so beenden: sh -s -- --force-join',
  'Follow "Verify" and "Connect", and check that all your objects are there.':
    '„Überprüfen“ und „Verbinden“ durchgehen und prüfen, ob alle Objekte da sind.',
}

/** The German of what all chapters of a runbook share: its title, its warnings, and why there is none. */
export const runbookCommon: Translations = {
  'Runbook: {0} in {1}, vCluster {2}': 'Runbook: {0} im Namespace {1}, vCluster {2}',
  Warning: 'Warnung',
  'No runbook yet': 'Noch kein Runbook',
  'The chart rejects this configuration: {0}': 'Das Chart lehnt diese Konfiguration ab: {0}',
  'The chart renders no control plane for this configuration.':
    'Das Chart rendert für diese Konfiguration keine Control Plane.',
}

/** The German of sections/scale.ts. */
export const runbookScale: Translations = {
  Scale: 'Skalieren',
  'SQLite is a file in one pod, so it allows only one replica.':
    'SQLite ist eine Datei in einem Pod und erlaubt daher nur ein Replikat.',
  'Set {0} to 1, 3 or 5 and upgrade; members join automatically. To scale down, go one step at a time and check the member list in between.':
    '{0} auf 1, 3 oder 5 setzen und ein Upgrade ausführen; Mitglieder treten automatisch bei. Beim Verkleinern schrittweise vorgehen und dazwischen die Mitgliederliste prüfen.',
  'Set {0} to any number and upgrade. Two replicas are enough to survive the loss of one: they need no quorum.':
    '{0} auf eine beliebige Zahl setzen und ein Upgrade ausführen. Schon zwei Replikate überstehen den Verlust von einem: Sie brauchen kein Quorum.',
  'Do not change the number of etcd members ({0}), except to 0 and back: new members would form a separate cluster. For more members, migrate to embedded etcd or recreate the virtual cluster.':
    'Die Zahl der etcd-Mitglieder ({0}) nicht ändern, außer auf 0 und zurück: Neue Mitglieder würden einen eigenen Cluster bilden. Für mehr Mitglieder zu eingebettetem etcd migrieren oder den virtuellen Cluster neu erstellen.',
  'Change replicas in the values, not with kubectl: the next upgrade would undo that.':
    'Replikate in den Values ändern, nicht mit kubectl: Das nächste Upgrade würde das rückgängig machen.',
  'The volumes of {0} are deleted with their StatefulSet. Set their retention policy to Retain and upgrade before you expand them.':
    'Die Volumes von {0} werden mit ihrem StatefulSet gelöscht. Vor dem Vergrößern ihre Retention-Policy auf Retain setzen und ein Upgrade ausführen.',
  'The volumes of {0} can be expanded manually if their storage class allows it (allowVolumeExpansion). They cannot shrink.':
    'Die Volumes von {0} lassen sich von Hand vergrößern, wenn ihre Storage-Klasse es erlaubt (allowVolumeExpansion). Verkleinern ist nicht möglich.',
}

/** The German of sections/stays.ts. */
export const runbookStays: Translations = {
  'Settings that are hard to change later': 'Später kaum änderbar',
  'Decide on these settings before you store data. Most later changes require a new virtual cluster and a migration.':
    'Diese Einstellungen festlegen, bevor es Daten gibt. Die meisten späteren Änderungen erfordern einen neuen virtuellen Cluster und eine Migration.',

  Setting: 'Einstellung',
  Now: 'Jetzt',
  Details: 'Details',
  'not set': 'nicht gesetzt',
  'Name and namespace': 'Name und Namespace',
  '{0} in {1}': '{0} in {1}',
  'Objects and certificates are named after them.': 'Objekte und Zertifikate sind danach benannt.',
  'A different number breaks the etcd cluster.': 'Eine andere Zahl zerstört den etcd-Cluster.',
}

/** The German of sections/upgrade-path.ts. */
export const runbookUpgradePath: Translations = {
  Chart: 'Chart',
}

/** The German of sections/upgrade.ts. */
export const runbookUpgrade: Translations = {
  Upgrade: 'Upgrade',
}

const pods = (count: Value | undefined): string => (count === 1 ? '1 Pod' : `${count} Pods`)

const ready = (count: Value | undefined): string =>
  count === 1 ? 'Running und bereit' : 'alle Running und bereit'

/** The German of sections/verify.ts. */
export const runbookVerify: Translations = {
  Verify: 'Überprüfen',
  'STATUS is deployed. pending-install or pending-upgrade: a Helm run was interrupted.':
    'STATUS ist deployed. pending-install oder pending-upgrade: Ein Helm-Lauf wurde abgebrochen.',
  '{0} etcd pods, all Running and ready, on different nodes if anti-affinity requires it.':
    '{0} etcd-Pods, alle Running und bereit, auf verschiedenen Nodes, wenn Anti-Affinität das verlangt.',
  '{0} etcd pod{1}, all Running and ready.': (count) => `${pods(count)} von etcd, ${ready(count)}.`,
  '{0} control-plane pods, all Running and ready, on different nodes if anti-affinity requires it.':
    '{0} Control-Plane-Pods, alle Running und bereit, auf verschiedenen Nodes, wenn Anti-Affinität das verlangt.',
  '{0} control-plane pod{1}, all Running and ready.': (count) =>
    `${pods(count)} der Control Plane, ${ready(count)}.`,
  'Pending: read the events of the pod. Missing: read those of its owner; a quota or the pod security level of the namespace may reject it. Restarting: read the log of the last run.':
    'Pending: die Events des Pods lesen. Nicht vorhanden: die Events seines Besitzers lesen; eine Quota oder die Pod-Security-Stufe des Namespaces kann ihn ablehnen. Ständige Neustarts: das Log des letzten Laufs lesen.',
  'Only if something is wrong.': 'Nur wenn etwas nicht stimmt.',
  'Every volume is Bound. Pending: the storage class is missing, or the volume waits for a pod that cannot be scheduled.':
    'Jedes Volume ist Bound. Pending: Die Storage-Klasse fehlt, oder das Volume wartet auf einen Pod, der sich nicht einplanen lässt.',
  'The name of the leader pod followed by "{0}", and a time that advances. All replicas serve the API; only the leader runs the controllers and the syncer. No Lease: the control plane is not allowed to write Leases, so check its Role.':
    'Der Pod-Name des Leaders mit „{0}“ dahinter und eine Zeit, die weiterläuft. Alle Replikate beantworten API-Anfragen; nur der Leader führt die Controller und den Syncer aus. Kein Lease: Die Control Plane darf keine Leases schreiben; die Role prüfen.',
  'Every endpoint is healthy, {0} of {1} members are started, and exactly one is the leader. A missing member has lost its data or cannot reach the others on port 2380.':
    (started, all) =>
      `Jeder Endpunkt meldet „healthy“, ${started} von ${all} ${all === 1 ? 'Mitglied' : 'Mitgliedern'} ${started === 1 ? 'ist' : 'sind'} „started“, genau eines ist der Leader. Ein fehlendes Mitglied hat seine Daten verloren oder erreicht die anderen nicht über Port 2380.`,
  'Query etcd from your machine, with an etcdctl of the same minor version as the server.':
    'etcd von Ihrem Rechner aus abfragen, mit etcdctl in derselben Minor-Version wie der Server.',
  'The endpoint is healthy; {0} members are started and none is a learner.': (count) =>
    count === 1
      ? 'Der Endpunkt meldet „healthy“; 1 Mitglied ist „started“ und kein Learner.'
      : `Der Endpunkt meldet „healthy“; ${count} Mitglieder sind „started“, keines ist ein Learner.`,
  'The endpoint is healthy; all members are started and none is a learner.':
    'Der Endpunkt meldet „healthy“; alle Mitglieder sind „started“, keines ist ein Learner.',
  'ALLOWED DISRUPTIONS is at least 1 while all pods are ready. 0 blocks every drain.':
    'ALLOWED DISRUPTIONS ist mindestens 1, solange alle Pods bereit sind. 0 blockiert jeden Drain.',
}

/** What is said of an imported text: what it is, where its values come from, and what became of them. */
export const imports: Translations = {
  'Helm prints “STATUS: deployed” and does not wait for the pods.':
    'Helm meldet „STATUS: deployed“ und wartet nicht auf die Pods.',
  'Terraform shows a plan, asks for confirmation and waits for the pods.':
    'Terraform zeigt einen Plan, fragt nach und wartet dann auf die Pods.',
  'Helm does not manage objects that you apply manually.':
    'Helm verwaltet keine Objekte, die Sie von Hand anwenden.',
  'Requires the vCluster provider in this cluster, which installs the chart.':
    'In diesem Cluster muss der vCluster-Provider laufen; er installiert das Chart.',
  Prepare: 'Vorbereiten',
  'Copy where both the internet and your registry can be reached, after “docker login” and “helm registry login”.':
    'Kopieren Sie dort, wo Internet und Registry erreichbar sind, nach „docker login“ und „helm registry login“.',
  'Replace USER and PASSWORD.': 'Ersetzen Sie USER und PASSWORD.',
  'Check the host cluster': 'Host-Cluster prüfen',
  'Supported formats are a values file, a Flux HelmRelease, an Argo CD Application, Terraform, the output of "helm get values" and a Secret vc-config-*.':
    'Unterstützt werden eine Werte-Datei, ein HelmRelease von Flux, eine Application von Argo CD, Terraform, die Ausgabe von „helm get values“ und ein Secret vc-config-*.',
  'the version in {0}': 'die Version in {0}',
  'spec.version of the {0}': 'spec.version von {0}',
  'The values are in the template {0}, not in this file.':
    'Die Values stehen im Template {0}, nicht in dieser Datei.',
  'The text has lost its indentation. It can be restored from the structure of the chart; check the result before you use it.':
    'Die Einrückung des Textes ist verloren gegangen. Sie lässt sich aus der Struktur des Charts wiederherstellen; das Ergebnis vor dem Verwenden prüfen.',
  'Placeholders of another tool were put in quotes and its other lines commented out, so that the file is valid YAML. Undo this before that tool reads the file.':
    'Platzhalter eines anderen Werkzeugs wurden in Anführungszeichen gesetzt und seine übrigen Zeilen auskommentiert, damit die Datei gültiges YAML ist. Das rückgängig machen, bevor dieses Werkzeug die Datei liest.',
  'One value is a placeholder that another tool fills in. It is kept and not checked.':
    'Ein Wert ist ein Platzhalter, den ein anderes Werkzeug ersetzt. Er bleibt erhalten und wird nicht geprüft.',
  '{0} values are placeholders that another tool fills in. They are kept and not checked.':
    '{0} Werte sind Platzhalter, die ein anderes Werkzeug ersetzt. Sie bleiben erhalten und werden nicht geprüft.',
  'This file describes a chart. The values are in the values.yaml next to it.':
    'Diese Datei beschreibt ein Chart. Die Werte stehen in der values.yaml daneben.',
  'This file describes a chart. The values are in the values.yaml next to it, below "{0}".':
    'Diese Datei beschreibt ein Chart. Die Werte stehen in der values.yaml daneben, unter „{0}“.',
  'The running release has the values format before 0.20. Upgrade to {0} with the converted values in {1}, and wait until the virtual cluster is healthy.':
    'Das laufende Release hat das Format der Werte vor 0.20. Aktualisieren Sie mit den konvertierten Werten in {1} auf {0}, und warten Sie, bis der virtuelle Cluster gesund ist.',
  'These values change with the version. The printed files contain them:':
    'Diese Values ändern sich mit der Version. Die ausgegebenen Dateien enthalten sie:',
  'Upgrade Kubernetes to {0}': 'Kubernetes auf {0} aktualisieren',
  'The setting no longer exists. It was off, so it was removed.':
    'Die Einstellung gibt es nicht mehr. Sie war aus und wurde darum entfernt.',
  'The setting is now {0}.': 'Die Einstellung heißt jetzt {0}.',
  'The chart no longer has this setting.': 'Das Chart hat diese Einstellung nicht mehr.',
  'This is the format before 0.20; the setting is now {0}.':
    'Das ist das Format vor 0.20; die Einstellung heißt jetzt {0}.',
  'The text in {0}: {1}': 'Der Text in {0}: {1}',
  'This text installs {0} virtual clusters: {1}. Choose one.':
    'Dieser Text installiert {0} virtuelle Cluster: {1}. Wählen Sie einen.',
  '{0} installs {1}, not vCluster.': '{0} installiert {1}, nicht vCluster.',
  'This helm_release cannot be read. Provide the YAML text under "values", or the output of "helm get values RELEASE".':
    'Dieses helm_release lässt sich nicht lesen. Geben Sie den YAML-Text unter „values“ oder die Ausgabe von „helm get values RELEASE“ ein.',
  'The text in values: {0}': 'Der Text in values: {0}',
  'version of the helm_release': 'version des helm_release',
  'Terraform reads these values from {0}. Provide that text, or the output of "helm get values RELEASE".':
    'Terraform liest diese Values aus {0}. Geben Sie diesen Text oder die Ausgabe von „helm get values RELEASE“ ein.',
  'This is a command. Its values are in the file {0}: open that one.':
    'Das ist ein Befehl. Seine Values stehen in der Datei {0}: Öffnen Sie diese.',
  'The values in {0} are not in this file.': 'Die Values in {0} stehen nicht in dieser Datei.',
  'Chart {0} is newer than {1}, the latest known here: its changes are not checked.':
    'Chart {0} ist neuer als {1}, die neueste hier bekannte Version: Seine Änderungen werden nicht geprüft.',
  'A command that installs vCluster': 'Ein Befehl, der vCluster installiert',
  'the version in the command': 'die Version im Befehl',
  'Release {0} of the chart {1}': 'Release {0} des Charts {1}',
  'A release of the chart {0}': 'Ein Release des Charts {0}',
  'the version next to the chart': 'die Version neben dem Chart',
  'The text contains no map of settings.': 'Der Text enthält keine Map von Einstellungen.',
  'None of these {0} objects contains vCluster values.':
    'Keines dieser {0} Objekte enthält Values von vCluster.',
  'This is a {0}, which contains no vCluster values.':
    'Das ist ein Objekt der Art {0}, das keine Values von vCluster enthält.',
  'No chart version has the settings {0}.': 'Keine Chart-Version hat die Einstellungen {0}.',
  'No chart version has the settings {0} and more.':
    'Keine Chart-Version hat die Einstellungen {0} und weitere.',
  'The text is empty.': 'Der Text ist leer.',
  'These values are not a map of settings.': 'Diese Values sind keine Map von Einstellungen.',
  'Values file': 'Werte-Datei',
  'Values file of the {0} chart before 0.20': 'Werte-Datei des {0}-Charts vor 0.20',
  '{0}, with values of the {1} chart before 0.20': '{0}, mit Values des {1}-Charts vor 0.20',
  'Values printed by "helm get"': 'Values aus „helm get“',
  'All values printed by "helm get", including the defaults':
    'Alle Values aus „helm get“, samt Standardwerten',
  'No values, as printed by "helm get values"': 'Keine Values laut „helm get values“',
  'The config.yaml of a config Secret, in base64': 'Die config.yaml eines Config-Secrets, in Base64',
  'Config Secret {0}': 'Config-Secret {0}',
  'Helm release {0}': 'Helm-Release {0}',
  'Helm release {0}, revision {1}': 'Helm-Release {0}, Revision {1}',

  'the chart of the release': 'das Chart des Release',
  'the chart that the release was installed with': 'das Chart, mit dem das Release installiert wurde',
  'the chart label of Secret {0}': 'das Chart-Label des Secrets {0}',
  'targetRevision of the {0}': 'targetRevision in {0}',
  '{0} of the HelmRelease': '{0} im HelmRelease',

  'This {0} has no source.': 'Diesem Objekt der Art {0} fehlt eine Quelle.',
  'Secret {0} has no readable config.yaml.': 'Das Secret {0} hat keine lesbare config.yaml.',
  'The config.yaml in Secret {0}: {1}': 'config.yaml im Secret {0}: {1}',
  'The release in {0} cannot be read.': 'Das Release in {0} ist nicht lesbar.',

  'Argo CD ignores this text, because valuesObject is set.':
    'Argo CD ignoriert diesen Text, weil valuesObject gesetzt ist.',
  'Only the first {0} parameters are read.': 'Gelesen werden nur die ersten {0} Parameter.',
  source: 'Quelle',
  'Changes that Flux makes after rendering are not part of the values.':
    'Änderungen, die Flux nach dem Rendern vornimmt, gehören nicht zu den Values.',

  'Other documents in the text are not used: {0}.': 'Andere Dokumente im Text werden nicht verwendet: {0}.',
  'Other documents in the text are not used: {0} and {1} more.': (named, more) =>
    `Andere Dokumente im Text werden nicht verwendet: ${named} und ${more} ${more === 1 ? 'weiteres' : 'weitere'}.`,
  'the one at line {0}': 'das in Zeile {0}',
  'These values are for a chart that has vCluster as a dependency; only those under "{0}" are used.':
    'Diese Values sind für ein Chart, das vCluster als Abhängigkeit hat; verwendet werden nur die unter „{0}“.',
  'The other values are for other charts ({0}).': 'Die übrigen Values sind für andere Charts ({0}).',
  'Chart version {0} is not supported: use {1} to {2}.':
    'Chart-Version {0} wird nicht unterstützt: {1} bis {2} verwenden.',
  'This key appears twice; Helm uses the one in line {0}.':
    'Dieser Schlüssel kommt zweimal vor; Helm verwendet den in Zeile {0}.',
  'This key appears twice; Helm uses the one in line {0} of the values.':
    'Dieser Schlüssel kommt zweimal vor; Helm verwendet den in Zeile {0} der Values.',
  'These values include the defaults. Only the differences from the defaults of chart {0} are kept.':
    'Diese Values enthalten auch die Standardwerte. Übernommen werden nur die Abweichungen vom Standard von Chart {0}.',
  'These values include the defaults. They are closest to the defaults of chart {0}, so only the differences from them are kept.':
    'Diese Values enthalten auch die Standardwerte. Am nächsten sind sie dem Standard von Chart {0}, daher werden nur die Abweichungen davon übernommen.',
  'There are more unknown keys than listed here.':
    'Es gibt mehr unbekannte Schlüssel, als hier aufgeführt sind.',
  'Chart {0} does not have this setting yet; {1} is the first with it.':
    'Chart {0} hat diese Einstellung noch nicht; es gibt sie ab {1}.',
  'Chart {0} no longer has this setting; {1} is the last with it.':
    'Chart {0} hat diese Einstellung nicht mehr; es gab sie bis {1}.',
  'No chart version has this setting.': 'Keine Chart-Version hat diese Einstellung.',
  'This is the format before 0.20, and later charts do not have this setting.':
    'Das ist das Format vor 0.20, und spätere Charts haben diese Einstellung nicht.',
}

/** Names of types behind „Liste von“; those of Kubernetes stay as they are. */
const plurals: Readonly<Record<string, string>> = {
  Wahrheitswert: 'Wahrheitswerten',
  Text: 'Texten',
  'ganze Zahl': 'ganzen Zahlen',
  Zahl: 'Zahlen',
  Liste: 'Listen',
  'ganze Zahl oder Text': 'ganzen Zahlen oder Texten',
}

/** What the editor says of a values text: problems, hover, completions. */
export const language: Translations = {
  '{0} is repeated further down; only the last one takes effect.':
    '{0} kommt weiter unten noch einmal vor; nur der letzte Eintrag wirkt.',
  'Write {0}': '{0} schreiben',
  'Rename to {0}': 'In {0} umbenennen',
  'Remove the quotes': 'Anführungszeichen entfernen',
  'Use {0}.': 'Verwenden Sie {0}.',

  'Indent with spaces': 'Mit Leerzeichen einrücken',
  'this bracket is never closed.': 'Diese eckige Klammer wird nie geschlossen.',
  'this brace is never closed.': 'Diese geschweifte Klammer wird nie geschlossen.',
  'this quote is never closed.': 'Dieses Anführungszeichen wird nie geschlossen.',
  'Put a space after the colon': 'Leerzeichen nach dem Doppelpunkt einfügen',
  'a space is missing after the colon.': 'Nach dem Doppelpunkt fehlt ein Leerzeichen.',
  'this is not a complete setting; it needs a colon and a value.':
    'Das ist keine vollständige Einstellung; Doppelpunkt und Wert fehlen.',

  'Type: {0}': 'Typ: {0}',
  'Type: {0}, required': 'Typ: {0}, Pflichtangabe',
  'Values: {0}': 'Werte: {0}',
  'Default: {0}': 'Standard: {0}',
  'Needs a licence (Pro).': 'Braucht eine Lizenz (Pro).',
  'Deprecated.': 'Veraltet.',
  'The schema still contains it, but chart {0} rejects it.':
    'Steht noch im Schema, aber Chart {0} lehnt es ab.',
  'Chart {0} does not have this setting.': 'Chart {0} hat diese Einstellung nicht.',
  '0.20 or earlier': '0.20 oder früher',
  'Available since {0}.': 'Gibt es seit {0}.',
  'Available from {0} to {1}; removed in {2}.': 'Gab es von {0} bis {1}; in {2} entfernt.',
  default: 'Standard',
  'default {0}': 'Standard {0}',

  boolean: 'Wahrheitswert',
  'whole number': 'ganze Zahl',
  number: 'Zahl',
  map: 'Map',
  list: 'Liste',
  'list of {0}': (item) => `Liste von ${plurals[String(item)] ?? item}`,
  'any value': 'beliebiger Wert',
  'auto, true or false': 'auto, true oder false',
  'whole number or string': 'ganze Zahl oder Text',

  'Kubernetes {0} has no field {1} in {2}.': 'Kubernetes {0} hat in {2} kein Feld {1}.',
  '{0} is not a valid value here: use one of {1}.': '{0} ist hier nicht erlaubt; möglich sind: {1}.',
  'Kubernetes expects {0} here, but this is {1}.': 'Kubernetes erwartet hier {0}, angegeben ist {1}.',
  'a quantity, such as 500m or 2Gi': 'eine Mengenangabe wie 500m oder 2Gi',
  'a whole number or a string': 'eine ganze Zahl oder Text',
  'true or false': 'true oder false',
  'another value': 'einen anderen Wert',
}

/** Titles, descriptions and notes of what is exported, and the README of the bundle. Commands and names of fields stay. */
export const targets: Translations = {
  'Values file': 'Werte-Datei',
  'Your settings as a values file, for any tool that runs Helm.':
    'Ihre Einstellungen als Werte-Datei, für jedes Werkzeug, das Helm ausführt.',
  'No changes from the chart defaults.': 'Keine Abweichungen von den Chart-Standards.',
  'Keep secrets.values.yaml out of version control, or encrypt it. It contains the whole list if any item in it is secret.':
    'Halten Sie secrets.values.yaml aus der Versionsverwaltung heraus, oder verschlüsseln Sie die Datei. Ist ein Eintrag einer Liste geheim, enthält sie die ganze Liste.',
  'Comments from the values editor are omitted, because the secrets were removed from the text.':
    'Kommentare aus dem Values-Editor fehlen, weil die Geheimnisse aus dem Text entfernt wurden.',

  'One command that installs or upgrades the release, with the values file.':
    'Ein Befehl, der das Release mit der Werte-Datei installiert oder aktualisiert.',
  'One command of the vCluster CLI, which lets the platform install the release.':
    'Ein Befehl der vCluster-CLI, der die Plattform das Release installieren lässt.',
  'Log in first, with vcluster platform login. If you have several projects, the CLI asks for one.':
    'Vorher mit vcluster platform login anmelden. Gibt es mehrere Projekte, fragt die CLI nach einem.',
  'The platform installs it. The CLI waits, then points kubectl to the new cluster.':
    'Die Plattform installiert ihn. Die CLI wartet und stellt kubectl dann auf den neuen Cluster um.',
  'Resume Flux.': 'Flux fortsetzen.',
  'The pods on the node of the leader. Those with the CONTROLLER <none> would not be recreated, so the drain evicts nothing while there are any: delete them first, or add --force to delete them with the drain.':
    'Die Pods auf dem Node des Leaders. Pods mit CONTROLLER <none> würden nicht neu erstellt. Solange es welche gibt, verdrängt der Drain nichts: vorher löschen, oder mit --force beim Drain löschen.',
  'The drain finishes, and the API keeps responding. "Cannot evict pod": a disruption budget allows no evictions. The node accepts pods again, even if the drain failed.':
    'Der Drain endet, und die API antwortet weiter. „Cannot evict pod“: Ein PodDisruptionBudget erlaubt keine Verdrängung. Der Node nimmt wieder Pods an, auch wenn der Drain gescheitert ist.',
  'kubectl uses the host cluster again.': 'kubectl verwendet wieder den Host-Cluster.',
  'The synced namespaces, in which workloads keep running. Delete those that contain nothing else.':
    'Die synchronisierten Namespaces, in denen Workloads weiterlaufen. Diejenigen löschen, die nichts anderes enthalten.',
  'Whether the volumes remain cannot be determined from these values.':
    'Ob die Volumes bleiben, lässt sich aus diesen Werten nicht ermitteln.',
  'The volumes that remain. A new virtual cluster with the same name would reuse their data.':
    'Die verbleibenden Volumes. Ein neuer virtueller Cluster mit demselben Namen würde ihre Daten weiterverwenden.',
  'Continue only when this succeeds. If it times out, the release still exists or a node is down: do not delete volumes.':
    'Erst weitermachen, wenn das gelingt. Bei einem Timeout existiert das Release noch, oder ein Node ist ausgefallen: keine Volumes löschen.',
  'Continue when CAPACITY shows the new size.': 'Weitermachen, wenn CAPACITY die neue Größe zeigt.',
  'Set the new size in the values. Then replace the StatefulSet, and finish these steps in one go: until the upgrade, nothing replaces its pods.':
    'Die neue Größe in die Werte eintragen. Dann das StatefulSet ersetzen und diese Schritte ohne Pause beenden: Bis zum Upgrade ersetzt nichts seine Pods.',
  'Starts one etcd member. Several that start at the same time may form separate clusters.':
    'Startet ein etcd-Mitglied. Mehrere, die gleichzeitig starten, können getrennte Cluster bilden.',
  'The other members join: {0} pods are ready.': 'Die anderen Mitglieder treten bei: {0} Pods sind bereit.',
  'Add the other etcd members': 'Weitere etcd-Mitglieder hinzufügen',
  'Install with 1 replica first, and with {0} when it is ready: etcd members that start at the same time may form separate clusters.':
    'Zuerst mit 1 Replikat installieren, und mit {0}, sobald es bereit ist: etcd-Mitglieder, die gleichzeitig starten, können getrennte Cluster bilden.',
  'If another Application creates this one, resume that one instead of applying the file.':
    'Erstellt eine andere Application diese, stattdessen jene fortsetzen, statt die Datei anzuwenden.',
  'Sync the Application, and restore its sync policy.':
    'Die Application synchronisieren und ihre Sync-Policy wiederherstellen.',
  'One command of the vCluster CLI, with the values file.':
    'Ein Befehl der vCluster-CLI, mit der Werte-Datei.',
  'Use CLI version {0}, because the CLI checks the values against the settings of its own version.':
    'Verwenden Sie die CLI in Version {0}, denn sie prüft die Values gegen die Einstellungen ihrer eigenen Version.',
  'The CLI switches your kubeconfig to the new virtual cluster; use --connect=false to keep it unchanged.':
    'Die CLI stellt Ihre Kubeconfig auf den neuen virtuellen Cluster um; mit --connect=false bleibt sie, wie sie ist.',

  'An Application that installs the chart with inline values.':
    'Eine Application, die das Chart installiert und die Values enthält.',
  'The Application uses the namespace argocd and the project default, and installs into the cluster in which Argo CD runs. Adapt it to your setup.':
    'Die Application kommt in den Namespace argocd und das Projekt default und installiert in den Cluster, in dem Argo CD läuft. Passen Sie sie an Ihre Umgebung an.',
  'Argo CD must know the registry {0}: add it as a Helm repository with OCI enabled.':
    'Argo CD muss die Registry {0} kennen: Fügen Sie sie als Helm-Repository mit OCI hinzu.',
  'Automatic sync is off: sync manually, or add syncPolicy.automated.':
    'Automatisches Synchronisieren ist ausgeschaltet: Synchronisieren Sie von Hand, oder ergänzen Sie syncPolicy.automated.',
  'All Applications of an Argo CD instance share a namespace: if two releases have the same name, change metadata.name of this one, but not releaseName.':
    'Alle Applications einer Argo-CD-Instanz teilen sich einen Namespace: Haben zwei Releases denselben Namen, ändern Sie hier metadata.name, aber nicht releaseName.',
  'Argo CD renders with helm template and applies the result, so helm list does not show the release.':
    'Argo CD rendert mit helm template und wendet das Ergebnis an; helm list zeigt das Release deshalb nicht.',
  'There is no separate file for secrets here, so they are replaced by placeholders: {0}. Fill them in where the object is applied, or use Secrets that the chart reads.':
    'Eine eigene Datei für Geheimnisse gibt es hier nicht, daher stehen an ihrer Stelle Platzhalter: {0}. Setzen Sie die Geheimnisse dort ein, wo das Objekt angewendet wird, oder verwenden Sie Secrets, die das Chart liest.',

  'A chart source and a HelmRelease with inline values.':
    'Eine Chart-Quelle und ein HelmRelease, das die Values enthält.',
  'A kustomization with the rendered objects, to patch and extend.':
    'Eine Kustomization mit den gerenderten Objekten, zum Patchen und Erweitern.',
  'The address of a chart in an OCI registry has the form oci://HOST/PATH/CHART.':
    'Die Adresse eines Charts in einer OCI-Registry hat die Form oci://HOST/PFAD/CHART.',
  'One value is null and would be lost when the HelmRelease is applied again, so the values are stored as text in a ConfigMap. Changes to it take effect at the next interval.':
    'Ein Wert ist null und ginge beim erneuten Anwenden eines HelmRelease verloren; deshalb stehen die Values als Text in einer ConfigMap. Eine Änderung daran wirkt mit dem nächsten Intervall.',
  'secret-values.yaml contains a Secret in plain text: encrypt it before you commit it, or create the Secret manually.':
    'secret-values.yaml enthält ein Secret im Klartext: Verschlüsseln Sie es vor dem Einchecken, oder legen Sie es von Hand an.',
  'Flux adopts the release with this name and namespace at its next upgrade.':
    'Flux übernimmt das Release mit diesem Namen und Namespace beim nächsten Upgrade.',
  'The file creates the namespace. If Flux prunes, removing the file deletes the namespace and everything in it.':
    'Die Datei legt den Namespace an. Ist in Flux prune eingeschaltet, wird beim Entfernen der Datei der Namespace mit allem darin gelöscht.',

  'A helm_release resource that reads the values file.':
    'Eine helm_release-Ressource, die die Werte-Datei liest.',
  'Configure the provider for your cluster: kubernetes { … } in provider 2, kubernetes = { … } in provider 3. It does not read KUBECONFIG by itself.':
    'Konfigurieren Sie den Provider für Ihren Cluster: kubernetes { … } in Provider 2, kubernetes = { … } in Provider 3. Von selbst liest er KUBECONFIG nicht.',
  'If Terraform does not manage the release yet, import it first: {0}':
    'Verwaltet Terraform das Release noch nicht, es zuerst importieren: {0}',
  'The Terraform state contains the secret values in plain text. With provider 3, plans may also show them, under metadata.':
    'Der Terraform-State enthält die geheimen Values im Klartext. Mit Provider 3 können auch Pläne sie zeigen, unter metadata.',
  'Some values contain ${…} or $$, which Flux would replace if the Kustomization has postBuild. An annotation prevents that: remove it if these are your variables.':
    'Einige Values enthalten ${…} oder $$. Flux würde das ersetzen, wenn die Kustomization postBuild hat. Eine Annotation verhindert das: entfernen, falls es eigene Variablen sind.',
  'Kustomize could also render the chart itself (helmCharts). The rendered objects are included instead: they need no helm at build time and no --enable-helm, and reviews show what changes. Since 5.4, that generator also drops nulls from the values.':
    'Kustomize könnte das Chart auch selbst rendern (helmCharts). Hier stehen stattdessen die gerenderten Objekte: Sie brauchen beim Build weder helm noch --enable-helm, und Reviews zeigen, was sich ändert. Seit 5.4 entfernt dieser Generator außerdem null-Werte aus den Values.',
  'The kustomization sets no namespace, because some objects belong in others. {0} have none: add one, or apply with {1} as the namespace of your context.':
    'Die Kustomization setzt keinen Namespace, weil manche Objekte in andere gehören. Ohne Namespace: {0}. Ergänzen Sie einen, oder wenden Sie die Objekte mit {1} als Namespace Ihres Kontexts an.',

  'Manifests, one file': 'Manifeste, eine Datei',
  'All objects as helm template prints them, for kubectl apply.':
    'Alle Objekte, wie helm template sie ausgibt, für kubectl apply.',
  'Manifests, one file per object': 'Manifeste, eine Datei pro Objekt',
  'The same objects in numbered files, for review and version control.':
    'Dieselben Objekte in nummerierten Dateien, für Review und Versionsverwaltung.',
  'Apply with: {0}': 'Anwenden mit: {0}',
  '{0} have no namespace. They get that of your context, because --namespace would reject the objects in other namespaces.':
    '{0} haben keinen Namespace. Sie erhalten den des Kontexts, weil --namespace die Objekte in anderen Namespaces ablehnen würde.',
  'No host version is set, so the objects are rendered for the version that the wizard assumes.':
    'Es ist keine Version des Host-Clusters gesetzt, daher sind die Objekte für die Version gerendert, die der Wizard annimmt.',
  'Rendered for Kubernetes {0}; render again after an upgrade of the host cluster.':
    'Gerendert für Kubernetes {0}; nach einem Upgrade des Host-Clusters neu rendern.',
  'The Secret with config.yaml contains all values, including passwords: base64 is not encryption.':
    'Das Secret mit config.yaml enthält alle Values samt Passwörtern: Base64 ist keine Verschlüsselung.',
  'Helm does not manage objects that other tools apply: there is no helm upgrade, rollback or uninstall, and objects that a later change removes must be deleted manually or by pruning.':
    'Helm verwaltet keine Objekte, die andere Werkzeuge anwenden: Es gibt kein helm upgrade, rollback oder uninstall, und Objekte, die eine spätere Änderung entfernt, müssen von Hand oder mit Pruning gelöscht werden.',
  '{0} of the objects are Helm hooks. Without Helm they are ordinary objects: no order, no waiting, no cleanup.':
    (hooks) =>
      hooks === 1
        ? 'Eines der Objekte ist ein Helm-Hook. Ohne Helm ist es ein gewöhnliches Objekt: keine Reihenfolge, kein Warten, kein Aufräumen.'
        : `${hooks} der Objekte sind Helm-Hooks. Ohne Helm sind es gewöhnliche Objekte: keine Reihenfolge, kein Warten, kein Aufräumen.`,

  'A Cluster and a VCluster for the vCluster provider of Cluster API.':
    'Ein Cluster und ein VCluster für den Cluster-API-Provider von vCluster.',
  'Requires version 0.2.0 or later of the provider: {0}. It installs into the cluster in which it runs.':
    'Braucht den Provider in Version 0.2.0 oder neuer: {0}. Er installiert in den Cluster, in dem er selbst läuft.',
  'kubectl warns that cluster.x-k8s.io/v1beta1 is deprecated, but provider 0.2 supports no other version. Cluster API may remove it in 2027: check for a new provider release before you upgrade Cluster API.':
    'kubectl warnt, dass cluster.x-k8s.io/v1beta1 veraltet ist, aber Provider 0.2 unterstützt keine andere Version. Cluster API entfernt sie eventuell 2027: vor einem Upgrade von Cluster API nach einem neuen Provider-Release sehen.',
  'This VCluster includes no machines: join private nodes as without Cluster API. Machines require provider 0.3, a pre-release with its own kinds.':
    'Dieser VCluster enthält keine Maschinen: Private Nodes treten bei wie ohne Cluster API. Maschinen brauchen Provider 0.3, eine Vorabversion mit eigenen Objektarten.',

  'Helm and Kubernetes reject this name: use 1 to {0} lowercase letters, digits, hyphens and dots, with a letter or digit at both ends.':
    'Helm und Kubernetes lehnen diesen Namen ab: Möglich sind 1 bis {0} Kleinbuchstaben, Ziffern, Bindestriche und Punkte, mit einem Buchstaben oder einer Ziffer an beiden Enden.',
  'Kubernetes rejects the namespace: use 1 to {0} lowercase letters, digits and hyphens, with a letter or digit at both ends.':
    'Kubernetes lehnt den Namespace ab: Möglich sind 1 bis {0} Kleinbuchstaben, Ziffern und Bindestriche, mit einem Buchstaben oder einer Ziffer an beiden Enden.',
  'The chart rejects these values, so nothing will be installed: {0}':
    'Das Chart lehnt diese Values ab, deshalb wird nichts installiert: {0}',
  'The chart rejects these values: {0}': 'Das Chart lehnt diese Values ab: {0}',
  'No object is rendered yet.': 'Noch ist kein Objekt gerendert.',

  'Virtual cluster': 'Virtueller Cluster',
  'These files upgrade one virtual cluster.': 'Diese Dateien aktualisieren einen virtuellen Cluster.',
  'These files install one virtual cluster.': 'Diese Dateien installieren einen virtuellen Cluster.',
  'Use one of the options below: each is complete, and two of them would conflict. Each folder is self-contained.':
    'Verwenden Sie eine der folgenden Möglichkeiten: Jede ist vollständig, und zwei davon kämen sich in die Quere. Jeder Ordner steht für sich.',
  Release: 'Release',
  Namespace: 'Namespace',
  Chart: 'Chart',
  'Before you start': 'Vorbereitung',
  'Not included.': 'Nicht enthalten.',
  'Files: {0}': 'Dateien: {0}',
  '{0} and {1} more': '{0} und {1} weitere',
}

/** Charts that come from a package of the user's. */
export const packages: Translations = {
  'Open your own chart': 'Eigenes Chart öffnen',
  'Chart to open (.tgz)': 'Zu öffnendes Chart (.tgz)',
  '{0}, from your package': '{0}, aus Ihrem Paket',
  '{0} is larger than 20 MiB.': '{0} ist größer als 20 MiB.',
  '{0} is not a Helm chart.': '{0} ist kein Helm-Chart.',
  'Opened {0}.': '{0} geöffnet.',
  'Opened {0}. It has the same settings as {1}.': '{0} geöffnet. Es hat dieselben Einstellungen wie {1}.',
  'Opened {0}: {1} settings added, {2} removed, {3} changed.':
    '{0} geöffnet: {1} Einstellungen neu, {2} entfallen, {3} geändert.',
  'Show them': 'Anzeigen',
  'Settings of {0}, compared with {1}': 'Einstellungen von {0}, gegenüber {1}',
  'New settings': 'Neue Einstellungen',
  'Removed settings': 'Entfallene Einstellungen',
  'Changed settings': 'Geänderte Einstellungen',
  'This configuration uses chart {0} from a package ({1}) that this browser does not have. Drop its .tgz file here. Until then, it is shown with {2}.':
    'Diese Konfiguration verwendet Chart {0} aus einem Paket ({1}), das dieser Browser nicht hat. Legen Sie dessen .tgz hier ab. Bis dahin wird sie mit {2} angezeigt.',
  'The chart took longer than 2 seconds, so it was stopped.':
    'Das Chart brauchte länger als 2 Sekunden und wurde beendet.',
  'The chart was not opened: {0}': 'Das Chart wurde nicht geöffnet: {0}',
  'The chart has too many settings.': 'Das Chart hat zu viele Einstellungen.',
  'The chart is {0} {1}, from your package: set the location where your tools find it.':
    'Das Chart ist {0} {1}, aus Ihrem Paket: Geben Sie den Ort an, an dem Ihre Werkzeuge es finden.',
  'The charts are nested too deeply.': 'Die Charts sind zu tief verschachtelt.',
  'There is no Chart.yaml, so this is not a Helm chart.':
    'Es gibt keine Chart.yaml, also ist das kein Helm-Chart.',
  'Chart.yaml has no name or no version.': 'In Chart.yaml fehlt der Name oder die Version.',
  'values.schema.json is not valid JSON.': 'values.schema.json ist kein gültiges JSON.',
  '{0} is not a map.': '{0} ist keine Map.',
  'The package contains more than {0} MiB.': 'Das Paket enthält mehr als {0} MiB.',
  'The file is not a valid gzip archive.': 'Die Datei ist kein gültiges gzip-Archiv.',
  'The archive is damaged.': 'Das Archiv ist beschädigt.',
  '{0} is larger than {1} MiB.': '{0} ist größer als {1} MiB.',
  '{0} is outside the chart.': '{0} liegt außerhalb des Charts.',
  '{0} is a Helm chart, but it does not contain vCluster.':
    '{0} ist ein Helm-Chart, enthält aber kein vCluster.',
}
