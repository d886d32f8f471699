import { t } from '../../../i18n/index.ts'
import { applyEditToValues } from '../../apply.ts'
import { supportsSetting } from '../../chart/catalog/fields.ts'
import type { Finding } from '../../checks/engine/rule.ts'
import type { ValueCorrection } from '../../cluster/changes/corrections.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import { derive } from '../../derive.ts'
import type { Path } from '../../text/json.ts'
import { findDuplicateIndexes } from '../../text/values/group-by.ts'
import { isSameJson, formatPath, getAtPath } from '../../text/values/tree.ts'
import { findChartOfState, type PlanInput, renderWithOverrides } from './input.ts'

// Lints the states of an upgrade plan (each a chart version with its values), to find and repair the problems
// that an upgrade would add.

/**
 * The plan ignores these rules: an intermediate version runs only briefly, the report names the support of
 * the last one, and the plan converts k3s itself.
 */
const ignoredSupportRules: ReadonlySet<string> = new Set([
  'version-eol',
  'version-support-ends',
  'distro-k3s',
])

/** These rules report defects of a version. Their fixes only keep what worked before. */
const defectRules: ReadonlySet<string> = new Set(['version-defect', 'netpol-api-blocked'])

/** The parts of the plan's input that are needed to lint a state. */
export type FindingsInput = Pick<
  PlanInput,
  'config' | 'chart' | 'codec' | 'getLintEnvironment' | 'runningRelease'
>

const findingsCache = new WeakMap<FindingsInput, Map<string, readonly Finding[]>>()

/** Returns the errors and warnings that `lint` has for a state. Each state of a plan is linted once. */
function lintState(input: FindingsInput, state: RenderedRelease): readonly Finding[] {
  const { config, codec, runningRelease, getLintEnvironment } = input
  const findingsByState = findingsCache.get(input) ?? new Map<string, readonly Finding[]>()
  const key = JSON.stringify([state.catalog.chartVersion, state.overrides])
  const cachedFindings = findingsByState.get(key)
  if (cachedFindings) return cachedFindings
  // The state is linted like a new installation, without a running release to compare it with.
  const stateConfig = {
    ...config,
    chart: state.catalog.minor,
    overrides: state.overrides,
    text: '',
    release: { ...config.release, isUpgrade: false },
    cluster: {
      ...config.cluster,
      previous: null,
      tool: runningRelease.deploymentMode ?? config.cluster.tool,
    },
  }
  const view = derive(stateConfig, findChartOfState(input, state), {
    ...(codec && { fastEncodings: codec }),
    ...getLintEnvironment?.(state),
  })
  const errorsAndWarnings = view.findings.filter(({ severity }) => severity !== 'info')
  findingsByState.set(key, errorsAndWarnings)
  findingsCache.set(input, findingsByState)
  return errorsAndWarnings
}

const lintWithoutSupportRules = (input: FindingsInput, state: RenderedRelease): readonly Finding[] =>
  lintState(input, state).filter(({ rule }) => !ignoredSupportRules.has(rule))

/**
 * Each defect, flag and feature gate is a fault of its own, which another one in the running values must not
 * hide.
 */
const hasSeveralFaultsPerRule = ({ rule, severity }: Finding): boolean =>
  rule === 'version-defect' || (severity === 'error' && /^(?:flag-unknown|feature-gate)/.test(rule))

/**
 * Identifies a fault across chart versions. Paths change when settings move, so the first sentence tells the
 * findings of one rule apart.
 */
const getFaultKey = (finding: Finding): string =>
  [
    finding.rule,
    finding.severity,
    hasSeveralFaultsPerRule(finding) ? finding.message.split('. ')[0] : '',
  ].join(' ')

/** Lists the findings of a state that none of the other states has. */
export function findFindingsOnlyInState(
  input: PlanInput,
  state: RenderedRelease,
  ...others: readonly RenderedRelease[]
): readonly Finding[] {
  const otherKeys = new Set(others.flatMap((other) => lintWithoutSupportRules(input, other)).map(getFaultKey))
  const isTarget = state.catalog.minor === input.newRelease.catalog.minor
  // An intermediate version runs only briefly, so it does not matter whether it renews its certificates.
  return lintWithoutSupportRules(input, state).filter(
    (finding) =>
      !otherKeys.has(getFaultKey(finding)) && (isTarget || finding.rule !== 'certificates-not-renewed'),
  )
}

