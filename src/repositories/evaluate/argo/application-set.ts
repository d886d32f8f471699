import { t } from '../../../i18n/index.ts'
import { mergePatch } from '../merge-patch.ts'
import { namePath, type Repository } from '../read-folder.ts'
import { readTracedValues } from '../read-traced.ts'
import {
  getTraced,
  leavesOf,
  mapIn,
  mapsIn,
  mergeTraced,
  stringIn,
  textIn,
  type Traced,
  tracedMap,
  type TracedMap,
  traceJson,
} from '../traced.ts'
import { sourcesOf } from './application.ts'
import { generateParameters } from './generators.ts'
import { ExternalGenerator, NotEvaluated, OutOfReach, tryEvaluating } from './not-evaluated.ts'
import { openTemplates } from './parameter-templates.ts'

/** More Applications of one ApplicationSet are not evaluated. */
const maxApplications = 10_000

/**
 * The Applications that an ApplicationSet creates, and what prevents some of them. Source: argoproj/argo-cd,
 * applicationset/controllers/template.
 */
export function generateApplications(
  applicationSet: TracedMap,
  repository: Repository,
): { readonly applications: readonly TracedMap[]; readonly problems: readonly NotEvaluated[] } {
  const templates = openTemplates(applicationSet)
  const base = mapIn(applicationSet, ['spec', 'template']) ?? tracedMap(applicationSet.at)
  const patch = getTraced(applicationSet, ['spec', 'templatePatch'])
  const applications = new Map<string, TracedMap>()
  const problems: NotEvaluated[] = []
  const report = (problem: NotEvaluated): void => void problems.push(problem)
  for (const generator of mapsIn(applicationSet, ['spec', 'generators']))
    tryEvaluating(report, () => {
      const template = mergeTraced(base, ownTemplate(generator))
      const found = generateParameters(generator, { repository, templates })
      if (found.length === 0 && !generator.entries.has('list'))
        throw new OutOfReach(
          t`A generator finds nothing in this folder. It may read another one.`,
          generator.at,
        )
      if (found.length + applications.size > maxApplications)
        throw new OutOfReach(t`It creates more than ${maxApplications} Applications.`, generator.at)
      for (const parameters of found)
        tryEvaluating(report, () => {
          const filled = templates.fill(template, parameters)
          const changes = patch && readPatch(templates.fill(patch, parameters))
          const application = applicationOf(changes ? mergePatch(filled, changes) : filled, applicationSet)
          const name = stringIn(application, namePath)
          if (applications.has(name))
            throw new NotEvaluated(
              t`Several Applications have the name ${name}. Only the first is created.`,
              generator.at,
            )
          applications.set(name, application)
        })
    })
  const isUnknown =
    applications.size === 0 && problems.some((problem) => problem instanceof ExternalGenerator)
  return isUnknown && !patch && isSameRelease(base)
    ? { applications: [applicationOf(base, applicationSet)], problems }
    : { applications: [...applications.values()], problems }
}

const isFixed = (node: Traced | null): boolean =>
  node !== null &&
  [...leavesOf(node)].every(([path, leaf]) => !`${path} ${textIn(leaf, [])?.value}`.includes('{{'))

const isOnlyReference = ({ entries }: TracedMap): boolean =>
  entries.has('ref') && !entries.has('chart') && !entries.has('path')

/** Whether a template installs the same release whatever its parameters are, such as one on each host cluster. */
const isSameRelease = (template: TracedMap): boolean =>
  isFixed(textIn(template, ['spec', 'destination', 'namespace'])) &&
  sourcesOf(template).every((source) => {
    const name = textIn(source, ['helm', 'releaseName']) ?? textIn(template, namePath)
    return isFixed(source) && (isOnlyReference(source) || isFixed(name))
  })

/** A generator can override parts of the template. */
function ownTemplate(generator: TracedMap): TracedMap {
  for (const settings of generator.entries.values()) {
    const template = mapIn(settings, ['template'])
    if (template) return template
  }
  return tracedMap(generator.at)
}

const applicationOf = (filled: TracedMap, { at }: TracedMap): TracedMap => ({
  ...mergeTraced(traceJson({ apiVersion: 'argoproj.io/v1alpha1', kind: 'Application' }, at), filled),
  at,
})

function readPatch(patch: Traced): TracedMap | null {
  if (patch.kind !== 'scalar' || String(patch.value ?? '').trim() === '') return null
  const read = readTracedValues(patch)
  if (!read.ok) throw new NotEvaluated(t`templatePatch is not valid YAML: ${read.message}`, read.at)
  return read.values
}
