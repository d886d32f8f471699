import { t } from '../../i18n/index.ts'
import { resolveDeploymentMode } from '../cluster/assumptions/assume.ts'
import type { Config } from '../config.ts'
import type { DerivedView } from '../derive-values.ts'
import type { Finding } from './engine/rule.ts'
import { describeEngineLimit } from '../text/go/helm-error.ts'
import { isCheckConfirmed } from '../cluster/assumptions/confirm.ts'
import type { HostCheck } from '../cluster/needs/check.ts'
import { isReadInNamespace, limitListIds } from '../cluster/topology/resources/read-namespaces.ts'

// Sums up a configuration in a few words, such as "Ready" or "2 warnings", so that all parts of the page show
// the same.

export interface Readiness {
  /** The states are listed from the most serious to the best. */
  readonly state:
    | 'refused' // Helm or vCluster rejects the values file.
    | 'broken' // A rule reports an error.
    | 'loading' // The rules and templates are not loaded yet.
    | 'unplaced' // Some pods cannot run.
    | 'unfilled' // A value is invalid or missing: only the user knows it, or the page's URL left it out.
    | 'warnings'
    | 'unlicensed' // A feature needs vCluster Platform.
    | 'unchecked' // The host cluster is not known to meet all requirements, or fails to meet some.
    | 'ready'
  /** Only the state `ready` has the tone `ok`, a green tick. */
  readonly tone: 'plain' | 'ok' | 'warning' | 'error'
  /** For example `2 warnings · 1 pod waits for a node`. */
  readonly title: string
  /** The title for narrow places: `2 warnings`. */
  readonly shortTitle: string
  /** The reason, for `refused`, `broken` and `unplaced`; else null. */
  readonly detail: string | null
  readonly errorCount: number
  readonly warningCount: number
  /** Whether nothing blocks the installation, so that its button is highlighted. */
  readonly isInstallable: boolean
}

/** A state with its tone and texts. `shortTitle` defaults to the title, and `detail` to null. */
type ReadinessSummary = Pick<Readiness, 'state' | 'tone' | 'title'> &
  Partial<Pick<Readiness, 'shortTitle' | 'detail'>>

/**
 * Returns the most serious state that applies to a configuration.
 * @param invalidFieldCount the number of form fields whose text is invalid, and therefore not in the file
 */
export function assessReadiness(view: DerivedView, config: Config, invalidFieldCount = 0): Readiness {
  const findings = listActionableFindings(view)
  const errorFindings = findings.filter(({ severity }) => severity === 'error')
  const warningCount = findings.filter(({ severity }) => severity === 'warning').length
  const missingValueCount = view.valuesToFill.length
  const blockingSummary =
    summariseRejection(view, config, errorFindings) ??
    summariseErrors(view, errorFindings) ??
    summariseUnknownOutcome(view) ??
    summariseNodeShortage(view)
  const summary =
    blockingSummary ??
    summariseMissingInput(missingValueCount, invalidFieldCount) ??
    summariseWarnings(view, warningCount) ??
    summariseUnlicensedFeatures(view) ??
    summariseHostChecks(view, config)
  return {
    shortTitle: summary.title,
    detail: null,
    ...summary,
    errorCount: errorFindings.length,
    warningCount,
    isInstallable: !blockingSummary,
  }
}

/**
 * Returns the findings that are shown and counted by default. Values to fill in are left out, because they
 * have a state of their own.
 */
export function listActionableFindings({
  findings,
  manualHostChecks,
}: Pick<DerivedView, 'findings' | 'manualHostChecks'>): readonly Finding[] {
  return findings.filter(
    (finding) => finding.isValueToFill !== true && !isPurelyInformational(finding, manualHostChecks),
  )
}

/**
 * Checks whether a finding only states a fact or a requirement on the host cluster. Neither the page nor
 * `lint` lists it by default.
 */
export function isPurelyInformational(
  { rule, severity, traits }: Finding,
  manualHostChecks: DerivedView['manualHostChecks'],
): boolean {
  if (severity !== 'info') return false
  return traits?.isOnlyFact ?? manualHostChecks.some((hostCheck) => hostCheck.ruleId === rule)
}

