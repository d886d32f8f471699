import type { Translations } from '../../index.ts'

/** The steps of an installation, from the check of the host cluster to the DNS record. */
export const installSteps: Translations = {
  'You run these steps yourself.': 'Diese Schritte führen Sie selbst aus.',
  'Get the tools': 'Werkzeuge installieren',
  'Show findings': 'Befunde zeigen',
  'Fill in before you install:': 'Vor der Installation ausfüllen:',
  'Read your cluster instead': 'Stattdessen Cluster einlesen',
  'Name, namespace, backing store and storage class cannot be changed later.':
    'Name, Namespace, Speicher-Backend und Storage-Klasse lassen sich später nicht ändern.',
  'Name and backing store cannot be changed later.':
    'Name und Speicher-Backend lassen sich später nicht ändern.',
  'Something else?': 'Etwas anderes?',
  Shell: 'Shell',
  'Operating system': 'Betriebssystem',
  'Download Markdown': 'Markdown herunterladen',

  'You should see {0}.': 'Sie sollten Folgendes sehen: {0}.',
  'your EKS cluster': 'Ihren EKS-Cluster',
  'your GKE cluster': 'Ihren GKE-Cluster',
  'your AKS cluster': 'Ihren AKS-Cluster',
  'your OpenShift cluster': 'Ihren OpenShift-Cluster',
  'your local cluster (such as kind-kind)': 'Ihren lokalen Cluster (etwa kind-kind)',
  'your host cluster': 'Ihren Host-Cluster',
  'a node that is Ready': 'einen Node im Zustand Ready',
  'a storage class marked “(default)”': 'eine Storage-Klasse mit dem Zusatz „(default)“',
  'the storage class {0}': 'die Storage-Klasse {0}',
  'the driver {0}': 'den Treiber {0}',
  'the driver {0} (Auto Mode: {1})': 'den Treiber {0} (Auto Mode: {1})',
  'Also confirm: {0}.': 'Prüfen Sie außerdem: {0}.',
  'The last command should print “{0}”. If it does not, choose another name: this tool would change the existing installation.':
    'Der letzte Befehl sollte „{0}“ ausgeben. Wählen Sie sonst einen anderen Namen: Dieses Werkzeug würde die bestehende Installation ändern.',
  'An EBS CSI driver is installed, by Auto Mode or as an add-on':
    'Ein EBS-CSI-Treiber ist installiert, durch Auto Mode oder als Add-on',
  'Install {0}': '{0} installieren',
  'Create {0}': '{0} anlegen',
  'Not needed with Auto Mode. Replace CLUSTER and ACCOUNT.':
    'Mit Auto Mode nicht nötig. Ersetzen Sie CLUSTER und ACCOUNT.',
  'Without Auto Mode:': 'Ohne Auto Mode:',
  'With Auto Mode:': 'Mit Auto Mode:',
  'Create your own objects in the namespace before you install.':
    'Legen Sie Ihre eigenen Objekte vor der Installation im Namespace an.',

  'Save {0} in the current directory.': 'Speichern Sie {0} im aktuellen Verzeichnis.',
  'Save {0} in the current directory. After these commands, commit it to the repository that {1} watches.':
    'Speichern Sie {0} im aktuellen Verzeichnis. Committen Sie die Datei nach diesen Befehlen in das Repository, das {1} beobachtet.',
  'Flux installs it within minutes.': 'Flux installiert es innerhalb von Minuten.',
  'Commit the file only after this step.': 'Committen Sie die Datei erst nach diesem Schritt.',
  'Wait until it runs': 'Warten, bis es läuft',
  'after a few minutes: {0}': 'nach wenigen Minuten: {0}',
  'Create the DNS record': 'DNS-Eintrag anlegen',
  'Wait until {0} shows an address, then point {1} to it at your DNS provider: an A record for an IP address, or a CNAME record for a host name, as on EKS.':
    'Warten Sie, bis {0} eine Adresse zeigt, und lassen Sie dann {1} bei Ihrem DNS-Anbieter darauf zeigen: mit einem A-Eintrag für eine IP-Adresse oder einem CNAME-Eintrag für einen Hostnamen, wie bei EKS.',
}
