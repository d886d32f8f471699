import { t } from '../../../i18n/index.ts'
import { applyEditToValues } from '../../apply.ts'
import { compareManifests } from '../../cluster/changes/compare-manifests.ts'
import { type ChangeEffect, getEffectGroup } from '../../cluster/changes/effect.ts'
import type { EffectName } from '../../cluster/changes/effect-kinds.ts'
import { listChangeEffects } from '../../cluster/changes/effects.ts'
import { needsValueCorrection } from '../../cluster/changes/corrections.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import type { Edit } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { isSameJson } from '../../text/values/tree.ts'
import type { Finding, Fix, RuleContext } from './rule.ts'
import { rules } from '../rules/index.ts'
import { runningClusterRuleIds } from '../rules/release/running-cluster.ts'
import { removeSchemaViolations } from './schema-valid-edits.ts'

// A fix that is right for a new installation can harm a virtual cluster that is already running. This file
// simulates the upgrade that each fix would cause, and downgrades or removes risky fixes.

/**
 * `manual`: Kubernetes rejects the change, but it can be made by hand. `harmful`: it would lose data or stop
 * the virtual cluster.
 */
type Outcome = 'fine' | 'manual' | 'harmful' | 'unknown'

const unsimulatedRuleIds = new Set(
  rules.filter(({ skipsFixSimulation }) => skipsFixSimulation).map(({ id }) => id),
)

/**
 * Adapts fixes to a virtual cluster that is already installed. Fixes that Kubernetes would reject there must
 * be confirmed, and fixes that would break it are removed. If it is unknown whether one is installed, only
 * `safe` fixes are examined.
 */
export function adaptFixesToRunningCluster(
  findings: readonly Finding[],
  context: RuleContext,
): readonly Finding[] {
  const isRunning = context.runningCluster !== null || context.release.isUpgrade
  const needsClassifying = ({ kind }: Fix): boolean => isRunning || kind === 'safe'
  const simulatedFindings = findings.filter(({ rule }) => !unsimulatedRuleIds.has(rule))
  if (
    !simulatedFindings.some(
      ({ fix, alternatives = [] }) => fix && [fix, ...alternatives].some(needsClassifying),
    )
  )
    return findings
  const classifyEdits = createEditClassifier(context)
  if (!classifyEdits) return findings
  const ruleIds = new Set(simulatedFindings.map(({ rule }) => rule))
  // The fixes of one rule are usually harmless together. Trying them all at once takes one render instead of
  // many.
  const harmlessRuleIds = new Set(
    [...ruleIds].filter((rule) => {
      const ruleFindings = findings.filter(
        (finding) => finding.rule === rule && finding.fix && needsClassifying(finding.fix),
      )
      return (
        ruleFindings.length > 1 &&
        classifyEdits(ruleFindings.flatMap(({ fix }) => fix?.patch.edits ?? [])) === 'fine'
      )
    }),
  )
  return findings.map((finding) => {
    const { rule, fix, alternatives = [] } = finding
    // Helm rejects unknown keys, so such a file was never installed. Moving the key only makes the value take
    // effect.
    const onlyMovesUnknownKey = !isRunning && rule === 'value-key-unknown'
    if (!ruleIds.has(rule) || runningClusterRuleIds.has(rule) || onlyMovesUnknownKey || !fix) return finding
    const classifiedFixes = [fix, ...alternatives].map((offeredFix) => {
      const isHarmless = !needsClassifying(offeredFix) || (offeredFix === fix && harmlessRuleIds.has(rule))
      return { fix: offeredFix, outcome: isHarmless ? 'fine' : classifyEdits(offeredFix.patch.edits ?? []) }
    })
    return applyOutcomes(finding, classifiedFixes, context)
  })
}

interface ClassifiedFix {
  readonly fix: Fix
  readonly outcome: Outcome
}