function summariseRejection(
  { helmRejections, isTextUnfinished }: DerivedView,
  config: Config,
  errorFindings: readonly Finding[],
): ReadinessSummary | null {
  if (isTextUnfinished) return { state: 'refused', tone: 'plain', title: t`Unfinished line` }
  const hasUnparsableYaml = config.invalidText !== null
  if (!hasUnparsableYaml && helmRejections.length === 0) return null
  const runsWithoutHelm = resolveDeploymentMode(config) !== null
  const firstMessage = errorFindings[0]?.message ?? helmRejections[0]?.message ?? null
  const engineLimit = helmRejections[0] && describeEngineLimit(helmRejections[0])
  if (!hasUnparsableYaml && engineLimit) {
    const tone = errorFindings.length > 0 ? 'error' : 'warning'
    const detail = errorFindings[0]?.message ?? engineLimit
    return { state: 'refused', tone, title: t`Not checked`, detail }
  }
  return {
    state: 'refused',
    tone: 'error',
    title: runsWithoutHelm ? t`vCluster rejects this file` : t`Helm rejects this file`,
    shortTitle: runsWithoutHelm ? t`Will not start` : t`Helm rejects it`,
    detail: hasUnparsableYaml ? t`Its YAML cannot be read.` : firstMessage,
  }
}

/** For a running virtual cluster, the texts describe what the change would break. */
function summariseErrors(
  { runningChanges }: DerivedView,
  errorFindings: readonly Finding[],
): ReadinessSummary | null {
  const [firstError] = errorFindings
  if (!firstError) return null
  const brokenSummary = { state: 'broken', tone: 'error', detail: firstError.message } as const
  if (runningChanges?.effects.some(({ severity }) => severity === 'error')) {
    const worstEffectTexts = runningChanges.describeWorstEffect()
    return { ...brokenSummary, ...worstEffectTexts }
  }
  const breaksOnlyTeamRules = errorFindings.every(({ teamName }) => teamName !== undefined)
  if (breaksOnlyTeamRules) return { ...brokenSummary, title: t`Breaks a team rule` }
  const fatalError = errorFindings.find(({ stops }) => stops === 'api')
  if (fatalError)
    return {
      ...brokenSummary,
      title: t`It will not start`,
      shortTitle: t`Will not start`,
      detail: fatalError.message,
    }
  const errorCount = errorFindings.length
  return { ...brokenSummary, title: errorCount === 1 ? t`1 error` : t`${errorCount} errors` }
}

/** Reports that we cannot tell yet what the installation would do, which blocks it. */
function summariseUnknownOutcome({ manifests, runningChanges }: DerivedView): ReadinessSummary | null {
  // The chart has not rejected the values, so it renders something as soon as its templates are loaded.
  const isLoading = manifests.length === 0
  if (isLoading) return { state: 'loading', tone: 'plain', title: t`Checking…` }
  // A URL may have left out some of the running or new values. Unlike a value that the user must fill in,
  // this hides what the change would do to the running virtual cluster.
  if (runningChanges?.hasMissingValues) {
    return { state: 'unfilled', tone: 'warning', title: t`Effect unknown` }
  }
  return null
}

function summariseNodeShortage({ nodeShortage, outage }: DerivedView): ReadinessSummary | null {
  if (!nodeShortage || nodeShortage.isAccepted) return null
  const podCount = nodeShortage.pendingPods.length
  // Without an outage, the user has accepted the warning, for example because of an autoscaler.
  if (!outage && (nodeShortage.hasEmptyPool || nodeShortage.roomlessPodCount === podCount)) return null
  if (nodeShortage.isAssumed) {
    const title = podCount === 1 ? t`1 pod may find no node` : t`${podCount} pods may find no node`
    return { state: 'unplaced', tone: 'warning', title, detail: outage?.detail ?? null }
  }
  const startsWithoutThesePods = nodeShortage.canApiStart
  return {
    state: 'unplaced',
    tone: startsWithoutThesePods ? 'warning' : 'error',
    title: podCount === 1 ? t`1 pod cannot run` : t`${podCount} pods cannot run`,
    detail: outage?.detail ?? null,
  }
}

