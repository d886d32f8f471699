import { marshalGoJson, isTruthyInGo } from '../../../text/go/print.ts'
import { isObject, type Json, type JsonObject } from '../../../text/json.ts'
import { type TemplateContext, HelmError } from '../context.ts'
import { settingsRejectedOnlyBy036 } from '../../facts/patch-settings.ts'

// The validators with which the vCluster chart rejects invalid values, ported to TypeScript. Names in
// parentheses are the chart's own Helm helpers. A validator throws a HelmError of the kind `fail` where the
// chart calls Helm's `fail`, and of the kind `render` where Go cannot evaluate the template.

/** Matches text that is empty or has only white space. */
const blankTextPattern = /^\p{White_Space}*$/u

/**
 * Validates the Secrets to which the kubeconfig is exported. Only one of the two settings for them may be
 * used, and each additional Secret needs a name, a namespace or both (`vcluster.exportKubeConfig.validate`).
 */
export function validateExportKubeConfig(context: TemplateContext): void {
  const additionalSecrets = context.getValue('exportKubeConfig.additionalSecrets')
  if (hasSingleExportSecret(context) && isTruthyInGo(additionalSecrets)) {
    throw new HelmError(
      'fail',
      'exportKubeConfig.secret and exportKubeConfig.additionalSecrets are mutually exclusive',
      ['exportKubeConfig', 'additionalSecrets'],
    )
  }
  if (!Array.isArray(additionalSecrets)) return
  for (const [index, secret] of (additionalSecrets as readonly Json[]).entries()) {
    const hasNameOrNamespace = isObject(secret) && (hasText(secret['name']) || hasText(secret['namespace']))
    if (hasNameOrNamespace) continue
    throw new HelmError(
      'fail',
      `an additional secret needs a name or a namespace: ${marshalGoJson(secret)}`,
      ['exportKubeConfig', 'additionalSecrets', String(index)],
    )
  }
}

/**
 * Checks whether `exportKubeConfig.secret` has a name or a namespace.
 * @throws HelmError if it reads a key that is missing or null, because the chart expects a string there
 */
function hasSingleExportSecret(context: TemplateContext): boolean {
  if (!isTruthyInGo(context.getValue('exportKubeConfig.secret'))) return false
  for (const key of ['name', 'namespace']) {
    const value = context.getValue(`exportKubeConfig.secret.${key}`)
    // `getValue` also returns undefined for null.
    if (value === undefined) {
      throw new HelmError('render', 'invalid value; expected string', ['exportKubeConfig', 'secret', key])
    }
    if (hasText(value)) return true
  }
  return false
}

function hasText(value: Json | undefined): boolean {
  return typeof value === 'string' && !blankTextPattern.test(value)
}

/**
 * Rejects storage from KubeVirt without private nodes, or with a second default storage class
 * (`vcluster.kubeVirtCSI.validate`).
 */
export function validateKubeVirtStorage(context: TemplateContext): void {
  const kubeVirtPath = ['deploy', 'csi', 'kubeVirt']
  const isTruthy = (path: string): boolean => isTruthyInGo(context.getValue(path))
  if (!isTruthy('deploy.csi.kubeVirt.enabled')) return
  if (!isTruthy('privateNodes.enabled')) {
    throw new HelmError('fail', 'KubeVirt storage requires private nodes', kubeVirtPath)
  }
  // The section is tested before its keys, because reading a key of a missing section is an error.
  const createsDefaultClass =
    isTruthy('deploy.csi.kubeVirt.storageClass') &&
    isTruthy('deploy.csi.kubeVirt.storageClass.enabled') &&
    isTruthy('deploy.csi.kubeVirt.storageClass.default')
  if (createsDefaultClass && isTruthy('deploy.localPathProvisioner.enabled')) {
    throw new HelmError(
      'fail',
      'deploy.csi.kubeVirt and deploy.localPathProvisioner both create a default storage class',
      [...kubeVirtPath, 'storageClass', 'default'],
    )
  }
}

/**
 * Rejects a volume of the user that has the name of the chart's own volume for log files
 * (`vcluster.fileLogging.validate`).
 */
export function validateLogVolume(context: TemplateContext): void {
  if (!isFileLoggingEnabled(context)) return
  const volumesPath = ['controlPlane', 'statefulSet', 'persistence', 'addVolumes']
  const volumes = context.getValue(volumesPath.join('.'))
  if (!Array.isArray(volumes)) return
  for (const [index, volume] of (volumes as readonly Json[]).entries()) {
    if (isObject(volume) && volume['name'] === 'vcluster-logs') {
      const volumePath = [...volumesPath, String(index)]
      throw new HelmError(
        'fail',
        'with logging.file, the chart creates the volume vcluster-logs itself',
        volumePath,
      )
    }
  }
}

/** Checks whether logs are also written to a file (`vcluster.fileLoggingEnabled`). */
export function isFileLoggingEnabled(context: TemplateContext): boolean {
  // The sections are tested first, because reading a key of a missing section is an error.
  return ['logging', 'logging.file', 'logging.file.enabled'].every((path) =>
    isTruthyInGo(context.getValue(path)),
  )
}

/**
 * Creates a validator for settings that chart 0.36 removed, all of which concern volume snapshots. It rejects
 * them whatever their value is, even if they disable something (`vcluster.legacy.volumeSnapshots.validate`).
 */
export function createRemovedSettingsValidator(
  ...removedPaths: readonly string[]
): (context: TemplateContext) => void {
  return ({ values, acceptsBackports }) => {
    for (const dottedPath of removedPaths) {
      if (acceptsBackports && settingsRejectedOnlyBy036.includes(dottedPath)) continue
      const path = dottedPath.split('.')
      if (hasSetting(values, path))
        throw new HelmError('fail', `${dottedPath} was removed in chart 0.36`, path)
    }
  }
}

/** Checks whether the last key of a path exists, even if its value is null. */
function hasSetting(values: JsonObject, path: readonly string[]): boolean {
  const parentPath = path.slice(0, -1)
  const lastKey = path.at(-1) ?? ''
  let section = values
  for (const key of parentPath) {
    const child = section[key]
    if (!isObject(child)) return false
    section = child
  }
  return Object.hasOwn(section, lastKey)
}
