import type { Translations } from '../../index.ts'

/** The page that opens existing virtual clusters and drafts. */
export const openExisting: Translations = {
  'To check it, change it or upgrade it. Nothing leaves your browser.':
    'Zum Prüfen, Ändern oder für ein Upgrade. Nichts verlässt Ihren Browser.',
  'Paste values, a HelmRelease, an Application, or the output of the commands below. It opens at once.':
    'Fügen Sie Values, ein HelmRelease, eine Application oder die Ausgabe der Befehle unten ein. Der Text wird sofort geöffnet.',
  'Choose files': 'Dateien wählen',
  'Choose a folder': 'Ordner wählen',
  'or drop them anywhere. A whole Git repository works too.':
    'oder irgendwo ablegen. Auch ein ganzes Git-Repository ist möglich.',
  'The first command shows NAME and NAMESPACE. Paste its output to fill them in.':
    'Der erste Befehl zeigt NAME und NAMESPACE. Fügen Sie seine Ausgabe ein, um beide einzusetzen.',
  'Helm lists 1 virtual cluster. Run these two commands and paste their output.':
    'Helm nennt 1 virtuellen Cluster. Führen Sie diese beiden Befehle aus und fügen Sie die Ausgabe ein.',
  'Helm lists {0} virtual clusters. Choose one, run these two commands and paste their output.':
    'Helm nennt {0} virtuelle Cluster. Wählen Sie einen, führen Sie diese beiden Befehle aus und fügen Sie die Ausgabe ein.',
  'Running version': 'Laufende Version',
  'The column CHART shows the running version:': 'Die Spalte CHART zeigt die laufende Version:',
  'Enter the running version, such as {0}.0. Versions {1} to {2} are known here.':
    'Geben Sie die laufende Version ein, etwa {0}.0. Bekannt sind hier die Versionen {1} bis {2}.',
  'Without name and namespace, the commands have placeholders.':
    'Ohne Name und Namespace enthalten die Befehle Platzhalter.',
  'This page cannot plan an upgrade from a version before 0.20. Use "plan" of the command line tool.':
    'Diese Seite kann kein Upgrade von einer Version vor 0.20 planen. Verwenden Sie "plan" auf der Kommandozeile.',
  'Drafts in this browser': 'Entwürfe in diesem Browser',
  'Your current work stays as a draft, without detected secrets. The last {0} drafts are kept.':
    'Ihre aktuelle Arbeit bleibt als Entwurf erhalten, ohne erkannte Geheimnisse. Die letzten {0} Entwürfe werden aufbewahrt.',
  'Open the draft of {0}': 'Entwurf von {0} öffnen',
}