/** If there are both missing and invalid values, the short title names the invalid ones. */
function summariseMissingInput(
  missingValueCount: number,
  invalidFieldCount: number,
): ReadinessSummary | null {
  const parts: string[] = []
  if (missingValueCount > 0) {
    parts.push(missingValueCount === 1 ? t`1 value to fill in` : t`${missingValueCount} values to fill in`)
  }
  if (invalidFieldCount > 0) {
    parts.push(invalidFieldCount === 1 ? t`1 value to correct` : t`${invalidFieldCount} values to correct`)
  }
  const lastPart = parts.at(-1)
  if (lastPart === undefined) return null
  return { state: 'unfilled', tone: 'warning', title: parts.join(' · '), shortTitle: lastPart }
}

/**
 * Reports warnings, and waiting pods that the user has accepted. If there are both, the short title names the
 * warnings.
 */
function summariseWarnings({ nodeShortage }: DerivedView, warningCount: number): ReadinessSummary | null {
  const pendingPodCount = nodeShortage?.pendingPods.length ?? 0
  const parts: string[] = []
  if (warningCount > 0) parts.push(warningCount === 1 ? t`1 warning` : t`${warningCount} warnings`)
  if (pendingPodCount > 0) {
    parts.push(pendingPodCount === 1 ? t`1 pod waits for a node` : t`${pendingPodCount} pods wait for a node`)
  }
  const [firstPart] = parts
  if (firstPart === undefined) return null
  return { state: 'warnings', tone: 'warning', title: parts.join(' · '), shortTitle: firstPart }
}

function summariseUnlicensedFeatures({ licenceFindings }: DerivedView): ReadinessSummary | null {
  if (licenceFindings.length === 0) return null
  return {
    state: 'unlicensed',
    tone: 'plain',
    title: t`Needs vCluster Platform`,
    shortTitle: t`Needs Platform`,
  }
}

/** Other preparations need something from the user, such as a password or another namespace. */
export const isCreatedByInstall = ({ help, requiredObject }: HostCheck): boolean =>
  help?.kind === 'preparation' && requiredObject.kind === 'Namespace'

/** Lists the requirements for the host cluster that the status counts. */
export const listRequirementsToArrange = ({
  hostCheckResults,
}: DerivedView): DerivedView['hostCheckResults'] =>
  hostCheckResults.filter((check) => !isCreatedByInstall(check))

/**
 * Returns `ready` only if the output of kubectl shows that the host cluster fits. The user must confirm the
 * requirements that this output cannot show, such as a Secret.
 */
function summariseHostChecks(view: DerivedView, config: Config): ReadinessSummary {
  const uncheckedSummary = { state: 'unchecked', tone: 'plain', title: t`No warnings` } as const
  const runsOnHostCluster = resolveDeploymentMode(config) === null
  // `isVirtual` means that kubectl was connected to a virtual cluster by mistake.
  const hasFactsOfRealHost = config.host && !config.host.isVirtual
  if (!runsOnHostCluster || !hasFactsOfRealHost) return uncheckedSummary

  const hostCheckResults = listRequirementsToArrange(view)
  const unmetCount = hostCheckResults.filter(({ isMet }) => isMet === false).length
  if (unmetCount > 0) {
    const title =
      unmetCount === 1 ? t`1 host requirement not met` : t`${unmetCount} host requirements not met`
    return { state: 'unchecked', tone: 'warning', title }
  }
  const hasUnconfirmedCheck = hostCheckResults.some(({ id, isMet }) => {
    const needsConfirmation = isMet === null
    return needsConfirmation && !isCheckConfirmed(config, id)
  })
  const hasUnansweredQuestions = view.openQuestions.length > 0
  const hasUncheckedLimits =
    limitListIds.some((id) => !isReadInNamespace(config.host, id, config.release.namespace)) ||
    view.findings.some(({ rule }) => rule === 'namespace-limits-not-checked')
  if (hasUnansweredQuestions || hasUnconfirmedCheck || hasUncheckedLimits) return uncheckedSummary
  return { state: 'ready', tone: 'ok', title: t`Ready` }
}
