import { marshalGoJson, isTruthyInGo } from '../../../text/go/print.ts'
import { isObject, type Json } from '../../../text/json.ts'
import { type TemplateContext, HelmError } from '../context.ts'

// The checks with which the chart's templates reject invalid values, ported to TypeScript. Names in
// parentheses are the chart's own template helpers.

/**
 * Rejects export targets that conflict or have no name or namespace (`vcluster.exportKubeConfig.validate`).
 * @throws TemplateError
 */
export function validateExportKubeConfig(context: TemplateContext): void {
  const additionalSecrets = context.getValue('exportKubeConfig.additionalSecrets')
  if (isSecretSet(context) && isTruthyInGo(additionalSecrets))
    throw new HelmError(
      'fail',
      'exportKubeConfig.secret and exportKubeConfig.additionalSecrets are mutually exclusive',
      ['exportKubeConfig', 'additionalSecrets'],
    )
  if (!Array.isArray(additionalSecrets)) return
  for (const [index, secret] of (additionalSecrets as readonly Json[]).entries()) {
    if (isObject(secret) && (hasText(secret['name']) || hasText(secret['namespace']))) continue
    throw new HelmError(
      'fail',
      `an additional secret needs a name or a namespace: ${marshalGoJson(secret)}`,
      ['exportKubeConfig', 'additionalSecrets', String(index)],
    )
  }
}

function isSecretSet(context: TemplateContext): boolean {
  if (!isTruthyInGo(context.getValue('exportKubeConfig.secret'))) return false
  return ['name', 'namespace'].some((key) => {
    const text = context.getValue(`exportKubeConfig.secret.${key}`)
    if (text === undefined)
      throw new HelmError('render', 'invalid value; expected string', ['exportKubeConfig', 'secret', key])
    return hasText(text)
  })
}

const blankText = /^\p{White_Space}*$/u

const hasText = (value: Json | undefined): boolean => typeof value === 'string' && !blankText.test(value)

/**
 * KubeVirt storage requires nodes that are virtual machines, and at most one default class
 * (`vcluster.kubeVirtCSI.validate`).
 * @throws TemplateError
 */
export function validateKubeVirtStorage(context: TemplateContext): void {
  const path = ['deploy', 'csi', 'kubeVirt']
  const isEnabled = (name: string): boolean => isTruthyInGo(context.getValue(name))
  if (!isEnabled('deploy.csi.kubeVirt.enabled')) return
  if (!isEnabled('privateNodes.enabled'))
    throw new HelmError('fail', 'KubeVirt storage requires private nodes', path)
  const hasClass =
    isEnabled('deploy.csi.kubeVirt.storageClass') && isEnabled('deploy.csi.kubeVirt.storageClass.enabled')
  if (!hasClass || !isEnabled('deploy.csi.kubeVirt.storageClass.default')) return
  if (isEnabled('deploy.localPathProvisioner.enabled'))
    throw new HelmError(
      'fail',
      'deploy.csi.kubeVirt and deploy.localPathProvisioner both create a default storage class',
      [...path, 'storageClass', 'default'],
    )
}

/** Checks whether logs are also written to a file (`vcluster.fileLoggingEnabled`). */
export const logsToFile = (context: TemplateContext): boolean =>
  ['logging', 'logging.file', 'logging.file.enabled'].every((path) => isTruthyInGo(context.getValue(path)))

/**
 * Checks that the user does not define the chart's own volume for log files
 * (`vcluster.fileLogging.validate`).
 * @throws TemplateError
 */
export function validateLogVolume(context: TemplateContext): void {
  const path = ['controlPlane', 'statefulSet', 'persistence', 'addVolumes']
  const list = logsToFile(context) ? context.getValue(path.join('.')) : null
  if (!Array.isArray(list)) return
  const index = (list as readonly Json[]).findIndex(
    (volume) => isObject(volume) && volume['name'] === 'vcluster-logs',
  )
  if (index >= 0)
    throw new HelmError('fail', 'with logging.file, the chart creates the volume vcluster-logs itself', [
      ...path,
      String(index),
    ])
}

/**
 * Creates a check that rejects removed settings of volume snapshots, even if they disable something
 * (`vcluster.legacy.volumeSnapshots.validate`).
 * @throws TemplateError
 */
export const createRemovedSettingsCheck =
  (...removedPaths: readonly string[]) =>
  ({ values }: TemplateContext): void => {
    for (const path of removedPaths.map((dottedPath) => dottedPath.split('.'))) {
      let node = values
      for (const key of path.slice(0, -1)) {
        const child = node[key]
        node = isObject(child) ? child : {}
      }
      if (Object.hasOwn(node, path.at(-1) ?? ''))
        throw new HelmError('fail', `${path.join('.')} was removed in chart 0.36`, path)
    }
  }
