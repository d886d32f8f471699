import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { findDuplicateIndexes } from '../../../text/values/group-by.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { listObjectsRenderedWithoutPlaceholders } from './rendered-objects.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules report objects that already exist when Helm tries to create them. That can happen to service
// accounts with a custom name, and to "host manifests", the extra objects in the values. The behaviour was
// tested with Helm 4.2.0 and Kubernetes 1.34.3.

const serviceAccountPaths = ['serviceAccount', 'workloadServiceAccount'].map((key) =>
  splitDottedPath(`controlPlane.advanced.${key}`),
)
const hostManifestPaths = [valuePaths.hostManifests, valuePaths.hostManifestsTemplate]

export const existingObjectRules: readonly Rule[] = [
  {
    id: 'object-exists',
    severity: 'warning',
    title: 'Object already exists',
    why: 'Kubernetes creates it in every namespace, and Helm does not adopt objects that it did not create. The installation can succeed only if Helm creates the namespace at the same time.',
    docs: ['helm/helm pkg/action/validate.go@v4.2.0'],
    check: checkBuiltInObjects,
    examples: {
      bad: [
        serviceAccountExample({ controlPlaneAccount: { name: 'default' } }),
        serviceAccountExample({
          controlPlaneAccount: { name: 'vcluster' },
          workloadAccount: { name: 'default' },
        }),
        hostManifestExample('ConfigMap', 'kube-root-ca.crt'),
      ],
      good: [
        {},
        serviceAccountExample({
          controlPlaneAccount: { name: 'vcluster' },
          workloadAccount: { name: 'workloads' },
        }),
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
    check: checkDuplicateObjects,
    examples: {
      bad: [
        serviceAccountExample({ controlPlaneAccount: { name: 'same' }, workloadAccount: { name: 'same' } }),
        hostManifestExample('Secret', 'vc-config-my-vcluster'),
      ],
      good: [
        {},
        serviceAccountExample({ controlPlaneAccount: { name: 'one' }, workloadAccount: { name: 'two' } }),
        hostManifestExample('Secret', 'extra'),
      ],
    },
  },
]

function checkBuiltInObjects(context: RuleContext): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const object of listObjectsToCheck(context).filter(existsInEveryNamespace)) {
    const message = t`Every namespace already has a ${readKind(object)} called "${readName(object)}", so the installation fails.`
    const accountPaths = findServiceAccountPaths(context.values, object)
    if (accountPaths.length > 0) {
      findings.push(...accountPaths.map((accountPath) => reportServiceAccount(accountPath, message)))
    } else {
      findings.push(...listUsedManifestPaths(context.values).map((path) => ({ paths: [path], message })))
    }
  }
  return findings
}

function reportServiceAccount(accountPath: Path, message: string): RawFinding {
  const namePath = [...accountPath, 'name']
  const stopCreatingAccount = editValue.set([...accountPath, 'enabled'], false)
  return {
    paths: [namePath],
    message,
    fix: fix.toConfirm(t`Use the name of the chart`, editValue.unset(namePath)),
    alternatives: [fix.toConfirm(t`Use the existing account`, stopCreatingAccount)],
  }
}

function checkDuplicateObjects(context: RuleContext): readonly RawFinding[] {
  const namedObjects = listObjectsToCheck(context).filter((object) => readName(object) !== '')
  const duplicateIndexes = findDuplicateIndexes(namedObjects, (object) => buildObjectId(object, context))
  const duplicates = namedObjects.filter((_, index) => duplicateIndexes.has(index))
  const findings: RawFinding[] = []
  for (const object of duplicates) {
    const originPaths = findOriginPaths(context.values, object)
    if (originPaths.length === 0) continue
    findings.push({
      // The first path of a finding is its main one. Of two settings that clash, we blame the later.
      paths: originPaths.toReversed(),
      message: t`There are two objects of kind ${readKind(object)} called "${readName(object)}".`,
    })
  }
  return findings
}

/**
 * Returns the rendered objects, but only if the user has named a service account or added host manifests.
 * Otherwise no name can clash. Values that another tool fills in, such as `${NAME}`, are left out.
 */
function listObjectsToCheck(context: RuleContext): readonly JsonObject[] {
  const { values } = context
  const hasAccountName = serviceAccountPaths.some((path) => read.string(values, [...path, 'name']) !== '')
  const hasHostManifests = listUsedManifestPaths(values).length > 0
  return hasAccountName || hasHostManifests ? listObjectsRenderedWithoutPlaceholders(context) : []
}

/**
 * Returns the paths of the settings that name an object: those of service accounts, or else the host
 * manifests.
 */
function findOriginPaths(values: JsonObject, object: JsonObject): readonly Path[] {
  const accountPaths = findServiceAccountPaths(values, object)
  if (accountPaths.length === 0) return listUsedManifestPaths(values)
  return accountPaths.map((accountPath) => [...accountPath, 'name'])
}

/** Finds the sections of the values that create this object as a service account. */
function findServiceAccountPaths(values: JsonObject, object: JsonObject): readonly Path[] {
  if (readKind(object) !== 'ServiceAccount') return []
  return serviceAccountPaths.filter((accountPath) => {
    const isEnabled = read.switchAsString(values, [...accountPath, 'enabled']) !== 'false'
    return isEnabled && read.string(values, [...accountPath, 'name']) === readName(object)
  })
}

function listUsedManifestPaths(values: JsonObject): readonly Path[] {
  return hostManifestPaths.filter((path) => read.string(values, path) !== '')
}

function existsInEveryNamespace(object: JsonObject): boolean {
  const kindAndName = `${readKind(object)} ${readName(object)}`
  return kindAndName === 'ServiceAccount default' || kindAndName === 'ConfigMap kube-root-ca.crt'
}

function buildObjectId(object: JsonObject, { release }: RuleContext): string {
  const namespace = read.string(object, ['metadata', 'namespace']) || release.namespace
  return [read.string(object, ['apiVersion']), readKind(object), namespace, readName(object)].join(' ')
}

function readKind(object: JsonObject): string {
  return read.string(object, ['kind'])
}

function readName(object: JsonObject): string {
  return read.string(object, ['metadata', 'name'])
}

function serviceAccountExample(accounts: {
  controlPlaneAccount: JsonObject
  workloadAccount?: JsonObject
}): RuleExample {
  const { controlPlaneAccount, workloadAccount = {} } = accounts
  return ruleExample.controlPlane({
    advanced: { serviceAccount: controlPlaneAccount, workloadServiceAccount: workloadAccount },
  })
}

function hostManifestExample(kind: string, name: string): RuleExample {
  const manifests = `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n`
  return { overrides: { experimental: { deploy: { host: { manifests } } } } }
}
