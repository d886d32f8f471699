import type { Translations } from '../../index.ts'

/** The page that asks what is broken. */
export const page: Translations = {
  'What to do': 'Was zu tun ist',
  'What is broken?': 'Was ist kaputt?',
  'Paste what you see': 'Einfügen, was zu sehen ist',
  'It stays in your browser.': 'Es bleibt in diesem Browser.',
  'Pods, events, a log line, or an error from Helm, Flux, Argo CD or kubectl':
    'Pods, Events, eine Logzeile oder ein Fehler von Helm, Flux, Argo CD oder kubectl',
  'Find the cause': 'Ursache finden',
  'Or choose a symptom': 'Oder ein Symptom wählen',
  'In a terminal:': 'Im Terminal:',
  'This is not a text file.': 'Das ist keine Textdatei.',
  'Edit the text': 'Text bearbeiten',
  'Name of the virtual cluster': 'Name des virtuellen Clusters',
  'Make sure:': 'Sichergehen:',
  'The command shows something else': 'Der Befehl zeigt etwas anderes',
  'Previous cause': 'Vorige Ursache',
  'What not to do': 'Was nicht zu tun ist',
  'Show the setting': 'Einstellung zeigen',
  '{0}: {1}. Show the setting': '{0}: {1}. Einstellung zeigen',
  'Show the commands in the runbook': 'Befehle im Runbook zeigen',
  'Show what still works': 'Zeigen, was noch geht',
  'Open your values file': 'Eigene Values-Datei öffnen',
  'Also seen': 'Auch zu sehen',
  'Run this and paste the output': 'Dies ausführen und die Ausgabe einfügen',
  'Paste the error message': 'Die Fehlermeldung einfügen',
  'The cause is not known yet': 'Die Ursache ist noch nicht bekannt',
  'The output of this command may show it.': 'Die Ausgabe dieses Befehls zeigt sie vielleicht.',
  Tasks: 'Aufgaben',
  'Reading the text…': 'Der Text wird gelesen …',
  'A text with {0} characters': 'Ein Text mit {0} Zeichen',
  'The text is longer than 20 MiB. Use only its end.':
    'Der Text ist länger als 20 MiB. Bitte nur sein Ende verwenden.',
  'Together with the earlier text, this is longer than 20 MiB. Edit that text first.':
    'Zusammen mit dem früheren Text ist dies länger als 20 MiB. Bitte zuerst jenen Text bearbeiten.',
  'The text could not be read. Reload the page, or use only the end of the text.':
    'Der Text konnte nicht gelesen werden. Bitte die Seite neu laden oder nur das Ende des Textes verwenden.',
  'Harmless lines': 'Harmlose Zeilen',
  'You see something else?': 'Ist etwas anderes zu sehen?',
  'Similar to your text': 'Ähnlich wie im Text',
  'Or choose what you see': 'Oder wählen, was zu sehen ist',
  'Add its output': 'Seine Ausgabe hinzufügen',
  'No known error matches this message.': 'Kein bekannter Fehler passt zu dieser Meldung.',
  '{0}, line {1}': '{0}, Zeile {1}',
}
