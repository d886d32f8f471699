/**
 * Imports the code of each view and dialog. The build adds to each import a list of the files to preload.
 * These lists take 3 KiB, so this table loads after the first paint, and not with the first page.
 */
export const screenImports = {
  changes: () => import('../changes/Changes.tsx'),
  chartDialog: () => import('../packages/ChartDialog.tsx'),
  clusters: () => import('../clusters/Clusters.tsx'),
  findings: () => import('../findings/Findings.tsx'),
  helpDialogs: () => import('./HelpDialogs.tsx'),
  hostDialog: () => import('../host/HostDialog.tsx'),
  install: () => import('../install/Install.tsx'),
  openExisting: () => import('../open/OpenExisting.tsx'),
  runbookPage: () => import('../runbook/RunbookPage.tsx'),
  saveDialog: () => import('../export/SaveDialog.tsx'),
  settingsView: () => import('../settings/SettingsView.tsx'),
  shareDialog: () => import('../share/ShareDialog.tsx'),
  sharedSummary: () => import('../share/summary/SharedSummary.tsx'),
  teamDialog: () => import('../team/TeamDialog.tsx'),
  troubleshoot: () => import('../troubleshoot/Troubleshoot.tsx'),
  whatIf: () => import('../diagram/WhatIf.tsx'),
}