/** Lists the errors of a state that the running state does not have. */
export const findAddedErrors = (input: PlanInput, state: RenderedRelease): readonly Finding[] =>
  findFindingsOnlyInState(input, state, input.runningRelease).filter(({ severity }) => severity === 'error')

/**
 * If the new values already resolve a finding of an intermediate state, returns a correction that applies
 * their setting this early.
 */
function copySettingFromNewValues(
  input: PlanInput,
  state: RenderedRelease,
  finding: Finding,
): ValueCorrection | null {
  const [path] = finding.paths
  const value = path && getAtPath(input.newRelease.overrides, path)
  if (!path || value === undefined || !supportsSetting(state.catalog, path)) return null
  if (isSameJson(value, getAtPath(state.overrides, path) ?? null)) return null
  if (
    lintWithoutSupportRules(input, input.newRelease).some(
      (other) => getFaultKey(other) === getFaultKey(finding),
    )
  )
    return null
  return { title: t`Take ${formatPath(path)} from the new values`, edits: [{ op: 'set', path, value }] }
}

/**
 * Returns the fix of an error or a defect as a correction; null unless the fix consists only of edits to the
 * values.
 */
function convertFixToCorrection({ rule, severity, fix }: Finding): ValueCorrection | null {
  const { edits = [], ...otherChanges } = fix?.patch ?? {}
  const isNeeded = severity === 'error' || defectRules.has(rule)
  return fix && isNeeded && edits.length > 0 && Object.keys(otherChanges).length === 0
    ? { title: fix.title, edits }
    : null
}

/** A change to the values of a state, and the finding that it removes. */
export interface Repair extends ValueCorrection {
  readonly reason: string
}

/**
 * Repairs are applied one at a time, because each fix changes the list that the next one would edit. This
 * limits the rounds.
 */
const maxRepairs = 20

/**
 * Lists the repairs for the findings that a later version adds to the running values, as far as they need no
 * decision of the user.
 */
export function findStateRepairs(
  input: PlanInput,
  initialState: RenderedRelease,
  shouldRepair: (finding: Finding) => boolean = () => true,
): readonly Repair[] {
  const repairs: Repair[] = []
  let currentState = initialState
  while (repairs.length < maxRepairs) {
    const state = currentState
    const [next] = findFindingsOnlyInState(input, state, input.runningRelease)
      .filter(shouldRepair)
      .flatMap((finding) => {
        const correction = copySettingFromNewValues(input, state, finding) ?? convertFixToCorrection(finding)
        return correction ? [{ ...correction, reason: finding.message }] : []
      })
    if (!next) break
    repairs.push(next)
    currentState = renderWithOverrides(
      input,
      currentState,
      next.edits.reduce(applyEditToValues, currentState.overrides),
    )
  }
  return repairs
}

/** A warning that a change introduces, with the chart version that it applies to. */
export interface NewWarning {
  readonly rule: string
  readonly chart: string
  readonly path: Path | null
  readonly message: string
}

/** The findings that `lint` reports for the new values, but not for the running ones. */
export interface AddedFindings {
  /** Kubernetes often rejects values with errors. */
  readonly errors: readonly Finding[]
  readonly warnings: readonly NewWarning[]
}

const getFindingId = (finding: Finding): string => JSON.stringify([getFaultKey(finding), finding.paths])

/**
 * Lists the errors and warnings that the change introduces.
 * @param intermediate states that run only briefly, so only the defects of their versions count
 */
export function findNewFindings(
  input: FindingsInput,
  to: RenderedRelease,
  intermediate: readonly RenderedRelease[] = [],
): AddedFindings {
  const findings = [to, ...intermediate].flatMap((state) =>
    lintState(input, state)
      .filter(({ rule }) => state === to || rule === 'version-defect')
      .map((finding) => ({ ...finding, chart: state.catalog.chartVersion })),
  )
  const runningIds = new Set(
    findings.length === 0 ? [] : lintState(input, input.runningRelease).map(getFindingId),
  )
  const addedFindings = findings.filter((finding) => !runningIds.has(getFindingId(finding)))
  const repeatedIndexes = findDuplicateIndexes(addedFindings, getFindingId)
  return {
    errors: addedFindings.filter(({ severity }) => severity === 'error'),
    warnings: addedFindings
      .filter(({ severity }, index) => severity === 'warning' && !repeatedIndexes.has(index))
      .map(({ rule, chart, paths, message }) => ({ rule, chart, path: paths[0] ?? null, message })),
  }
}
