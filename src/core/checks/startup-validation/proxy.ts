import { t } from '../../../i18n/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { parseCustomResourceGroup } from './grammars.ts'
import { readScalarAtDottedPath, type StartupRejection, type StartupInput } from './rejection.ts'
import { missingSettingMessage, notAllowedValueMessage, invalidFormatMessage } from './wording.ts'

// Checks `experimental.proxy.customResources`, which serves custom resources of other virtual clusters. Its
// keys look like `widgets.example.com/v1`, or `*.example.com/v1` for all resources of an API group.

const proxyPath = splitDottedPath('experimental.proxy.customResources')
const accessModes = ['owned', 'all']

/** The settings that must be equal for all resources of one API group and version. */
const targetSettings = ['targetVirtualCluster.name', 'targetVirtualCluster.project', 'accessResources']

// Minor versions of the chart are numbers: 31 for 0.31.
const firstMinorWithProxy = 31
const firstMinorCheckingApiGroups = 35

interface ProxiedResource {
  readonly key: string
  readonly settings: Json
}

/** Checks each resource by itself, even a disabled one. */
export function checkProxiedResources({ values, chartMinor }: StartupInput): readonly StartupRejection[] {
  if (chartMinor < firstMinorWithProxy) return []
  return listResourcesSortedByKey(values).flatMap(
    (resource) => checkSingleResource(resource, chartMinor) ?? [],
  )
}

/**
 * Checks the enabled resources against each other. The proxy is closed source, but its manual says that it
 * does so at startup. Source: loft-sh/vcluster-docs troubleshoot/synchronization/resource-proxy.mdx.
 */
export function* checkProxiedResourcesAgree({
  values,
  chartMinor,
}: StartupInput): Generator<StartupRejection> {
  if (chartMinor < firstMinorCheckingApiGroups) return
  const firstResourceByGroupVersion = new Map<string, ProxiedResource>()
  for (const resource of listResourcesSortedByKey(values)) {
    const isEnabled = read.isTrue(resource.settings, ['enabled'])
    if (!isEnabled || checkSingleResource(resource, chartMinor)) continue

    const groupVersion = parseGroupVersion(resource.key)
    const firstResource = firstResourceByGroupVersion.get(groupVersion)
    if (firstResource) yield* checkAgainstFirstOfGroup(resource, firstResource)
    else firstResourceByGroupVersion.set(groupVersion, resource)
  }
}

function listResourcesSortedByKey(values: Json): readonly ProxiedResource[] {
  return Object.entries(read.object(values, proxyPath))
    .map(([key, settings]) => ({ key, settings }))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
}

function checkSingleResource(
  { key, settings }: ProxiedResource,
  chartMinor: number,
): StartupRejection | null {
  const path = [...proxyPath, key]
  if (!isValidKey(key, chartMinor))
    return { path, message: invalidFormatMessage(key, 'RESOURCE.GROUP/VERSION') }
  if (readScalarAtDottedPath(settings, 'targetVirtualCluster.name') === '') {
    return {
      path: [...path, 'targetVirtualCluster'],
      message: missingSettingMessage('targetVirtualCluster.name'),
    }
  }
  const accessMode = readScalarAtDottedPath(settings, 'accessResources')
  if (accessMode !== '' && !accessModes.includes(accessMode)) {
    return { path: [...path, 'accessResources'], message: notAllowedValueMessage(accessMode, accessModes) }
  }
  return null
}

function isValidKey(key: string, chartMinor: number): boolean {
  const [resourceAndGroup = '', version, ...extraParts] = key.split('/')
  const hasOneSlash = version !== undefined && extraParts.length === 0
  const hasResourceName = resourceAndGroup !== '' && !resourceAndGroup.startsWith('.')
  const isGroupOptional = chartMinor < firstMinorCheckingApiGroups
  const isGroupValid = isGroupOptional || parseCustomResourceGroup(key) !== ''
  return hasOneSlash && hasResourceName && isGroupValid
}

/** Returns `example.com/v1` for the key `widgets.example.com/v1`. */
function parseGroupVersion(key: string): string {
  const [, version] = key.split('/')
  return `${parseCustomResourceGroup(key)}/${version}`
}

/** Checks that a resource agrees with the first enabled one of the same API group and version. */
function* checkAgainstFirstOfGroup(
  resource: ProxiedResource,
  firstResource: ProxiedResource,
): Generator<StartupRejection> {
  const path = [...proxyPath, resource.key]
  // A wildcard already covers every named resource of its group.
  const mixesWildcardAndName = isWildcard(firstResource) !== isWildcard(resource)
  if (mixesWildcardAndName) {
    yield { path, message: t`${firstResource.key} already includes the same resources: remove one of them.` }
  } else if (joinTargetSettings(firstResource) !== joinTargetSettings(resource)) {
    yield {
      path,
      relatedPaths: listPathsInBoth(resource, firstResource, targetSettings),
      message: t`Use the same target and accessResources as in ${firstResource.key}.`,
    }
  } else if (forwardsIdentity(firstResource) !== forwardsIdentity(resource)) {
    // At the setting itself, the error of a release that lacks it hides this one.
    const [forwarding, other] = forwardsIdentity(resource)
      ? [resource, firstResource]
      : [firstResource, resource]
    yield {
      path: [...proxyPath, forwarding.key, 'forwardCallerIdentity'],
      relatedPaths: listPathsInBoth(resource, firstResource, ['forwardCallerIdentity']),
      message: t`${other.key} has the same API group and version: enable forwardCallerIdentity for both or neither.`,
    }
  }
}

function listPathsInBoth(a: ProxiedResource, b: ProxiedResource, dottedPaths: readonly string[]): Path[] {
  return [a, b].flatMap(({ key }) =>
    dottedPaths.map((dottedPath) => [...proxyPath, key, ...splitDottedPath(dottedPath)]),
  )
}

function forwardsIdentity({ settings }: ProxiedResource): boolean {
  return read.isTrue(settings, ['forwardCallerIdentity', 'enabled'])
}

function isWildcard({ key }: ProxiedResource): boolean {
  return key.startsWith('*.')
}

function joinTargetSettings({ settings }: ProxiedResource): string {
  return targetSettings.map((dottedPath) => readScalarAtDottedPath(settings, dottedPath)).join('/')
}
