import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { findDuplicateIndexes } from '../../../text/values/group-by.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { listRenderedObjects } from './rendered-objects.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules report objects that already exist when Helm tries to create them. That can happen to service
// accounts with a custom name, and to "host manifests", the extra objects in the values. The behaviour was
// tested with Helm 4.2.0 and Kubernetes 1.34.3.

const serviceAccountPaths = ['serviceAccount', 'workloadServiceAccount'].map((key) =>
  splitDottedPath(`controlPlane.advanced.${key}`),
)
const hostManifestPaths = [paths.hostManifests, paths.hostManifestsTemplate]

const readName = (object: JsonObject): string => read.string(object, ['metadata', 'name'])
const buildObjectId = (object: JsonObject, { release }: RuleContext): string =>
  [
    read.string(object, ['apiVersion']),
    read.string(object, ['kind']),
    read.string(object, ['metadata', 'namespace']) || release.namespace,
    readName(object),
  ].join(' ')

/**
 * Returns the paths of the settings that create an object: the service account with its name, or else the
 * host manifests.
 */
function findOriginPaths({ values }: RuleContext, object: JsonObject): readonly Path[] {
  const accountNamePaths = serviceAccountPaths
    .filter((path) => read.switchAsString(values, [...path, 'enabled']) !== 'false')
    .map((path) => [...path, 'name'])
    .filter((path) => object['kind'] === 'ServiceAccount' && read.string(values, path) === readName(object))
  return accountNamePaths.length > 0
    ? accountNamePaths
    : hostManifestPaths.filter((path) => read.string(values, path) !== '')
}

/**
 * Returns the rendered objects, but only if a setting lets the user choose names. Otherwise no name can
 * clash.
 */
function listObjectsToCheck(context: RuleContext): readonly JsonObject[] {
  const namingPaths = [...serviceAccountPaths.map((path) => [...path, 'name']), ...hostManifestPaths]
  const hasCustomNames = namingPaths.some((path) => read.string(context.values, path) !== '')
  return hasCustomNames ? listRenderedObjects(context) : []
}

/** Checks whether Kubernetes creates this object in every namespace. */
const isBuiltIn = (object: JsonObject): boolean =>
  ['ServiceAccount default', 'ConfigMap kube-root-ca.crt'].includes(
    `${read.string(object, ['kind'])} ${readName(object)}`,
  )

const serviceAccountExample = (...names: readonly string[]): RuleExample => {
  const [serviceAccount = {}, workloadServiceAccount = {}] = names.map((name) => ({ name }))
  return ruleExample.controlPlane({ advanced: { serviceAccount, workloadServiceAccount } })
}
const hostManifestExample = (kind: string, name: string): RuleExample => ({
  overrides: {
    experimental: {
      deploy: { host: { manifests: `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n` } },
    },
  },
})

export const existingObjectRules: readonly Rule[] = [
  {
    id: 'object-exists',
    severity: 'warning',
    title: 'Object already exists',
    why: 'Kubernetes creates it in every namespace, and Helm does not adopt objects that it did not create. The installation can succeed only if Helm creates the namespace at the same time.',
    docs: ['helm/helm pkg/action/validate.go@v4.2.0'],
    check: (context) =>
      listObjectsToCheck(context)
        .filter(isBuiltIn)
        .flatMap((object) =>
          findOriginPaths(context, object).map((path) => {
            const isAccount = path.at(-1) === 'name'
            return {
              paths: [path],
              message: t`Every namespace already has a ${read.string(object, ['kind'])} called "${readName(object)}", so the installation fails.`,
              ...(isAccount && {
                fix: fix.toConfirm(t`Use the name of the chart`, editValue.unset(path)),
                alternatives: [
                  fix.toConfirm(
                    t`Use the existing account`,
                    editValue.set([...path.slice(0, -1), 'enabled'], false),
                  ),
                ],
              }),
            }
          }),
        ),
    examples: {
      bad: [
        serviceAccountExample('default'),
        serviceAccountExample('vcluster', 'default'),
        hostManifestExample('ConfigMap', 'kube-root-ca.crt'),
      ],
      good: [
        {},
        serviceAccountExample('vcluster', 'workloads'),
        hostManifestExample('ConfigMap', 'default'),
        ruleExample.controlPlane({ advanced: { serviceAccount: { enabled: false, name: 'default' } } }),
      ],
    },
  },
  {
    id: 'object-twice',
    severity: 'warning',
    title: 'Two objects have the same name',
    why: 'Helm 3 stops at the second one, because it already exists. Helm 4 installs both as one object, which has the settings of the second.',
    docs: ['https://kubernetes.io/docs/concepts/overview/working-with-objects/names/'],
    check(context) {
      const objects = listObjectsToCheck(context)
      // The key null leaves out the objects without a name.
      const repeatedIndexes = findDuplicateIndexes(objects, (object) =>
        readName(object) === '' ? null : buildObjectId(object, context),
      )
      return objects
        .filter((_, index) => repeatedIndexes.has(index))
        .flatMap((object) => {
          const originPaths = findOriginPaths(context, object)
          if (originPaths.length === 0) return []
          const message = t`There are two objects of kind ${read.string(object, ['kind'])} called "${readName(object)}".`
          return [{ paths: originPaths.toReversed(), message }]
        })
    },
    examples: {
      bad: [serviceAccountExample('same', 'same'), hostManifestExample('Secret', 'vc-config-my-vcluster')],
      good: [{}, serviceAccountExample('one', 'two'), hostManifestExample('Secret', 'extra')],
    },
  },
]
