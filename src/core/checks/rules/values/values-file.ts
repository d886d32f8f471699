import { t } from '../../../../i18n/index.ts'
import {
  findChartSetting,
  isCertainTypo,
  listSchemaKeys,
  findSimilarName,
} from '../../../chart/catalog/fields.ts'
import { migrateValues } from '../../../chart/catalog/migrate.ts'
import { movedSettings } from '../../../chart/catalog/moved-settings.ts'
import { findSettingMove } from '../../../chart/catalog/moves.ts'
import type { OtherVersions } from '../../../chart/catalog/other-versions.ts'
import { removedInPatch } from '../../../chart/facts/patch-settings.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import { type Json, type Path, type JsonObject } from '../../../text/json.ts'
import {
  isSameJson,
  formatPath,
  getAtPath,
  splitDottedPath,
  setAtPath,
  unsetAtPath,
} from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule, RawFinding, RuleContext, SchemaRejection, Fix } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { findDisabledMoveTarget } from '../../engine/switched-parts.ts'
import { findVersionsWithSetting, reportSettingTooNew } from '../distro/later-settings.ts'
import { tryFitEditsToSchema } from '../../engine/schema-valid-edits.ts'

// These rules report values that the schema of the chart rejects: unknown keys, wrong types, and settings
// that an upgrade removes. Most of the code looks for the best fix, such as correcting a typo or moving a
// setting to its new path.

function isUnknownKey(context: RuleContext, path: Path | undefined): path is Path {
  return path !== undefined && path.length > 0 && findChartSetting(context.catalog, path) === null
}

/** Returns the path of a similar key that was probably meant, unless that key is already set. */
function suggestSimilarKey({ catalog, overrides }: RuleContext, path: Path): Path | null {
  const parentPath = path.slice(0, -1)
  const key = findSimilarName(path.at(-1) ?? '', listSchemaKeys(catalog, parentPath))
  if (key === null) return null
  const suggestedPath = [...parentPath, key]
  return getAtPath(overrides, suggestedPath) === undefined ? suggestedPath : null
}

/**
 * If the setting has moved or was dropped in this chart, returns a message and a fix that moves or removes
 * it. Otherwise it returns null.
 */
function explainMovedSetting(
  context: RuleContext,
  path: Path,
  knownOverrides: JsonObject,
  otherVersions: OtherVersions | null,
): Pick<RawFinding, 'message' | 'fix'> | null {
  const move = findSettingMove(context.overrides, path, context.catalog)
  if (!move) return null
  const name = formatPath(path)
  const newPaths = move.to.map(formatPath).join(', ')
  const appendLastVersion = (message: string): string =>
    otherVersions?.last ? `${message} ${t`The last chart with it is ${otherVersions.last}.`}` : message
  if (newPaths === '')
    return {
      message: appendLastVersion(
        t`${name} no longer exists, and has no effect because it is off or not needed.`,
      ),
      fix: fix.safe(t`Remove ${name}`, ...move.edits),
    }
  const disabledFeature = findDisabledMoveTarget(context, move.edits)
  if (disabledFeature)
    return {
      message: t`${name} does not exist. As ${newPaths}, it would have no effect, because ${disabledFeature.part} is off.`,
    }
  const edits = tryFitEditsToSchema(context, knownOverrides, move.edits)
  // A single edit only removes the old setting.
  const title = move.edits.length > 1 ? t`Move it to ${newPaths}` : t`Remove ${name}`
  return {
    message: appendLastVersion(t`${name} is now ${newPaths}.`),
    ...(edits && { fix: (move.isLossy ? fix.toConfirm : fix.safe)(title, ...edits) }),
  }
}

/** Explains a setting that a patch release removed, although earlier ones of its minor version have it. */
function explainPatchRemoval({ chartMinor }: RuleContext, name: string): Omit<RawFinding, 'paths'> | null {
  const release = removedInPatch.releases.find((version) => parseMinorNumber(version) === chartMinor)
  if (name !== removedInPatch.path || release === undefined) return null
  return { message: t`Chart ${release} and later reject ${name}, which earlier ones accept.` }
}

/**
 * Reports an unknown key with the most helpful fix. `knownOverrides` are the overrides without any unknown
 * keys.
 */
