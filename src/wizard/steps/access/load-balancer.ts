import {
  applyEdit,
  type CloudBalancer,
  cloudBalancers,
  type Edit,
  isObject,
  type JsonObject,
  type Platform,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { valueAt, withValue } from '../../form/conditions.ts'
import type { QuestionEntry } from '../../form/step.ts'

export type Scheme = 'public' | 'internal'

const dotted = 'controlPlane.service.annotations'

/** The ranges of RFC 1918, which keep a load balancer private where no annotation is known. */
export const privateSourceRanges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']

export const serviceAnnotations = dotted.split('.')

const cloudOf = (platform: Platform | null): CloudBalancer | undefined =>
  cloudBalancers.find((one) => one.platform === platform)

/** The annotations that make a load balancer internal; undefined outside the clouds. */
export const internalAnnotations = (platform: Platform | null): CloudBalancer['internal'] | undefined =>
  cloudOf(platform)?.internal

/** The annotations of a cloud that are set, and whether each asks for an internal load balancer. */
function annotationsOf({ internal, older }: CloudBalancer, values: JsonObject) {
  const all = valueAt(values, dotted)
  return Object.entries({ ...internal, ...older }).flatMap(([key, wanted]) => {
    const value = isObject(all) ? all[key] : undefined
    if (value === undefined || typeof value === 'object') return []
    // Older AWS documentation uses `0.0.0.0/0` instead of "true".
    return [{ key, isInternal: [wanted.toLowerCase(), '0.0.0.0/0'].includes(String(value).toLowerCase()) }]
  })
}

/** Whether we know the annotations that make a load balancer public or internal on this platform. */
export const hasSchemes = (platform: Platform | null): boolean => cloudOf(platform) !== undefined

/** The scheme that the platform's annotations in `values` request; null if none is set. */
function statedScheme(values: JsonObject, platform: Platform | null): Scheme | null {
  const cloud = cloudOf(platform)
  const [first] = cloud ? annotationsOf(cloud, values) : []
  return first ? (first.isInternal ? 'internal' : 'public') : null
}

/** The effective scheme, from the annotations or the platform's default; null if it depends on the load balancer controller. */
export function schemeIn(values: JsonObject, platform: Platform | null): Scheme | null {
  const cloud = cloudOf(platform)
  return statedScheme(values, platform) ?? (cloud && !cloud.public ? 'public' : null)
}

/** Finds another cloud whose annotations in `values` request an internal load balancer; null if it is internal on `platform` too. */
export const internalElsewhere = (values: JsonObject, platform: Platform | null): Platform | null =>
  schemeIn(values, platform) === 'internal'
    ? null
    : (cloudBalancers.find((cloud) => schemeIn(values, cloud.platform) === 'internal')?.platform ?? null)

/** Removes the annotations of all clouds that make a load balancer public or internal. */
export const clearScheme = (values: JsonObject): readonly Edit[] =>
  cloudBalancers
    .flatMap((cloud) => annotationsOf(cloud, values))
    .map(({ key }) => ({ op: 'unset', path: [...serviceAnnotations, key] }))

/** Edits for a public or internal load balancer. Other annotations stay. */
const changeScheme = (values: JsonObject, platform: Platform | null, scheme: Scheme): readonly Edit[] => [
  ...clearScheme(values),
  ...Object.entries(cloudOf(platform)?.[scheme] ?? {}).map(([key, value]): Edit => ({
    op: 'set',
    path: [...serviceAnnotations, key],
    value,
  })),
]

/** Asks whether the load balancer is public or internal. */
export const schemeChoice: QuestionEntry = {
  choice: 'scheme',
  paths: [dotted],
  title: '',
  help: '',
  answers: () => [
    { value: 'public', title: t`Public` },
    { value: 'internal', title: t`Internal` },
  ],
  read: ({ config, view }) => schemeIn(view.effective, config.cluster.platform),
  write: ({ config, view }, scheme) =>
    changeScheme(view.effective, config.cluster.platform, scheme === 'internal' ? scheme : 'public'),
}

const sourceRanges = 'controlPlane.service.spec.loadBalancerSourceRanges'

/**
 * Rewrites the load balancer annotations for the platform `to`. If it has no known annotation, source ranges keep an internal one private.
 */
export function movedToPlatform(values: JsonObject, from: Platform | null, to: Platform | null): JsonObject {
  const scheme = internalElsewhere(values, to) ? 'internal' : statedScheme(values, from)
  if (scheme === null || to === null) return values
  const moved = changeScheme(values, to, scheme).reduce(applyEdit, values)
  const isOpen = scheme === 'internal' && !hasSchemes(to) && valueAt(values, sourceRanges) === undefined
  return isOpen ? withValue(moved, sourceRanges, privateSourceRanges) : moved
}
