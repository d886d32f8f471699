import {
  fileComments,
  type JsonObject,
  mergeValuesFiles,
  nonRootUserId,
  buildRestrictedSecurityContexts,
} from '../../../core/index.ts'
import { readDistroId, getDottedValue } from '../../form/conditions.ts'
import { defaultImageRegistryPath } from '../../form/images.ts'
import { buildHardenedValues } from '../isolation/hardening.ts'
import { buildNetworkIsolationValues } from '../isolation/network.ts'
import { computeNodePortShare, buildRaisedQuota } from '../isolation/quota.ts'
import type { PresetOptionId } from './presets.ts'
import type { PresetValuesLayer } from './preset-values.ts'
import { buildControlPlaneLimits } from '../isolation/control-plane-limits.ts'

// The values that the options on the Start step ("No internet access", "Non-root pods only") and OpenShift
// add to a starting point, which is a ready-made configuration. Each is a `PresetValuesLayer`: values and
// comments that are merged over those of the layers before it.

const etcdPath = 'controlPlane.backingStore.etcd.deploy'
const hasEtcd = (values: JsonObject): boolean => getDottedValue(values, `${etcdPath}.enabled`) === true

const imagePullSecrets = [{ name: 'regcred' }]

const offline: PresetValuesLayer = {
  buildValues: () => ({
    controlPlane: {
      advanced: {
        serviceAccount: { imagePullSecrets },
        workloadServiceAccount: { imagePullSecrets },
      },
    },
    telemetry: { enabled: false },
  }),
  // The settings that the user must fill in.
  comments: [fileComments.pullSecret],
  pathsToFillIn: [defaultImageRegistryPath.split('.')],
}

const rootless: PresetValuesLayer = {
  buildValues: (presetInput, baseValues) => {
    // OpenShift assigns each pod a user ID from the range of its namespace and rejects others.
    const security = buildRestrictedSecurityContexts({
      userId: presetInput.platform === 'openshift' ? null : nonRootUserId,
    })
    return {
      controlPlane: {
        statefulSet: { security },
        ...(hasEtcd(baseValues) ? { backingStore: { etcd: { deploy: { statefulSet: { security } } } } } : {}),
        distro: { [readDistroId(baseValues)]: { securityContext: security.containerSecurityContext } },
      },
      policies: { podSecurityStandard: 'restricted' },
    }
  },
  comments: [fileComments.nonRoot, fileComments.nonRootTenants],
}

const resourcesPath = 'controlPlane.statefulSet.resources'
const replicasPath = 'controlPlane.statefulSet.highAvailability.replicas'

/**
 * Returns ten times the chart's quota if the control plane alone would exceed its CPU. Otherwise, returns no
 * values.
 */
function buildTenfoldQuota(baseValues: JsonObject): JsonObject {
  const defaultQuotaCpu = 10
  const cpu =
    Number(getDottedValue(baseValues, replicasPath) ?? 1) *
    Number(getDottedValue(baseValues, `${resourcesPath}.requests.cpu`))
  // False for NaN too, which a missing request or one such as `500m` gives.
  const exceedsQuota = cpu > defaultQuotaCpu
  if (!exceedsQuota) return {}
  return {
    quota: {
      'requests.cpu': 100,
      'requests.memory': '200Gi',
      'requests.storage': '1000Gi',
      'requests.ephemeral-storage': '600Gi',
      'limits.cpu': 200,
      'limits.memory': '400Gi',
      'limits.ephemeral-storage': '1600Gi',
      'count/endpoints': 400,
      'count/pods': 200,
      'count/services': 200,
      'count/persistentvolumeclaims': 200,
      'count/secrets': 1000,
      'count/configmaps': 1000,
    },
  }
}

/**
 * Earlier releases of the wizard offered this option on Start, so their links and drafts may still contain
 * it.
 */
const untrusted: PresetValuesLayer = {
  buildValues: (presetInput, baseValues) =>
    mergeValuesFiles([
      buildControlPlaneLimits(baseValues),
      { policies: { resourceQuota: { enabled: true }, limitRange: { enabled: true } } },
      { policies: { resourceQuota: buildTenfoldQuota(baseValues) } },
      buildRaisedQuota(computeNodePortShare(baseValues)),
      buildNetworkIsolationValues(
        presetInput,
        mergeValuesFiles([buildHardenedValues(presetInput.chartMinor), baseValues]),
      ),
      buildHardenedValues(presetInput.chartMinor),
      { policies: { podSecurityStandard: 'restricted' } },
    ]),
  comments: [fileComments.quota, fileComments.network],
}

/** The layer of each option. */
export const presetOptionLayers: Readonly<Record<PresetOptionId, PresetValuesLayer>> = {
  offline,
  rootless,
  untrusted,
}

/**
 * What every virtual cluster on OpenShift needs. Source: vcluster-docs 0.36, environment/openshift.mdx.
 * @checked 2026-08-21
 */
export const openshiftLayer: PresetValuesLayer = {
  buildValues: () => ({
    controlPlane: { statefulSet: { security: { containerSecurityContext: { runAsUser: null } } } },
    rbac: {
      role: {
        extraRules: [{ apiGroups: [''], resources: ['endpoints/restricted'], verbs: ['create'] }],
      },
    },
  }),
  comments: [fileComments.openshiftUser, fileComments.openshiftEndpoints],
}