function applyOutcomes(
  finding: Finding,
  classifiedFixes: readonly ClassifiedFix[],
  { runningCluster, release }: RuleContext,
): Finding {
  // A harmful fix is removed only if the running values are known. Otherwise the harm is a guess, and the fix
  // needs confirmation.
  const areRunningValuesKnown = runningCluster !== null
  const remainingFixes = classifiedFixes.filter(
    ({ outcome }) => outcome !== 'harmful' || !areRunningValuesKnown,
  )
  const [first, ...others] = remainingFixes.map(({ fix, outcome }): Fix => {
    const isSafe = outcome === 'fine' || (outcome === 'unknown' && finding.severity === 'error')
    // Under another name, Helm installs a second release.
    const installsSecondRelease = fix.patch.release && (runningCluster || release.isUpgrade)
    return isSafe && !installsSecondRelease ? fix : { ...fix, kind: 'confirm' }
  })
  const { fix: _fix, alternatives: _alternatives, message, ...rest } = finding
  return {
    ...rest,
    message: appendCaution(message, remainingFixes[0]?.outcome),
    ...(first && { fix: first }),
    ...(others.length > 0 && { alternatives: others }),
  }
}

function appendCaution(message: string, outcome: Outcome | undefined): string {
  if (outcome === 'manual')
    return t`${message} On a running virtual cluster, fixing this needs manual steps: see the upgrade plan.`
  if (outcome === 'harmful')
    return t`${message} On a running virtual cluster, fixing this can cause damage: review the upgrade plan first.`
  return message
}

/**
 * Returns a function that classifies edits by what they would do in an upgrade; null for a new installation.
 */
function createEditClassifier(context: RuleContext): ((edits: readonly Edit[]) => Outcome) | null {
  const { changes, overrides } = context
  const render = changes?.render ?? context.renderRelease
  if (!render) return null
  const removeRejected = (values: JsonObject): JsonObject => removeSchemaViolations(context, values)
  const currentRelease = render(removeRejected(overrides))
  // Without the values of the running release, assume that it runs the current file.
  const runningRelease = changes?.runningRelease ?? currentRelease
  const risksBefore = findUpgradeRisks(runningRelease, currentRelease)
  return (edits) => {
    if (edits.length === 0) return 'fine'
    if (currentRelease.helmRejections.length > 0) return 'unknown'
    const risksAfter = findUpgradeRisks(
      runningRelease,
      render(removeRejected(edits.reduce(applyEditToValues, overrides))),
    )
    const newEffects = risksAfter.effects.filter(
      (effect) => !risksBefore.effects.some((other) => isSameEffect(effect, other)),
    )
    const rejectsNewField = risksAfter.rejectedFields.some(
      (field) => !risksBefore.rejectedFields.includes(field),
    )
    if (newEffects.length === 0 && !rejectsNewField) return 'fine'
    return newEffects.every(isManual) ? 'manual' : 'harmful'
  }
}

const isSameEffect = (first: ChangeEffect, second: ChangeEffect): boolean =>
  first.name === second.name &&
  first.affectedComponent === second.affectedComponent &&
  isSameJson(first.paths, second.paths)

/** Checks whether Kubernetes refuses the change as an update, although the new value itself is valid. */
const isManual = (effect: ChangeEffect): boolean =>
  getEffectGroup(effect.name) === 'refused' && !needsValueCorrection(effect)

interface UpgradeRisks {
  readonly effects: readonly ChangeEffect[]
  /** The immutable fields that change. */
  readonly rejectedFields: readonly string[]
}

/**
 * Effects that are only warnings for a change that the user makes, but that no fix may have without asking.
 */
const permanentEffects: ReadonlySet<EffectName> = new Set([
  'address-lost',
  'charts-uninstalled',
  'classes-deleted',
  'distro-converted',
  'distro-converted-late',
  'files-of-another-user',
  'manifests-deleted',
  'nodes-deleted',
  'services-deleted',
  'store-copied',
])

const findUpgradeRisks = (from: RenderedRelease, to: RenderedRelease): UpgradeRisks => ({
  effects: listChangeEffects(from, to).filter(
    ({ name, severity }) => severity === 'error' || permanentEffects.has(name),
  ),
  rejectedFields: compareManifests(from.manifests, to.manifests).changed.flatMap(
    ({ after, rejectedFields }) =>
      rejectedFields.map(({ path }) => [after.kind, after.name, ...path].join(' ')),
  ),
})
