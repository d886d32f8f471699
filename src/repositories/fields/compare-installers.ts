import { t } from '../../i18n/index.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { compareOwners } from './compare-owners.ts'
import { evaluateFlux, isChartRenamed } from './evaluate-flux.ts'
import type { InstallerComparison, ReleaseVersion } from './installer-comparison.ts'
import {
  type InstallerDefinition,
  type InstallerField,
  listInstallerFields,
  serialiseValue,
} from './installer-object.ts'
import {
  createEffectVerdict,
  emptyInstallerReport,
  type InstallerChange,
  type InstallerReport,
  isHarmful,
  createUnknownVerdict,
  locateField,
  createHarmlessVerdict,
  formatInstallerObjectName,
  formatValueUnlessSecret,
  type UncheckedField,
  type Verdict,
} from './installer-report.ts'

// Compares the "installer" of a release before and after a change: the Flux, Argo CD, Terraform or Helmfile
// objects that install it. Each of their fields has a role, which decides what a change of it means: `host`
// selects the host cluster, `origin` leads to the files and the chart, `version` is the chart version, and
// `unchecked` is a field that we do not understand.

/**
 * Compares everything about a release apart from its identity, version and values. If only one side has an
 * installer, it is assumed for both.
 */
export function compareInstallers(
  before: ReleaseVersion,
  after: ReleaseVersion,
  findRemoval?: InstallerComparison['findRemoval'],
): InstallerReport {
  const oldDefinition = before.definition ?? after.definition
  const newDefinition = after.definition ?? before.definition
  if (!oldDefinition || !newDefinition) return emptyInstallerReport
  const comparison = {
    before: { ...before, definition: oldDefinition },
    after: { ...after, definition: newDefinition },
    findRemoval,
  }
  const pairs = pairFields(oldDefinition, newDefinition)
  const notChecked = pairs.flatMap((pair) => listUnchecked(pair, newDefinition))
  if (oldDefinition.tool !== newDefinition.tool)
    return { changes: [describeOtherTool(oldDefinition, newDefinition)], uncheckedFields: notChecked }
  const specificChanges = [
    ...compareOwners(comparison),
    ...(newDefinition.tool === 'Flux' ? evaluateFlux(comparison) : []),
  ]
  const isAlreadyReported = ({ field, object }: InstallerChange): boolean =>
    specificChanges.some((change) => change.field === field && change.object === object)
  const otherChanges = pairs
    .flatMap((pair) => compareField(pair, comparison))
    .filter((change) => !isAlreadyReported(change))
  return {
    changes: [...specificChanges, ...otherChanges].toSorted((a, b) => rankChange(a) - rankChange(b)),
    uncheckedFields: notChecked,
  }
}

/**
 * Like `compareInstallers`, but for two versions of a repository. There, a missing installer means that it
 * was removed.
 */
export function compareInstallersInRepository(
  before: ReleaseVersion,
  after: ReleaseVersion,
  findRemoval: InstallerComparison['findRemoval'],
): InstallerReport {
  if (!before.definition || after.definition) return compareInstallers(before, after, findRemoval)
  return { changes: [describeOtherTool(before.definition, null)], uncheckedFields: [] }
}

/** Gives the sort order, worst first. */
function rankChange(change: InstallerChange): number {
  if (isHarmful(change)) return 0
  if (change.isUnknown) return 1
  return change.effect ? 2 : 3
}

/** A field in both versions. A side has several occurrences if the field is in several items of a list. */
interface FieldPair {
  /** The first occurrence in the new version, or else in the old one. */
  readonly field: InstallerField
  readonly before: readonly InstallerField[]
  readonly after: readonly InstallerField[]
  readonly isChanged: boolean
}

const groupFields = (definition: InstallerDefinition) =>
  groupItems(
    listInstallerFields(definition),
    ({ object, dottedPath }) => `${object.pairingKey}\n${dottedPath}`,
  )

function pairFields(
  oldDefinition: InstallerDefinition,
  newDefinition: InstallerDefinition,
): readonly FieldPair[] {
  const [oldFields, newFields] = [groupFields(oldDefinition), groupFields(newDefinition)]
  return [...new Set([...newFields.keys(), ...oldFields.keys()])].flatMap((key) => {
    const [before = [], after = []] = [oldFields.get(key), newFields.get(key)]
    const field = after[0] ?? before[0]
    return field
      ? [{ field, before, after, isChanged: serialiseFields(before) !== serialiseFields(after) }]
      : []
  })
}

/** The name of a chart's archive contains its version, which is compared elsewhere. */
const archiveVersionPattern = /-v?\d[\w.+-]*\.tgz"$/

