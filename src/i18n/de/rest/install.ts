import type { Translations } from '../../index.ts'

/** The last step, and the commands that install a virtual cluster. */
export const install: Translations = {
  'To fill in': 'Auszufüllen',
  'Download {0}': '{0} herunterladen',
  'All manifests in one file': 'Alle Manifeste in einer Datei',
  'PowerShell cannot run these commands: use WSL or Git Bash.':
    'PowerShell kann diese Befehle nicht ausführen: Nehmen Sie WSL oder Git Bash.',
  '{0} lines of values': '{0} Zeilen Werte',
  'The values contain a password, which would stay in the history of your shell. Save them first:':
    'Die Werte enthalten ein Passwort, das im Verlauf Ihrer Shell bliebe. Speichern Sie sie zuerst:',
  'A terminal would change these values when you paste them. Save them first:':
    'Ein Terminal würde diese Werte beim Einfügen verändern. Speichern Sie sie zuerst:',
  'Command copied': 'Befehl kopiert',
  'Copy install command': 'Installationsbefehl kopieren',
  'File copied': 'Datei kopiert',
  'Download the files': 'Dateien herunterladen',
  '1 more file: “Download the files” saves all of them.':
    '1 weitere Datei: „Dateien herunterladen“ speichert alle.',
  '{0} more files: “Download the files” saves all of them.':
    '{0} weitere Dateien: „Dateien herunterladen“ speichert alle.',
  'A Kubernetes cluster on this computer; Docker must run':
    'Ein Kubernetes-Cluster auf diesem Computer; Docker muss laufen',
  'Options and notes': 'Optionen und Hinweise',
  '1 note': '1 Hinweis',
  '{0} notes': '{0} Hinweise',

  'First pod': 'Erster Pod',
  'The pod is Running within a minute. Your own manifests and Helm charts work in the same way.':
    'Der Pod ist binnen einer Minute Running. Eigene Manifeste und Helm-Charts funktionieren genauso.',
  'The host cluster runs the same pod under a longer name.':
    'Im Host-Cluster läuft derselbe Pod unter einem längeren Namen.',
  'Back up first. Then open the values file in the wizard as a running cluster, and choose another version or change settings: it shows the safe steps, and what cannot be changed.':
    'Machen Sie zuerst ein Backup. Öffnen Sie dann die Werte-Datei im Assistenten als laufenden Cluster und wählen Sie eine andere Version oder ändern Sie Einstellungen: Er zeigt die sicheren Schritte und was sich nicht ändern lässt.',

  'The CLI installs the chart and does not wait for the pods.':
    'Die CLI installiert das Chart und wartet nicht auf die Pods.',
  'Add a node': 'Einen Node hinzufügen',
  'Add {0} nodes': '{0} Nodes hinzufügen',
  '{0} nodes, all Ready': '{0} Nodes, alle Ready',
  'Save the file in your repository, and commit it': 'Datei im Repository speichern und committen',
  'Save the files in your repository, and commit them': 'Dateien im Repository speichern und committen',
  '1 pod, Running': '1 Pod, Running',
  '2 pods, both Running': '2 Pods, beide Running',
  '{0} pods, all Running': '{0} Pods, alle Running',
  'See that it worked': 'Ergebnis prüfen',
  'kubectl then uses the virtual cluster': 'kubectl nutzt dann den virtuellen Cluster',
  'The values contain a password. Encrypt the file that has it before you commit it.':
    'Die Werte enthalten ein Passwort. Verschlüsseln Sie die Datei damit vor dem Commit.',
  '{0} Running, {1} Pending': '{0} Running, {1} Pending',
  'These pods wait until more nodes join. Until then, a failed node may stop the API.':
    'Diese Pods warten, bis weitere Nodes beitreten. Bis dahin kann ein Node-Ausfall die API stoppen.',
}