function reportUnknownKey(
  context: RuleContext,
  rejection: SchemaRejection,
  knownOverrides: JsonObject,
): RawFinding {
  const path = rejection.path ?? []
  const name = formatPath(path)
  const removeFix = fix.toConfirm(t`Remove ${name}`, editValue.unset(path))

  // The key may belong to another chart version: an earlier patch release, a later chart, or an older one.
  const patchProblem = explainPatchRemoval(context, name)
  if (patchProblem) return { paths: [path], fix: removeFix, ...patchProblem }
  const otherVersions = findVersionsWithSetting(context, path)
  if (otherVersions?.isTooNew) return reportSettingTooNew(context, otherVersions)
  const movedProblem = explainMovedSetting(context, path, knownOverrides, otherVersions)
  if (movedProblem)
    return {
      paths: [path],
      fix: removeFix,
      ...movedProblem,
      ...(movedProblem.fix && movedProblem.fix.title !== removeFix.title && { alternatives: [removeFix] }),
    }

  // Otherwise it may be a typo.
  const suggestedPath = otherVersions ? null : suggestSimilarKey(context, path)
  const value: Json | undefined = getAtPath(context.overrides, path)
  const plainProblem = { paths: [path], message: rejection.message, fix: removeFix }
  if (!suggestedPath || value === undefined) return plainProblem
  const edits = tryFitEditsToSchema(context, knownOverrides, [
    editValue.unset(path),
    editValue.set(suggestedPath, value),
  ])
  if (!edits) return plainProblem
  const title = t`Rename to ${suggestedPath.at(-1) ?? ''}`
  const createFix = isCertainTypo(path.at(-1) ?? '', suggestedPath.at(-1) ?? '') ? fix.safe : fix.toConfirm
  return {
    paths: [path],
    message: rejection.message,
    fix: createFix(title, ...edits),
    alternatives: [removeFix],
  }
}

/**
 * Suggests converting a value from an older chart's format, or quoting a number or boolean where the chart
 * takes a string. The quoted text comes from the file, since only that tells 1.0 from 1.
 */
function suggestFixesForValue(context: RuleContext, path: Path): Pick<RawFinding, 'fix' | 'alternatives'> {
  const removeFix = fix.toConfirm(t`Remove ${formatPath(path)}`, editValue.unset(path))
  const { moves } = migrateValues(context.overrides, context.catalog)
  const move = moves.find(({ from, to }) => isSameJson(from, path) && to.length > 0)
  if (move) return { fix: fix.toConfirm(t`Use the new format`, ...move.edits), alternatives: [removeFix] }
  const value = getAtPath(context.overrides, path)
  const isScalar = typeof value === 'number' || typeof value === 'boolean'
  if (!isScalar || findChartSetting(context.catalog, path)?.type !== 'string') return { fix: removeFix }
  // `written` returns the value as the file spells it.
  const text = context.findScalarSpelling?.(path, value) ?? null
  // `storageClass: false` does not mean a class of that name.
  const createFix = text !== null && typeof value === 'number' ? fix.safe : fix.toConfirm
  return {
    fix: createFix(t`Add quotes`, editValue.set(path, text ?? String(value))),
    alternatives: [removeFix],
  }
}

export const schemaRules: readonly Rule[] = [
  {
    id: 'value-key-unknown',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    title: 'Unknown setting',
    why: 'Helm rejects the whole file if it contains a key that the chart does not know.',
    docs: [
      'loft-sh/vcluster chart/values.schema.json@v0.36.1',
      'loft-sh/vcluster pkg/config/parse.go@v0.36.1',
    ],
    check(context) {
      const unknownKeys = context.schemaRejections.filter(({ path }) => isUnknownKey(context, path))
      const knownOverrides = unknownKeys.reduce(
        (overrides, { path = [] }) => unsetAtPath(overrides, path),
        context.overrides,
      )
      return unknownKeys.map((rejection) => reportUnknownKey(context, rejection, knownOverrides))
    },
    examples: {
      bad: [
        ruleExample.statefulSet({ highAvailability: { leaseDuratoin: 60 } }),
        { overrides: { controlPlain: {} } },
        { overrides: { sync: { ingresses: { enabled: true } } } },
        { chart: '0.24', overrides: { controlPlane: { distro: { k8s: { image: { tag: 'v1.32.1' } } } } } },
        { chart: '0.21', overrides: setAtPath({}, splitDottedPath(removedInPatch.path), true) },
        { chart: '0.36', overrides: { experimental: { reuseNamespace: true } } },
        { chart: '0.36', overrides: { experimental: { multiNamespaceMode: { enabled: true } } } },
        { chart: '0.36', overrides: { external: { platform: { project: 'team', own: true } } } },
        {
          chart: '0.36',
          ...ruleExample.policies({ networkPolicy: { outgoingConnections: { platform: true } } }),
        },
      ],
      good: [ruleExample.statefulSet({ labels: { team: 'a' } })],
    },
  },
  {
    id: 'value-refused',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    title: 'Helm rejects this value',
    why: 'The schema of the chart defines the type of each setting.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.36.1'],
    check: (context) =>
      context.schemaRejections
        .filter(({ path }) => !isUnknownKey(context, path))
        .map(({ message, path }) => ({
          paths: path === undefined || path.length === 0 ? [] : [path],
          message,
          ...(path !== undefined && path.length > 0 && suggestFixesForValue(context, path)),
        })),
    examples: {
      bad: [
        ruleExample.statefulSet({ env: 'GOGC=200' }),
        {
          overrides: {
            experimental: { deploy: { vcluster: { helm: [{ chart: { name: 'a', version: 1 } }] } } },
          },
        },
        {
          chart: '0.27',
          ...ruleExample.syncToHost({
            pods: { rewriteHosts: { initContainer: { image: 'library/alpine:3.20' } } },
          }),
        },
      ],
      good: [ruleExample.statefulSet({ env: [{ name: 'GOGC', value: '200' }] })],
    },
  },
]

