/**
 * Imports the code of each view, pane and dialog. For each import, the build adds a list of files to preload.
 * These lists take 3 KiB, so this table is itself loaded only after the first paint.
 */
export const screenImports = {
  changes: () => import('../changes/Changes.tsx'),
  chartDialog: () => import('../packages/ChartDialog.tsx'),
  clusters: () => import('../clusters/Clusters.tsx'),
  comparePane: () => import('../compare/ComparePane.tsx'),
  findings: () => import('../findings/Findings.tsx'),
  helpDialogs: () => import('./HelpDialogs.tsx'),
  hostDialog: () => import('../host/HostDialog.tsx'),
  hostFactsSummary: () => import('../host/HostFactsSummary.tsx'),
  install: () => import('../install/Install.tsx'),
  installFooterButton: () => import('../install/InstallFooterButton.tsx'),
  manifestsPane: () => import('../output/manifests/ManifestsPane.tsx'),
  openExisting: () => import('../open/OpenExisting.tsx'),
  recovery: () => import('../recovery/Recovery.tsx'),
  recoveryReminder: () => import('../recovery/RecoveryReminder.tsx'),
  runbookPage: () => import('../runbook/RunbookPage.tsx'),
  saveDialog: () => import('../export/SaveDialog.tsx'),
  settingsView: () => import('../settings/SettingsView.tsx'),
  shareDialog: () => import('../share/ShareDialog.tsx'),
  sharedLinkFooter: () => import('../share/summary/SharedLinkFooter.tsx'),
  sharedSummary: () => import('../share/summary/SharedSummary.tsx'),
  teamDialog: () => import('../team/TeamDialog.tsx'),
  toolPane: () => import('../output/ToolPane.tsx'),
  troubleshoot: () => import('../troubleshoot/Troubleshoot.tsx'),
  whatIf: () => import('../diagram/WhatIf.tsx'),
  yourFilesPane: () => import('../changes/YourFilesPane.tsx'),
}
