import type { PlaceholderValues } from './command-placeholders.ts'

// The symptom tables contain command templates, such as `kubectl logs $POD --namespace=$NS`. This file names
// the words that have a special meaning in a template, or in the command that is made from it.

/**
 * A template that consists of this word stands for the command that shows the log of the control plane, with
 * Standalone or the Docker driver.
 */
export const showLogPseudoCommand = 'log'

/**
 * A template that consists of this word stands for the steps that apply the values with the user's installer.
 */
export const applyValuesPseudoCommand = 'apply'

/** If a name is unknown, a printed command has one of these words instead, which the user must replace. */
export const unknownNameWords = {
  name: 'NAME',
  namespace: 'NAMESPACE',
  pod: 'POD',
  chartVersion: 'VERSION',
} as const

/** Matches `$VC`, the placeholder for the name of the release. */
export const releaseNamePlaceholderPattern = /\$VC\b/

/** Checks whether `$VC` is replaced with the real name of a release. */
export function hasKnownReleaseName(names: PlaceholderValues): boolean {
  return names.VC !== unknownNameWords.name
}

/** Checks whether `$NS` is replaced with a real namespace. */
export function hasKnownNamespace(names: PlaceholderValues): boolean {
  return names.NS !== unknownNameWords.namespace
}

/** Checks whether `$POD` is replaced with the real name of a pod. */
export function hasKnownPodName(names: PlaceholderValues): boolean {
  return names.POD !== unknownNameWords.pod
}

/** Checks whether `$VERSION` is replaced with a real chart version. */
export function hasKnownChartVersion(names: PlaceholderValues): boolean {
  return names.VERSION !== unknownNameWords.chartVersion
}