/** Lists each removed setting once. `since` is the first minor version without it. */
const removedSettings = [
  ...new Map(movedSettings.map(({ from, removedInMinor }) => [from.join('.'), removedInMinor])),
].map(([path, since]) => ({ path, since }))

const isSet = (values: Json, path: string): boolean => getAtPath(values, splitDottedPath(path)) !== undefined

/** Moves the value to the setting that replaces it, or removes it if there is none. */
function buildMoveOrRemoveFix({ overrides, catalog }: RuleContext, path: string): Fix {
  const move = findSettingMove(overrides, splitDottedPath(path), catalog)
  return move && move.edits.length > 1
    ? fix.toConfirm(t`Move it to ${move.to.map(formatPath).join(', ')}`, ...move.edits)
    : fix.toConfirm(t`Remove ${path}`, editValue.unset(splitDottedPath(path)))
}

const egressRules = [{ ports: [{ port: 5432, protocol: 'TCP' }] }]
const oldPolicies = { policies: { networkPolicy: { extraControlPlaneRules: egressRules } } }
const clusterStoreOverrides = {
  integrations: {
    externalSecrets: { sync: { clusterStores: { enabled: true, selector: { labels: { team: 'a' } } } } },
  },
}

export const valueKeyRemovedRule: Rule = {
  id: 'value-key-removed-on-upgrade',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  hidesSameSettingFindingsOf: ['value-key-unknown'],
  title: 'Setting was removed in the new version',
  why: 'An upgrade with the old values fails before anything is changed.',
  docs: ['loft-sh/vcluster config/warnings.go@v0.36.1', 'loft-sh/vcluster chart/values.schema.json@v0.36.1'],
  check(context) {
    const { runningCluster, chartMinor, overrides, cluster, catalog } = context
    if (!runningCluster || !cluster.previous || runningCluster.chartMinor >= chartMinor) return []
    const { values: deployedValues } = cluster.previous
    // Other rules report the settings that the schema still has.
    const removedInUse = removedSettings
      .filter(
        ({ path, since }) =>
          since > runningCluster.chartMinor && since <= chartMinor && isSet(deployedValues, path),
      )
      .filter(
        ({ path }) => isSet(overrides, path) && findChartSetting(catalog, splitDottedPath(path)) === null,
      )
    // If both a section and a setting in it were removed, only the setting is reported.
    return removedInUse
      .filter(({ path }) => !removedInUse.some((inner) => inner.path.startsWith(`${path}.`)))
      .map(({ path, since }) => ({
        paths: [splitDottedPath(path)],
        message: t`${path} was removed in 0.${since}, so chart ${catalog.minor} rejects it.`,
        fix: buildMoveOrRemoveFix(context, path),
      }))
  },
  examples: {
    bad: [
      {
        chart: '0.36',
        overrides: oldPolicies,
        cluster: { previous: { chart: '0.30', values: oldPolicies } },
      },
      {
        chart: '0.29',
        overrides: clusterStoreOverrides,
        cluster: { previous: { chart: '0.28', values: clusterStoreOverrides } },
      },
      {
        chart: '0.25',
        overrides: { experimental: { reuseNamespace: true } },
        cluster: { previous: { chart: '0.24', values: { experimental: { reuseNamespace: true } } } },
      },
    ],
    good: [
      {
        chart: '0.30',
        overrides: oldPolicies,
        cluster: { previous: { chart: '0.28', values: oldPolicies } },
      },
      { chart: '0.36', cluster: { previous: { chart: '0.30', values: oldPolicies } } },
      {
        chart: '0.32',
        overrides: oldPolicies,
        cluster: { previous: { chart: '0.31', values: oldPolicies } },
      },
    ],
  },
}
