import { t } from '../../i18n/index.ts'
import { setArgumentNames } from '../../import/terraform/terraform-set.ts'
import { getStringOrEmpty, walkTracedLeaves } from '../trace/traced.ts'
import {
  describePreservedSettings,
  readHelmReleaseField,
  reportFluxField,
  triggersHelmUpgrade,
} from './flux-fields.ts'
import type { InstallerComparison } from './installer-comparison.ts'
import { type InstallerWithObjects, serialiseValue } from './installer-object.ts'
import {
  createEffectVerdict,
  createHarmlessVerdict,
  createUnknownVerdict,
  type InstallerChange,
  type Verdict,
} from './installer-report.ts'

// Reports the updates of a `helm_release` after which the release has other values than its files.
// Sources: hashicorp/terraform-provider-helm 3.1, `Update` in helm/resource_helm_release.go; helm/helm 3,
// `reuseValues` in pkg/action/upgrade.go.

type Side = InstallerComparison['after']

export function reportDangerousTerraformFields(comparison: InstallerComparison): readonly InstallerChange[] {
  return [
    ...reportArgument(comparison, 'set_wo_revision', judgeWriteOnlyValues(comparison)),
    ...reportArgument(comparison, 'reset_values', judgeOldValues(comparison)),
  ]
}

function reportArgument(
  { before, after }: InstallerComparison,
  name: string,
  verdict: Verdict | null,
): readonly InstallerChange[] {
  if (!verdict) return []
  const formatArgument = ({ definition }: Side): string => {
    const text = readHelmReleaseField(definition, [name])
    // An expression comes with the variables that it uses, which may be secret.
    return /^(?:true|false|\d*)$/.test(text) ? text || t`not set` : t`set`
  }
  const installer = after.definition
  const field = { object: installer.objects[0], path: [name] }
  return [
    reportFluxField({
      field,
      installer,
      oldText: formatArgument(before),
      newText: formatArgument(after),
      verdict,
    }),
  ]
}

/** Like the provider, this reads a missing revision as 0. */
const readRevision = ({ definition }: Side) => Number(readHelmReleaseField(definition, ['set_wo_revision']))

function judgeWriteOnlyValues(comparison: InstallerComparison): Verdict | null {
  const { before, after } = comparison
  if (listArgumentTexts(after.definition, 'set_wo').length === 0 || !updatesRelease(comparison)) return null
  const increase = readRevision(after) - readRevision(before)
  if (increase > 0) return createHarmlessVerdict(t`Terraform sends the current values of set_wo.`)
  const isCertain = !Number.isNaN(increase) && !mayBeTrue(after.definition, 'reuse_values')
  return isCertain
    ? createEffectVerdict('write-only-dropped')
    : createUnknownVerdict(t`Terraform sends the values of set_wo only if set_wo_revision is raised.`)
}

/** Terraform does not pass these to the provider. */
const metaArguments = new Set(['count', 'depends_on', 'for_each', 'lifecycle', 'provider', 'providers'])

function serialiseArguments({ definition }: Side): string {
  const { content } = definition.objects[0]
  const entries = new Map([...content.entries].filter(([name]) => !metaArguments.has(name)))
  return serialiseValue({ ...content, entries })
}

/** The provider runs a Helm upgrade for any changed argument, even for `timeout`. */
function updatesRelease(comparison: InstallerComparison): boolean {
  const { before, after } = comparison
  return triggersHelmUpgrade(comparison) || serialiseArguments(before) !== serialiseArguments(after)
}

const readReset = ({ definition }: Side) => readHelmReleaseField(definition, ['reset_values']) || 'false'

function judgeOldValues(comparison: InstallerComparison): Verdict | null {
  const { before, after } = comparison
  const preservedSettings = doesTerraformKeepValues(after) ? describePreservedSettings(comparison) : null
  if (preservedSettings) return createEffectVerdict('values-not-reset', preservedSettings)

  if (readReset(before) === readReset(after) || !reusesValuesUnlessReset(before)) return null
  return createUnknownVerdict(
    t`This decides whether settings that are only in the running release stay in effect, so the effect is unknown.`,
  )
}

/** Checks whether an update to this side keeps the values that the release had before. */
export function doesTerraformKeepValues(side: Side): boolean {
  const { tool, objects } = side.definition
  // A module from outside the repository may add values of its own.
  if (tool !== 'Terraform' || objects[0].kind === 'module') return false
  return readHelmReleaseField(side.definition, ['reset_values']) !== 'true' && reusesValuesUnlessReset(side)
}

/** Helm also reuses the old values if an upgrade has none at all. */
function reusesValuesUnlessReset({ definition, values }: Side): boolean {
  if (mayBeTrue(definition, 'reuse_values')) return true
  return Object.keys(values).length === 0 && !mayHaveUnreadValues(definition)
}

function mayHaveUnreadValues(definition: InstallerWithObjects): boolean {
  const isReadFile = (text: string) => definition.isWholeFolderEvaluated && text.startsWith('${file("')
  return ['values', ...setArgumentNames]
    .flatMap((name) => listArgumentTexts(definition, name))
    .some((text) => text.startsWith('${') && !isReadFile(text))
}

function mayBeTrue(definition: InstallerWithObjects, name: string): boolean {
  return !['', 'false'].includes(readHelmReleaseField(definition, [name]))
}

/** Lists the texts in an argument or nested block, at any depth. */
function listArgumentTexts({ objects }: InstallerWithObjects, name: string): readonly string[] {
  const argument = objects[0].content.entries.get(name)
  if (!argument) return []
  return Array.from(walkTracedLeaves(argument), ([, leaf]) => getStringOrEmpty(leaf, [])).filter(Boolean)
}
