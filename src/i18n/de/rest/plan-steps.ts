import type { Translations } from '../../index.ts'

/** The steps that every plan has. */
export const planSteps: Translations = {
  'In all commands, replace {0} with the values of your virtual cluster.':
    'Ersetzen Sie {0} in allen Befehlen durch die Werte Ihres virtuellen Clusters.',
  'If it is missing or has another version, stop: this plan is not for it.':
    'Brechen Sie ab, wenn das Objekt fehlt oder eine andere Version hat: Dann passt dieser Plan nicht.',
  'The context of the host cluster.': 'Der Kontext des Host-Clusters.',
  'The context of this virtual cluster.': 'Der Kontext dieses virtuellen Clusters.',
  'The release has the STATUS "deployed" and chart version {0}. Note its REVISION.':
    'Das Release hat den STATUS „deployed“ und die Chart-Version {0}. Notieren Sie seine REVISION.',
  'The Application is synced and has chart version {0}.':
    'Die Application ist synchronisiert und hat die Chart-Version {0}.',
  'All replicas are ready.': 'Alle Replikate sind bereit.',
  'Check what runs': 'Prüfen, was läuft',
  '0.19 or earlier': '0.19 oder älter',
  'Continue only if it runs vCluster {0}. These commands do not check that.':
    'Fahren Sie nur fort, wenn vCluster {0} läuft. Diese Befehle prüfen das nicht.',
  'The new values need the following. If something is missing, the feature that needs it will not work, and the upgrade may fail.':
    'Die neuen Werte benötigen Folgendes. Fehlt etwas, arbeitet die betroffene Funktion nicht, und das Upgrade kann fehlschlagen.',
  'Back up the data and the values': 'Daten und Werte sichern',
  'Keep a copy of your current files, and change them only after this step.':
    'Bewahren Sie eine Kopie Ihrer aktuellen Dateien auf, und ändern Sie sie erst nach diesem Schritt.',
  'Change your file to chart {0} and the values for that version.':
    'Stellen Sie Ihre Datei auf Chart {0} und die Werte für diese Version um.',
  'Change your file to chart {0} and the new values.':
    'Stellen Sie Ihre Datei auf Chart {0} und die neuen Werte um.',
  'Continue only if the upgrade had no error, and all pods are ready.':
    'Fahren Sie nur fort, wenn das Upgrade keinen Fehler meldet und alle Pods bereit sind.',
  'Change this value, and apply it with chart {0}. This cannot be undone.':
    'Ändern Sie diesen Wert, und wenden Sie ihn mit Chart {0} an. Das lässt sich nicht rückgängig machen.',
  'Only if an upgrade fails: roll back': 'Nur wenn ein Upgrade fehlschlägt: zurückrollen',
  'A rollback does not restore data, and an older version may not read what a newer one has written. In that case, return to the version of the backup and restore it, as the runbook describes.':
    'Ein Rollback stellt keine Daten wieder her, und eine ältere Version kann die Daten einer neueren womöglich nicht lesen. Kehren Sie dann zur Version des Backups zurück, und stellen Sie es wieder her, wie im Runbook beschrieben.',
  'If that does not help, restore the backup, as the runbook describes.':
    'Wenn das nicht hilft, stellen Sie das Backup wieder her, wie im Runbook beschrieben.',
  'If the upgrade has already recreated a deleted object, the rollback is rejected as well. Repeat the step that deletes it first.':
    'Hat das Upgrade ein gelöschtes Objekt schon neu angelegt, wird auch der Rollback abgelehnt. Wiederholen Sie zuerst den Schritt, der es löscht.',
  'Optional, afterwards': 'Optional, danach',
  '{0} (optional)': '{0} (optional)',
  'The change is complete without this, but the new chart comes with a later Kubernetes version. Take a new backup first.':
    'Die Änderung ist auch ohne diesen Schritt vollständig, aber das neue Chart enthält eine neuere Kubernetes-Version. Erstellen Sie zuerst ein neues Backup.',
}