const serialiseFields = (fields: readonly InstallerField[]): string =>
  [...new Set(fields.map(({ value }) => serialiseValue(value).replace(archiveVersionPattern, '"')))]
    .toSorted()
    .join()

function listUnchecked(
  { field, isChanged }: FieldPair,
  definition: InstallerDefinition,
): readonly UncheckedField[] {
  if (isChanged || field.role !== 'unchecked') return []
  const explanation = t`It can change how ${definition.tool} applies this.`
  return [{ ...locateField(field, definition), value: formatValueUnlessSecret(field), explanation }]
}

function compareField(pair: FieldPair, comparison: InstallerComparison): readonly InstallerChange[] {
  const verdict = pair.isChanged ? judgeField(pair, comparison) : null
  if (!verdict) return []
  const [[oldField], [newField]] = [pair.before, pair.after]
  const { definition } = newField ? comparison.after : comparison.before
  // `formatValueUnlessSecret` gives null for a value that might be secret.
  const before = oldField ? (formatValueUnlessSecret(oldField) ?? t`set`) : t`not set`
  const after = newField ? (formatValueUnlessSecret(newField) ?? t`set`) : t`not set`
  return [
    {
      ...locateField(pair.field, definition),
      ...verdict,
      before,
      after: after === before ? t`changed` : after,
    },
  ]
}

/** Decides what the change of a field means. Returns null if it needs no mention. */
function judgeField(pair: FieldPair, { before, after }: InstallerComparison): Verdict | null {
  const { object, dottedPath } = pair.field
  const { tool } = after.definition
  const roles = new Set([...pair.before, ...pair.after].map(({ role }) => role))
  if (roles.has('unchecked'))
    return createUnknownVerdict(t`This field is not checked, so the effect is unknown.`)
  const definitions = [before.definition, after.definition]
  // If both versions have the object that this field refers to, that object is compared instead.
  const isFollowed = ({ objects }: InstallerDefinition): boolean =>
    objects.some(
      ({ referringField }) =>
        referringField?.key === object.pairingKey && referringField.field === dottedPath,
    )
  if (definitions.every(isFollowed)) return null
  // An object that only one version has cannot be compared. `compareOwners` reports those that matter.
  const isInBoth = definitions.every(({ objects }) =>
    objects.some(({ pairingKey }) => pairingKey === object.pairingKey),
  )
  if (roles.has('host'))
    return isInBoth
      ? createEffectVerdict('host-changed')
      : createUnknownVerdict(t`This may select another host cluster.`)
  if (!isInBoth) return null
  if (roles.has('origin')) return judgeOrigin(pair, tool)
  if (roles.has('version')) {
    const hasVersion =
      (after.version ?? '*') !== '*' ||
      listInstallerFields(after.definition).some(({ role }) => role === 'version')
    return hasVersion ? null : createUnknownVerdict(t`Without a version, ${tool} may install any later one.`)
  }
  // `installed: true` is harmless and not listed, so the field only appears when it is false.
  if (tool === 'Helmfile' && dottedPath === 'installed')
    return pair.after.length > 0
      ? createEffectVerdict('release-uninstalled')
      : createHarmlessVerdict(t`Helmfile installs the release.`)
  return createHarmlessVerdict(t`This decides how ${tool} handles later upgrades or a removal.`)
}

function judgeOrigin({ before, after }: FieldPair, tool: InstallerDefinition['tool']): Verdict | null {
  const [oldName, newName] = [before, after].map(([first]) =>
    first?.value.kind === 'scalar' ? String(first.value.value) : '',
  )
  // This is part of the upgrade to 0.20. Only Flux treats it differently, which `evaluateFlux` reports.
  if (isChartRenamed(oldName ?? '', newName ?? '')) return null
  return createUnknownVerdict(
    t`This can change what ${tool} installs, or where. That is not checked, so the effect is unknown.`,
  )
}

function describeOtherTool(
  oldDefinition: InstallerDefinition,
  newDefinition: InstallerDefinition | null,
): InstallerChange {
  const [object] = (newDefinition ?? oldDefinition).objects
  return {
    ...locateField(
      { object, path: ['kind'], isOptionOrFinalizer: false, location: object.content.location },
      newDefinition ?? oldDefinition,
    ),
    ...createUnknownVerdict(t`${oldDefinition.tool} no longer installs the release, and may uninstall it.`),
    before: formatInstallerObjectName(oldDefinition.objects[0]),
    after: newDefinition ? formatInstallerObjectName(object) : t`not set`,
  }
}
