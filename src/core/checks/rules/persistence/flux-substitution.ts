import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { defaultInstallerId, installerTraitsById } from '../../../tool-names.ts'
import type { RuleContext } from '../../engine/rule.ts'

// Finds out whether Flux's postBuild can reach the backup job in the values of a release.

const optOutKey = 'kustomize.toolkit.fluxcd.io/substitute'

/** An opt-out protects only the object that has it, so it counts only on the objects that hold the job. */
export function mayFluxSubstituteJob(context: RuleContext): boolean {
  const { cluster, findObjectsInFolder } = context
  const installerId = cluster.previous?.installer?.tool ?? cluster.tool ?? defaultInstallerId
  if (!installerTraitsById[installerId].substitutesVariables) return false
  const holders = (findObjectsInFolder?.('HelmRelease') ?? [])
    .filter((helmRelease) => installsRelease(helmRelease, context))
    .flatMap((helmRelease) => listJobHolders(helmRelease, context))
  return holders.length === 0 || !holders.every(isOptedOut)
}

/**
 * Checks whether a Flux Kustomization takes variables from an optional ConfigMap or Secret.
 *
 * When we read a folder, we imitate the substitution of Flux, and so we normally see the damage. But we skip
 * an optional ConfigMap or Secret that the folder lacks. The real cluster may well have that object, so the
 * damage is then likely although we do not see it.
 */
export function hasOptionalFluxVariables({ findObjectsInFolder }: RuleContext): boolean {
  return (findObjectsInFolder?.('Kustomization') ?? [])
    .flatMap((kustomization) => read.objectList(kustomization, ['spec', 'postBuild', 'substituteFrom']))
    .some((source) => read.isTrue(source, ['optional']))
}

function installsRelease(helmRelease: JsonObject, { release }: RuleContext): boolean {
  const targetNamespace = read.string(helmRelease, ['spec', 'targetNamespace'])
  const defaultName = [targetNamespace, readName(helmRelease)].filter(Boolean).join('-')
  const name = read.string(helmRelease, ['spec', 'releaseName']) || defaultName
  // Kustomize may add a missing namespace.
  const namespace = targetNamespace || read.string(helmRelease, ['metadata', 'namespace'])
  return name === release.name && (namespace === '' || namespace === release.namespace)
}

/** Inline values win over `valuesFrom`. */
function listJobHolders(
  helmRelease: JsonObject,
  { findObjectsInFolder }: RuleContext,
): readonly JsonObject[] {
  if (read.string(helmRelease, ['spec', 'values', ...valuePaths.hostManifestsTemplate])) return [helmRelease]
  const sources = read.objectList(helmRelease, ['spec', 'valuesFrom'])
  const sourceNames = new Set(sources.map((source) => read.string(source, ['name'])))
  return ['ConfigMap', 'Secret']
    .flatMap((kind) => findObjectsInFolder?.(kind) ?? [])
    .filter((object) => sourceNames.has(readName(object)) && JSON.stringify(object).includes('CronJob'))
}

const readName = (object: JsonObject): string => read.string(object, ['metadata', 'name'])

const isOptedOut = (object: JsonObject): boolean =>
  ['labels', 'annotations'].some(
    (field) => read.string(object, ['metadata', field, optOutKey]) === 'disabled',
  )
