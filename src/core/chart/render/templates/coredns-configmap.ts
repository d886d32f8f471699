import type { Volume, VolumeMount } from 'kubernetes-types/core/v1'
import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import { isTruthyInGo } from '../../../text/go/print.ts'
import type { Template, TemplateContext } from '../context.ts'
import { buildCoreDnsConfigData, type CoreDnsVariant } from '../coredns-manifests.ts'
import { emulateToYamlIfSet, emulateUnquotedValue } from './helm-idioms.ts'

// Up to vCluster chart 0.25, the manifests of CoreDNS are stored in a ConfigMap. The control plane mounts it,
// and applies them inside the virtual cluster. This file ports the chart's templates/coredns-configmap.yaml,
// and the volume for that ConfigMap.

/** Creates the template of the ConfigMap for the variant of the manifests that a chart version has. */
export function createCoreDnsTemplate(variant: CoreDnsVariant): Template {
  return (context) => {
    if (!isCoreDnsEnabled(context)) return []
    if (!context.versionSpecific.deploysControlPlanePods(context)) return []
    const configMap = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: buildMetadata(context),
      data: buildCoreDnsConfigData(context, variant),
    }
    return [configMap]
  }
}

export function buildCoreDnsManifestVolumes(context: TemplateContext): Volume[] {
  if (!isCoreDnsEnabled(context)) return []
  return [{ name: 'coredns', configMap: { name: formatConfigMapName(context) } }]
}

export function buildCoreDnsManifestMounts(context: TemplateContext): VolumeMount[] {
  if (!isCoreDnsEnabled(context)) return []
  return [{ name: 'coredns', mountPath: '/manifests/coredns', readOnly: true }]
}

function buildMetadata(context: TemplateContext): ObjectMeta {
  return {
    name: formatConfigMapName(context),
    namespace: emulateUnquotedValue(context.release.namespace),
    ...emulateToYamlIfSet(
      'annotations',
      context.getValue('controlPlane.advanced.globalMetadata.annotations'),
    ),
  }
}

function formatConfigMapName(context: TemplateContext): string {
  return `vc-coredns-${context.release.name}`
}

function isCoreDnsEnabled(context: TemplateContext): boolean {
  return isTruthyInGo(context.getValue('controlPlane.coredns.enabled'))
}
