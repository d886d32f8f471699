import {
  applyEditToValues,
  type CloudBalancer,
  cloudBalancers,
  isObject,
  type JsonObject,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { QuestionEntry } from '../../form/step.ts'
import type { Edit } from '../../../core/config.ts'
import type { Platform } from '../../../core/chart/facts/platform.ts'

// Makes the load balancer in front of the API public or internal, which is called its scheme. Each cloud has
// its own Service annotations for that.
//
// A `CloudBalancer` has the annotations of one cloud: those for an `internal` load balancer, `older` ones
// with the same effect, and `public` ones if that is not the cloud's default.

export type Scheme = 'public' | 'internal'

const annotationsPath = 'controlPlane.service.annotations'

/** The ranges of RFC 1918, which keep a load balancer private where no annotation is known. */
export const privateSourceRanges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']

export const serviceAnnotationsPath = annotationsPath.split('.')

const findCloud = (platform: Platform | null): CloudBalancer | undefined =>
  cloudBalancers.find((cloud) => cloud.platform === platform)

/**
 * Returns the annotations that make a load balancer internal, or undefined if the platform is not a known
 * cloud.
 */
export const getInternalAnnotations = (platform: Platform | null): CloudBalancer['internal'] | undefined =>
  findCloud(platform)?.internal

/**
 * Lists those of a cloud's scheme annotations that are set, and whether each asks for an internal load
 * balancer.
 */
function listSchemeAnnotations({ internal, older }: CloudBalancer, values: JsonObject) {
  const annotations = getDottedValue(values, annotationsPath)
  return Object.entries({ ...internal, ...older }).flatMap(([key, internalValue]) => {
    const value = isObject(annotations) ? annotations[key] : undefined
    if (value === undefined || typeof value === 'object') return []
    // Older AWS documentation uses `0.0.0.0/0` instead of "true".
    return [
      { key, isInternal: [internalValue.toLowerCase(), '0.0.0.0/0'].includes(String(value).toLowerCase()) },
    ]
  })
}

/** Checks whether we know the annotations that make a load balancer public or internal on this platform. */
export const hasSchemeAnnotations = (platform: Platform | null): boolean => findCloud(platform) !== undefined

/** Returns the scheme that the platform's annotations in `values` request, or null if none is set. */
function readAnnotatedScheme(values: JsonObject, platform: Platform | null): Scheme | null {
  const cloud = findCloud(platform)
  const [annotation] = cloud ? listSchemeAnnotations(cloud, values) : []
  if (!annotation) return null
  return annotation.isInternal ? 'internal' : 'public'
}

/**
 * Returns the scheme from the annotations or the platform's default, or null if it depends on the load
 * balancer controller.
 */
export function readEffectiveScheme(values: JsonObject, platform: Platform | null): Scheme | null {
  const cloud = findCloud(platform)
  return readAnnotatedScheme(values, platform) ?? (cloud && !cloud.public ? 'public' : null)
}

/**
 * Finds another cloud whose annotations in `values` request an internal load balancer. Returns null if it is
 * internal on `platform` too.
 */
export const findOtherInternalPlatform = (values: JsonObject, platform: Platform | null): Platform | null =>
  readEffectiveScheme(values, platform) === 'internal'
    ? null
    : (cloudBalancers.find((cloud) => readEffectiveScheme(values, cloud.platform) === 'internal')?.platform ??
      null)

/** Returns the edits that remove the scheme annotations of all clouds. */
export const buildClearSchemeEdits = (values: JsonObject): readonly Edit[] =>
  cloudBalancers
    .flatMap((cloud) => listSchemeAnnotations(cloud, values))
    .map(({ key }) => ({ op: 'unset', path: [...serviceAnnotationsPath, key] }))

/** Returns the edits that make the load balancer public or internal. Other annotations stay. */
const buildSchemeEdits = (values: JsonObject, platform: Platform | null, scheme: Scheme): readonly Edit[] => [
  ...buildClearSchemeEdits(values),
  ...Object.entries(findCloud(platform)?.[scheme] ?? {}).map(([key, value]): Edit => ({
    op: 'set',
    path: [...serviceAnnotationsPath, key],
    value,
  })),
]

/** Asks whether the load balancer is public or internal. */
export const schemeQuestionEntry: QuestionEntry = {
  questionId: 'scheme',
  paths: [annotationsPath],
  title: '',
  help: '',
  answers: () => [
    { value: 'public', title: t`Public` },
    { value: 'internal', title: t`Internal` },
  ],
  read: ({ config, view }) => readEffectiveScheme(view.effective, config.cluster.platform),
  applyAnswer: ({ config, view }, scheme) =>
    buildSchemeEdits(view.effective, config.cluster.platform, scheme === 'internal' ? scheme : 'public'),
}

const sourceRangesPath = 'controlPlane.service.spec.loadBalancerSourceRanges'

/**
 * Rewrites the load balancer annotations for the platform `to`. If it has no known annotation, source ranges
 * keep an internal one private.
 */
export function moveLoadBalancerToPlatform(
  values: JsonObject,
  from: Platform | null,
  to: Platform | null,
): JsonObject {
  const scheme = findOtherInternalPlatform(values, to) ? 'internal' : readAnnotatedScheme(values, from)
  if (scheme === null || to === null) return values
  const movedValues = buildSchemeEdits(values, to, scheme).reduce(applyEditToValues, values)
  const wouldBecomePublic =
    scheme === 'internal' &&
    !hasSchemeAnnotations(to) &&
    getDottedValue(values, sourceRangesPath) === undefined
  return wouldBecomePublic ? withDottedValue(movedValues, sourceRangesPath, privateSourceRanges) : movedValues
}
