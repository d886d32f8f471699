import type { Translations } from '../../index.ts'

/** Standalone and the Docker driver. */
export const ways: Translations = {
  'More workers: {0}': 'Weitere Worker: {0}',
  'A virtual cluster that runs as pods cannot become Standalone.':
    'Ein virtueller Cluster, der als Pods läuft, kann nicht zu Standalone werden.',
  'Workers that leave the file are deleted, with their volumes.':
    'Worker, die nicht mehr in der Datei stehen, werden samt Volumes gelöscht.',
  'The API is unavailable while the service restarts.':
    'Die API ist nicht erreichbar, während der Dienst neu startet.',
  'The machines restart one at a time. With three, the API stays available.':
    'Die Maschinen starten nacheinander neu. Bei dreien bleibt die API erreichbar.',
  'The control-plane container is replaced, and gets another port.':
    'Der Container der Control Plane wird ersetzt und bekommt einen anderen Port.',
  'Inferred, not tested: local volumes on the control-plane container are lost.':
    'Abgeleitet, nicht getestet: Lokale Volumes im Container der Control Plane gehen verloren.',
  'An existing worker ignores this. Remove it, upgrade, then add it again.':
    'Ein vorhandener Worker ignoriert das. Entfernen Sie ihn, aktualisieren Sie und fügen Sie ihn wieder hinzu.',
  'Workers are deleted, with their volumes': 'Worker werden samt Volumes gelöscht',
  'The machines restart one at a time': 'Die Maschinen starten nacheinander neu',
  'Host and port of a load balancer in front of port 8443 of the control-plane machines':
    'Host und Port eines Load Balancers vor Port 8443 der Control-Plane-Maschinen',
  'Machine {0}': 'Maschine {0}',
  'No node is left to run them': 'Kein Node ist für sie übrig',
  'Keep running, but none are replaced or changed': 'Laufen weiter, werden aber weder ersetzt noch geändert',
  'Lost pods start elsewhere after 5 minutes, unless they have a local volume':
    'Verlorene Pods starten nach 5 Minuten woanders, wenn sie kein lokales Volume haben',
  'Lost pods are not replaced; the others keep running':
    'Verlorene Pods werden nicht ersetzt; die anderen laufen weiter',
  'Keeps working': 'Funktioniert weiter',
  'Unavailable until the container runs again': 'Nicht erreichbar, bis der Container wieder läuft',
  'Unavailable until a machine is back': 'Nicht erreichbar, bis eine Maschine zurück ist',
  'Runs in containers on one machine': 'Läuft in Containern auf einer Maschine',
  'The API survives the failure of 1 machine': 'Die API übersteht den Ausfall von 1 Maschine',
  'The API stops while its machine is off': 'Die API steht, solange ihre Maschine aus ist',
  'The control-plane container': 'Der Container der Control Plane',
  'One control-plane machine': 'Eine Control-Plane-Maschine',
  'Two control-plane machines': 'Zwei Control-Plane-Maschinen',
  'One worker': 'Ein Worker',
  'Find the stopped containers.': 'Finden Sie die gestoppten Container.',
  'Start each of them.': 'Starten Sie jeden davon.',
  'Only if its disk is lost: install on a new machine, and restore a snapshot.':
    'Nur wenn ihre Festplatte verloren ist: Installieren Sie auf einer neuen Maschine und stellen Sie einen Snapshot wieder her.',
  'Only if it is gone for good: remove its etcd member and its node, then add a new machine.':
    'Nur wenn sie endgültig weg ist: Entfernen Sie ihr etcd-Mitglied und ihren Node und fügen Sie eine neue Maschine hinzu.',
  'Only if it is gone for good: remove its node.':
    'Nur wenn sie endgültig weg ist: Entfernen Sie ihren Node.',
  'Start the machine again. Its services start by themselves.':
    'Starten Sie die Maschine wieder. Ihre Dienste starten von selbst.',
  'With SQLite and {0} replicas, the control plane exits at startup, although this number adds no machines.':
    'Mit SQLite und {0} Replikaten beendet sich die Control Plane beim Start, obwohl diese Zahl keine Maschinen hinzufügt.',
  'Remove it': 'Entfernen',
  'The Docker driver': 'Der Docker-Treiber',
  'Helm does not install Standalone. Save the file as /etc/vcluster/vcluster.yaml on the machine, and run install-standalone.sh there.':
    'Helm installiert Standalone nicht. Speichern Sie die Datei als /etc/vcluster/vcluster.yaml auf der Maschine und führen Sie dort install-standalone.sh aus.',
  'Install it with "vcluster create NAME --driver=docker --values=FILE", and keep the file for every upgrade.':
    'Installieren Sie sie mit „vcluster create NAME --driver=docker --values=FILE“ und behalten Sie die Datei für jedes Upgrade.',
  '{0} ignores {1}.': '{0} ignoriert {1}.',
  '{0} does not support deployed etcd.': '{0} unterstützt kein etcd in eigenen Pods.',
  "One page of vCluster's manual allows an external database for Standalone, and another does not. Try it before you rely on it.":
    'Eine Seite im Handbuch von vCluster erlaubt für Standalone eine externe Datenbank, eine andere nicht. Testen Sie es, bevor Sie sich darauf verlassen.',
  '{0} is not in controlPlane.proxy.extraSANs.': '{0} fehlt in controlPlane.proxy.extraSANs.',
  'Worker {0} has no name.': 'Worker {0} hat keinen Namen.',
  '{0} is the name of the cluster.': '{0} ist der Name des Clusters.',
  'Two workers are called {0}.': 'Zwei Worker heißen {0}.',
  'The list has {0}, and all nodes are Ready. If the name is not there, stop: this plan is for the Docker driver.':
    'Die Liste enthält {0}, und alle Nodes sind Ready. Fehlt der Name, brechen Sie ab: Dieser Plan gilt für den Docker-Treiber.',
  'On a control-plane machine: active, and all nodes are Ready.':
    'Auf einer Control-Plane-Maschine: active, und alle Nodes sind Ready.',
  'Apply the new values': 'Die neuen Values anwenden',
  'Save this configuration as values.yaml in the current directory.':
    'Speichern Sie diese Konfiguration als values.yaml im aktuellen Verzeichnis.',
  'The same result as before.': 'Dasselbe Ergebnis wie vorher.',
  'Runbook: {0}, vCluster {1}': 'Runbook: {0}, vCluster {1}',
  'Expected: {0}.': 'Erwartet: {0}.',
  'Snapshots need vCluster 0.34. Until then, keep all manifests in Git.':
    'Snapshots brauchen vCluster 0.34. Bewahren Sie bis dahin alle Manifeste in Git auf.',
  'The cluster stops meanwhile.': 'Der Cluster steht währenddessen.',
  'As root on a control-plane machine. Repeat the last command until the snapshot is completed. It contains no volumes.':
    'Als root auf einer Control-Plane-Maschine. Wiederholen Sie den letzten Befehl, bis der Snapshot fertig ist. Er enthält keine Volumes.',
  'A second cluster with the state of the snapshot.': 'Ein zweiter Cluster mit dem Stand des Snapshots.',
  'A restore replaces everything that has changed since the snapshot.':
    'Eine Wiederherstellung ersetzt alles, was sich seit dem Snapshot geändert hat.',
  'First stop the service on the other control-plane machines. Afterwards, delete their nodes, move their {0} away, and add them again one at a time.':
    'Stoppen Sie zuerst den Dienst auf den anderen Control-Plane-Maschinen. Löschen Sie danach ihre Nodes, verschieben Sie ihr {0} und fügen Sie sie einzeln wieder hinzu.',
  'It stops the service, restores and starts it. If DNS fails afterwards, restart the service once more.':
    'Das stoppt den Dienst, stellt wieder her und startet ihn. Versagt danach DNS, starten Sie den Dienst noch einmal neu.',
  'Inferred, not tested: an upgrade loses the data of local volumes, unless a Docker volume is mounted at /opt/local-path-provisioner.':
    'Abgeleitet, nicht getestet: Ein Upgrade verliert die Daten lokaler Volumes, wenn unter /opt/local-path-provisioner kein Docker-Volume eingehängt ist.',
  "vCluster's manual does not describe an upgrade of Standalone, so these commands are inferred. Run them as root on one control-plane machine at a time, with the options of the installation.":
    'Das Handbuch von vCluster beschreibt kein Upgrade von Standalone; diese Befehle sind abgeleitet. Führen Sie sie als root auf einer Control-Plane-Maschine nach der anderen aus, mit den Optionen der Installation.',
  'Take a snapshot first. Upgrade one minor version at a time, and replace VERSION.':
    'Erstellen Sie zuerst einen Snapshot. Aktualisieren Sie jeweils um eine Minor-Version und ersetzen Sie VERSION.',
  'Stop, start and connect': 'Stoppen, starten und verbinden',
  'The containers stop, and keep their data.': 'Die Container stoppen und behalten ihre Daten.',
  'Read the log': 'Das Log lesen',
  'Add machines': 'Maschinen hinzufügen',
  'Run the printed line as root on the new worker.':
    'Führen Sie die ausgegebene Zeile als root auf dem neuen Worker aus.',
  'With SQLite, there is only one control-plane machine.':
    'Mit SQLite gibt es nur eine Control-Plane-Maschine.',
  'The same for a control-plane machine. Keep their number odd.':
    'Dasselbe für eine Control-Plane-Maschine. Halten Sie ihre Zahl ungerade.',
  'If the service restarts every 5 seconds, the first error names the cause.':
    'Startet der Dienst alle 5 Sekunden neu, nennt der erste Fehler die Ursache.',
  'Renew the certificates': 'Die Zertifikate erneuern',
  'As root on each control-plane machine.': 'Als root auf jeder Control-Plane-Maschine.',
  'What happens if something fails': 'Was bei einem Ausfall passiert',
  'Inferred, not measured.': 'Abgeleitet, nicht gemessen.',
  'This cannot be undone.': 'Das lässt sich nicht rückgängig machen.',
  'Keep the file: an upgrade without it deletes all workers with their volumes.':
    'Behalten Sie die Datei: Ein Upgrade ohne sie löscht alle Worker samt Volumes.',
  'Check Docker': 'Docker prüfen',
  '2 CPUs and 4 GiB of memory, or more': 'mindestens 2 CPUs und 4 GiB Speicher',
  'Workers that are not in this file are deleted, with their volumes.':
    'Worker, die nicht in dieser Datei stehen, werden samt Volumes gelöscht.',
  'Delete the containers, their Docker volumes and the kubectl context.':
    'Löschen Sie die Container, ihre Docker-Volumes und den kubectl-Kontext.',
  'The CLI adds its own values, such as a NodePort Service on a local cluster. If it is logged in to a platform, it adds the virtual cluster there (prevent this with --add=false).':
    'Die CLI ergänzt eigene Values, etwa einen NodePort-Service in einem lokalen Cluster. Ist sie an einer Plattform angemeldet, trägt sie den virtuellen Cluster dort ein (das verhindert --add=false).',
  'Open port 8443 (TCP) for kubectl.': 'Öffnen Sie Port 8443 (TCP) für kubectl.',
  'Open ports 8443 and 2379 to 2380 (TCP) on the control plane, and 8472 (UDP) between all machines.':
    'Öffnen Sie die Ports 8443 und 2379 bis 2380 (TCP) auf der Control Plane und 8472 (UDP) zwischen allen Maschinen.',
  'Open port 8443 (TCP) on the control plane, and 8472 (UDP) between all machines.':
    'Öffnen Sie Port 8443 (TCP) auf der Control Plane und 8472 (UDP) zwischen allen Maschinen.',
  'Check the machine, as root': 'Die Maschine als root prüfen',
  'Check each machine, as root': 'Jede Maschine als root prüfen',
  'inactive twice, no such folder, no swap, 524288 or more':
    'zweimal inactive, kein solcher Ordner, kein Swap, mindestens 524288',
  'If a service is active or the folder exists, stop: the machine is in use.':
    'Ist ein Dienst aktiv oder der Ordner vorhanden, brechen Sie ab: Die Maschine ist in Gebrauch.',
  'It needs systemd, iptables, a unique host name, and access to GitHub and ghcr.io.':
    'Sie braucht systemd, iptables, einen eindeutigen Hostnamen und Zugang zu GitHub und ghcr.io.',
  'prints a line that begins with curl': 'gibt eine Zeile aus, die mit curl beginnt',
  'Add the other {0} control-plane machines': 'Die anderen {0} Control-Plane-Maschinen hinzufügen',
  'Run that line as root on one machine at a time, and wait until its node is Ready.':
    'Führen Sie diese Zeile als root auf einer Maschine nach der anderen aus und warten Sie, bis ihr Node Ready ist.',
  'Add the worker': 'Den Worker hinzufügen',
  'Add {0} workers': '{0} Worker hinzufügen',
  'Run that line as root on each worker. Keep it secret: anyone who has it can add a node.':
    'Führen Sie diese Zeile als root auf jedem Worker aus. Halten Sie sie geheim: Wer sie hat, kann einen Node hinzufügen.',
  'Connect from your computer': 'Von Ihrem Computer aus verbinden',
  'the same nodes': 'dieselben Nodes',
  'Replace MACHINE. If kubectl rejects the certificate, add that name to controlPlane.proxy.extraSANs.':
    'Ersetzen Sie MACHINE. Lehnt kubectl das Zertifikat ab, tragen Sie diesen Namen in controlPlane.proxy.extraSANs ein.',
  'Install on the first machine': 'Auf der ersten Maschine installieren',
  'The cluster has no load balancer, Ingress controller or metrics until you add them.':
    'Der Cluster hat weder Load Balancer noch Ingress-Controller oder Metriken, bis Sie sie hinzufügen.',
  'Apply the changed values as root on each control-plane machine, one at a time.':
    'Wenden Sie die geänderten Values als root auf einer Control-Plane-Maschine nach der anderen an.',
  'Remove each worker, with the name of its node.': 'Entfernen Sie jeden Worker, mit dem Namen seines Nodes.',
  'Then reset each control-plane machine, as root. This deletes all data of {0}.':
    'Setzen Sie dann jede Control-Plane-Maschine als root zurück. Das löscht alle Daten von {0}.',
  '1 node, Ready': '1 Node, Ready',
  'vCluster rejects these values: {0}': 'vCluster lehnt diese Values ab: {0}',
  'A script that runs vCluster directly on Linux machines, without a host cluster.':
    'Ein Skript, das vCluster direkt auf Linux-Maschinen betreibt, ohne Host-Cluster.',
  'Run it as root on the machine, which keeps the values in {0}.':
    'Führen Sie es als root auf der Maschine aus; sie speichert die Values in {0}.',
  'One command of the vCluster CLI, which runs the cluster in containers on your computer.':
    'Ein Befehl der vCluster-CLI, der den Cluster in Containern auf Ihrem Computer betreibt.',
  'This file is for Standalone': 'Diese Datei ist für Standalone',
  'Standalone runs as a service on Linux machines, and needs no host cluster. Helm and the tools that use it cannot install it.':
    'Standalone läuft als Dienst auf Linux-Maschinen und braucht keinen Host-Cluster. Helm und die Werkzeuge, die es nutzen, können es nicht installieren.',
  'This file is for the Docker driver': 'Diese Datei ist für den Docker-Treiber',
  'The vCluster CLI runs such a cluster in containers on one computer. It does not remember the values: an upgrade without the file deletes all workers with their volumes.':
    'Die vCluster-CLI betreibt so einen Cluster in Containern auf einem Computer. Sie merkt sich die Values nicht: Ein Upgrade ohne die Datei löscht alle Worker samt Volumes.',
  'No effect without a host cluster': 'Ohne Host-Cluster wirkungslos',
  'These settings describe pods and other objects on a host cluster. For one address, put a load balancer in front of port 8443. For high availability, join more control-plane machines.':
    'Diese Einstellungen beschreiben Pods und andere Objekte in einem Host-Cluster. Für eine Adresse setzen Sie einen Load Balancer vor Port 8443. Für Hochverfügbarkeit fügen Sie weitere Control-Plane-Maschinen hinzu.',
  'Store is not supported without a host cluster': 'Speicher wird ohne Host-Cluster nicht unterstützt',
  'Without a host cluster, etcd cannot run in its own pods. SQLite works on one control-plane machine, and embedded etcd on several.':
    'Ohne Host-Cluster kann etcd nicht in eigenen Pods laufen. SQLite funktioniert auf einer Control-Plane-Maschine, eingebettetes etcd auf mehreren.',
  'The certificate may lack the address of the API': 'Im Zertifikat fehlt womöglich die Adresse der API',
  'kubectl rejects a server whose certificate does not contain the name or address that it has called.':
    'kubectl lehnt einen Server ab, dessen Zertifikat den aufgerufenen Namen oder die Adresse nicht enthält.',
  'Invalid name of a Docker worker': 'Ungültiger Name eines Docker-Workers',
  'Each worker needs a name of its own. The CLI stops otherwise, and during an upgrade it has already stopped the cluster by then.':
    'Jeder Worker braucht einen eigenen Namen. Sonst bricht die CLI ab, und bei einem Upgrade hat sie den Cluster dann schon gestoppt.',
  'kubectl then uses the new cluster.': 'kubectl nutzt dann den neuen Cluster.',
  'Replace PLATFORM_URL and ACCESS_KEY: embedded etcd needs a licence from vCluster Platform.':
    'Ersetzen Sie PLATFORM_URL und ACCESS_KEY: Eingebettetes etcd braucht eine Lizenz von vCluster Platform.',
  'Host and port at which all machines reach it.': 'Host und Port, unter denen alle Maschinen sie erreichen.',
}
