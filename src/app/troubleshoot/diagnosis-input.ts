import type { DiagnosisInput } from '../../diagnosis/index.ts'
import {
  isSameJson,
  isInstallerAssumed,
  pickStatedReleaseFields,
  resolveInstaller,
  type DerivedView,
  type JsonObject,
  formatChartVersion,
  getValuesFileName,
} from '../../core/index.ts'
import {
  findAvoidingChanges,
  mentionsMissingRights,
} from '../../core/cluster/topology/trial/avoiding-changes.ts'
import { initialConfig } from '../base/state/initial-config.ts'
import { getWizardState, renderConfigManifests } from '../base/state/store.ts'

// Builds the input of a diagnosis on the Troubleshoot page: the pasted text, and what the page knows about
// the virtual cluster.

/** Names that the user entered, because neither the open file nor the text contains them. */
export type EnteredNames = Readonly<Partial<Record<'name' | 'namespace', string>>>

interface UserHints {
  /** The ID of the symptom that the user chose. */
  readonly symptomId: string | null
  readonly enteredNames: EnteredNames
}

/** Facts that the page only assumes are left out, because the text may be about another cluster. */
export function buildDiagnosisInput(text: string, { symptomId, enteredNames }: UserHints): DiagnosisInput {
  const { config, view, areOutputsReady } = getWizardState()
  const { previous: runningRelease } = config.cluster
  // The trial that Install prints has the names and values of the form, even if those are only assumed.
  const isOwnTrial = ['/', '"'].some((start) => text.includes(`${start}${config.release.name}-trial-`))
  const hasValuesFile = isOwnTrial || hasOpenValuesFile()
  // The view has the findings and manifests for the chart version in the form. If the user is preparing an
  // upgrade, they do not describe the running cluster.
  const formMinor = config.chart
  const runningMinor = runningRelease?.chart ?? formMinor
  const canUseView = hasValuesFile && areOutputsReady && runningMinor === formMinor
  const nonEmptyNames = Object.fromEntries(Object.entries(enteredNames).filter(([, name]) => name !== ''))
  const installer = resolveInstaller(config)
  // Even if the tool is only assumed, a repair must not replace a wrapper chart.
  const isInstallerKnown = !isInstallerAssumed(config) || installer.wrapper !== undefined
  return {
    text,
    values: hasValuesFile ? config.overrides : null,
    valuesFileNames: [getValuesFileName(config)],
    release: { ...(isOwnTrial ? config.release : pickStatedReleaseFields(config)), ...nonEmptyNames },
    chartVersion:
      runningRelease?.version ?? (runningRelease ? formatChartVersion(runningRelease.chart) : undefined),
    ...(canUseView && { valuesAnalysis: pickValuesAnalysis(view, text) }),
    installer: isInstallerKnown ? installer : null,
    ...(symptomId !== null && { symptomChoiceId: symptomId }),
  }
}

/**
 * Whether the values are those of a cluster, and not only the chart defaults or the starting point of a first
 * visit.
 */
export function hasOpenValuesFile(): boolean {
  const { overrides, cluster, start } = getWizardState().config
  // The stored field `isGiven` means that the page chose the starting point, and not the user.
  const isDefaultStartingPoint = start.isGiven === true
  const isUntouched = isDefaultStartingPoint && isSameJson(overrides, initialConfig.overrides)
  const hasOwnValues = Object.keys(overrides).length > 0 && !isUntouched
  return cluster.previous !== null || hasOwnValues
}

/** Accepted (muted) findings are included, because they can still be the cause. */
function pickValuesAnalysis(view: DerivedView, text: string): NonNullable<DiagnosisInput['valuesAnalysis']> {
  const { config } = getWizardState()
  const render = (overrides: JsonObject) => renderConfigManifests({ ...config, overrides })
  const allFindings = [...view.findings, ...view.mutedFindings]
  return {
    effectiveValues: view.effectiveValues,
    manifests: view.manifests,
    ...(mentionsMissingRights(text) && {
      avoidingChanges: findAvoidingChanges({ ...view, overrides: config.overrides }, render),
    }),
    findings: allFindings.map(({ rule, paths, title, message, traits = {} }) => ({
      rule,
      paths,
      title,
      message,
      traits,
    })),
  }
}
