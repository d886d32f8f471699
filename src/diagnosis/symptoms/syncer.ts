import { defects } from '../../core/chart/facts/defects.ts'
import { wrapInVclusterConnect, restartControlPlaneCommand, buildSyncerLogCommand } from './commands.ts'
import { settingEquals, settingIsSet } from './shared-conditions.ts'
import type { Cause, Symptom } from './symptom.ts'

// The known messages that appear when the syncer, which copies objects between the virtual cluster and the
// host cluster, lacks a CRD, a permission or an address range.

/**
 * Matches `valid IPs is 10.100.0.0/16`, unless the range is the default of k3s (10.43.0.0/16) or of
 * Kubernetes (10.96.0.0/12). vCluster must have read any other range from the host cluster at some time.
 */
const nonDefaultServiceRangePattern = /valid IPs is (?!10\.43\.0\.0\/16|10\.96\.0\.0\/12)\d/

/** Matches the signs that vCluster could not detect the Service range, and took the default of Kubernetes. */
const fallbackServiceRangePattern = /valid IPs is 10\.96\.0\.0\/12|failed to detect service CIDR/

/** Matches the rejection of the built-in Service `kubernetes`, also with escaped quotes. */
const kubernetesServiceInvalidPattern = /Service \\?"kubernetes\\?" is invalid/

/**
 * Matches a permission that is denied to the control plane: `is forbidden: User
 * "system:serviceaccount:team:vc-dev" cannot list resource "nodes"`.
 */
const controlPlaneForbiddenPattern =
  /is forbidden: User "system:serviceaccount:[^:"]+:vc-[^"]+" cannot (\w+) resource "([^"]+)"/

/**
 * In the control plane's log, a denied watch is its own, whatever its account is called. The exceptions are
 * the components of Kubernetes, which write to the same log.
 */
const deniedWatchPattern =
  /failed to list \S+ \S+ is forbidden: User "(?!system:(?!serviceaccount:(?!kube-system:)))[^"]+" cannot list/

/** Matches the annotation vcluster.loft.sh/service-cidr, in which vCluster stores the Service range. */
const storedRangePattern = 'service-cidr'

/**
 * Builds a cause for a known bug of some chart versions, with its title and workaround from the table of
 * defects.
 */
function buildDefectCause(
  defectId: 'runtime-classes-group' | 'platform-key-binding' | 'service-range-fallback',
): Omit<Cause, 'checkCommand'> {
  const { title, workaround } = defects[defectId].warning
  return { requiredChartDefect: defectId, title, steps: [{ text: workaround, editsValuesFile: true }] }
}

/** This cause applies only if the roles that the chart renders lack the denied permission (`missing`). */
const missingPermissionCause: Cause = {
  title: 'With these values, the chart does not give this right',
  assumedPermissionState: 'missing',
  checkCommand: 'kubectl auth can-i --list --as=system:serviceaccount:$NS:vc-$VC --namespace=$NS',
  outputIfConfirmed: 'The resource and verb of the message are missing.',
  steps: [
    {
      text: 'Add the right to rbac.role.extraRules, or to rbac.clusterRole.extraRules if it is needed outside the namespace.',
      editsValuesFile: true,
    },
  ],
}

function buildExportCause(exportSetting: string): Omit<Cause, 'title'> {
  return {
    assumedPermissionState: 'missing',
    requiredConditions: [settingIsSet(`exportKubeConfig.${exportSetting}`)],
    supportingPatterns: [
      /cannot (?:list|watch) resource "(?:pods|services)" in API group "" in the namespace/,
    ],
    // The second pattern matches a denial in the control plane's own namespace.
    excludingPatterns: [
      /" at the cluster scope/,
      /serviceaccount:([\w-]{1,63}):.{1,400} in the namespace "\1"/,
    ],
    lintRuleId: 'export-secret-access',
    checkCommand: 'helm get values $VC --namespace=$NS',
    outputIfConfirmed: 'exportKubeConfig names the namespace of the message.',
    steps: [
      {
        text: 'Remove that namespace from exportKubeConfig. Or create a Role there with the fix of the finding export-secret-access.',
        editsValuesFile: true,
      },
    ],
  }
}

/**
 * This cause applies only if the roles that the chart renders have the denied permission (`rendered`). The
 * Role in the cluster must then differ from the chart's.
 */
const changedRoleCause: Cause = {
  title: 'The Role is older than the control plane, or was changed',
  assumedPermissionState: 'rendered',
  suspectSettingPaths: ['rbac.role'],
  checkCommand: 'kubectl get role/vc-$VC --output=yaml --namespace=$NS',
  outputIfConfirmed: 'The resource and verb of the message are missing.',
  steps: [
    {
      text: 'Upgrade the release with the chart of the running version. Add a right that is still missing to rbac.role.extraRules.',
      editsValuesFile: true,
    },
  ],
}

/**
 * Source: the code and issue trackers of vCluster.
 * @checked 2026-12-23
 */
export const syncerSymptoms: readonly Symptom[] = [
  // Source: pkg/util/translate/translate.go.
  {
    id: 'custom-resource-missing',
    rankedAs: 'startup-failure',
    patterns: [
      /seems like resource .* is not available in the physical cluster or vcluster has no access to it/,
      /could not find version "[^"]+" in physical CRD/,
    ],
    meaning:
      'The control plane should sync a custom resource that the host cluster does not have in this version.',
    causes: [
      {
        title: 'The host cluster lacks the CRD or its version',
        suspectSettingPaths: ['sync.toHost.customResources', 'sync.fromHost.customResources'],
        lintRuleId: 'sync-customresources',
        checkCommand:
          'kubectl get crd --output=custom-columns=NAME:.metadata.name,VERSIONS:.spec.versions[*].name',
        outputIfConfirmed: 'The resource in the message is missing, or has other versions.',
        steps: [
          {
            text: 'Install the CRD on the host cluster, or correct the version behind the slash in the values.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The control plane cannot read CRDs',
        requiredConditions: [settingEquals('rbac.clusterRole.enabled', false)],
        checkCommand:
          'kubectl auth can-i get customresourcedefinitions --as=system:serviceaccount:$NS:vc-$VC',
        outputIfConfirmed: 'The answer is "no".',
        steps: [{ text: 'Set rbac.clusterRole.enabled to auto.', editsValuesFile: true }],
      },
    ],
  },
  // Source: pkg/mappings/resources.
  {
    id: 'host-lacks-gateway-api',
    rankedAs: 'startup-failure',
    patterns: [/host cluster does not advertise Gateway API resource/, /not found on host cluster/],
    meaning: 'The host cluster lacks an API that should be synced.',
    causes: [
      {
        title: 'The Gateway API is not installed on the host cluster',
        suspectSettingPaths: ['sync.toHost.gatewayApi', 'sync.fromHost.gatewayClasses'],
        lintRuleId: 'sync-gateways',
        checkCommand: 'kubectl api-resources --api-group=gateway.networking.k8s.io',
        outputIfConfirmed: 'The resource in the message is missing.',
        steps: [
          {
            text: 'Install the CRDs of the Gateway API on the host cluster, or disable the setting in the message.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/util/servicecidr.
  {
    id: 'service-range-unknown',
    rankedAs: 'store-or-dependency-failure',
    patterns: [/no service cidrs found/, /failed to create test service \S+: .*forbidden/],
    meaning: 'vCluster could not find out which addresses the host cluster uses for Services.',
    causes: [
      {
        title: 'The control plane cannot create Services',
        requiredConditions: [settingEquals('rbac.role.enabled', false)],
        checkCommand:
          'kubectl auth can-i create services --as=system:serviceaccount:$NS:vc-$VC --namespace=$NS',
        outputIfConfirmed: 'The answer is "no".',
        steps: [{ text: 'Set rbac.role.enabled to true, without overwriteRules.', editsValuesFile: true }],
      },
    ],
  },
  // Source: vcluster issues 399, 1289, 2732.
  {
    id: 'service-address-range',
    rankedAs: 'internal-connection-failure',
    // Many faults produce this message, so the diagnosis names a cause only if other evidence points to it.
    needsEvidenceToPickCause: true,
    patterns: [
      /failed to allocate IP \S+: the provided IP \([^)]+\) is not in the valid range/,
      /the provided network does not match the current range/,
    ],
    meaning: 'The host cluster gave a Service an address that the virtual cluster does not accept.',
    causes: [
      {
        title: 'The Service range of the host cluster has changed',
        supportingPatterns: [nonDefaultServiceRangePattern],
        // The chart versions with this defect do not store the range, so it cannot be outdated there.
        excludingChartDefect: 'service-range-fallback',
        proofPatternForRepairCommands: storedRangePattern,
        checkCommand: 'kubectl get service/$VC --output=yaml --namespace=$NS',
        outputIfConfirmed: 'The annotation vcluster.loft.sh/service-cidr lacks the address in the message.',
        steps: [
          {
            text: 'From 0.24.2 on, remove the stored range first.',
            commands: ['kubectl annotate service/$VC vcluster.loft.sh/service-cidr- --namespace=$NS'],
          },
          {
            text: 'Restart the control plane, which then reads the new range.',
            commands: [restartControlPlaneCommand],
          },
        ],
      },
      {
        title: 'Syncing of Services is disabled',
        requiredConditions: [settingEquals('sync.toHost.services.enabled', false)],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'sync.toHost.services.enabled is false.',
        steps: [{ text: 'Set sync.toHost.services.enabled to true.', editsValuesFile: true }],
      },
      {
        ...buildDefectCause('service-range-fallback'),
        supportingPatterns: [fallbackServiceRangePattern],
        proofPatternForRepairCommands: 'failed to detect service CIDR',
        checkCommand: buildSyncerLogCommand({ lineCount: -1 }),
        outputIfConfirmed: 'The log contains "failed to detect service CIDR".',
      },
    ],
  },
  // Source: Kubernetes, pkg/registry/core/service/storage.
  {
    id: 'ip-family-missing',
    rankedAs: 'internal-connection-failure',
    alsoOccursWithoutVcluster: true,
    // The diagnosis adds a note on whether the host cluster or the virtual cluster sent the message.
    mayComeFromEitherApiServer: true,
    patterns: [
      /spec\.ipFamilies\[\d\]: Invalid value: "IPv[46]": not configured on this cluster/,
      /this cluster is not configured for dual-stack services/,
    ],
    meaning: 'The Service asks for an IP family for which the cluster has no Service range.',
    causes: [
      {
        title: 'The cluster has only one IP family',
        excludingPatterns: [kubernetesServiceInvalidPattern],
        checkCommand: 'kubectl get servicecidrs',
        outputIfConfirmed: 'Only one range is listed. The command needs Kubernetes 1.33 or later.',
        steps: [
          { text: 'Remove ipFamilies from the Service, and set its ipFamilyPolicy to PreferDualStack.' },
        ],
      },
      {
        title: 'The virtual cluster lacks an IP family of the host cluster',
        supportingPatterns: [kubernetesServiceInvalidPattern],
        checkCommand: 'kubectl get service/$VC --output=yaml --namespace=$NS',
      },
      {
        title: 'This version of vCluster detects only one IP family of a dual-stack host cluster',
        requiredChartDefect: 'single-ip-family',
        proofPatternForRepairCommands: storedRangePattern,
        checkCommand: 'kubectl get service/$VC --output=yaml --namespace=$NS',
        outputIfConfirmed:
          'The annotation vcluster.loft.sh/service-cidr has one range, although the host cluster has two.',
        steps: [
          {
            text: 'Set serviceCIDR to both ranges, separated by a comma, the stored one first. An upgrade alone keeps the stored range.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster pull request 3965.
  {
    id: 'lease-rights',
    rankedAs: 'leader-election-failure',
    patterns: [/leases\.coordination\.k8s\.io.* is forbidden: User "system:serviceaccount:[^:"]+:vc-/],
    meaning: 'The control plane may not write Leases on the host cluster.',
    causes: [
      {
        title: 'A bug in charts before 0.35 with embedded etcd and one replica',
        requiredChartDefect: 'etcd-leases',
        checkCommand: 'kubectl get role/vc-$VC --output=yaml --namespace=$NS',
        outputIfConfirmed: 'leases are missing.',
        steps: [
          {
            text: 'Upgrade to 0.35.0 or later, or add leases to rbac.role.extraRules.',
            editsValuesFile: true,
          },
        ],
      },
      changedRoleCause,
      missingPermissionCause,
    ],
  },
  // Source: vcluster issues 259, 755, 765, 3951.
  {
    id: 'sync-rights',
    rankedAs: 'feature-failure',
    patterns: [
      controlPlaneForbiddenPattern,
      new RegExp(`"component": ?"vcluster".{1,600}${deniedWatchPattern.source}`),
      new RegExp(`${deniedWatchPattern.source}.{1,600}"component": ?"vcluster"`),
    ],
    meaning: 'The control plane lacks a right on the host cluster, so it cannot sync this kind of object.',
    causes: [
      changedRoleCause,
      missingPermissionCause,
      {
        title: 'The ClusterRole is disabled',
        // A denial within a namespace points to the Role, not to the ClusterRole.
        excludingPatterns: [/" in the namespace "/],
        requiredConditions: [settingEquals('rbac.clusterRole.enabled', false)],
        assumedPermissionState: 'missing',
        checkCommand: 'kubectl get clusterrole',
        outputIfConfirmed: 'No ClusterRole begins with vc-$VC.',
        steps: [
          {
            text: 'Set rbac.clusterRole.enabled to auto, or disable what needs it: real nodes, ingress classes, storage classes.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'kubectl logs and exec need another right',
        supportingPatterns: [/nodes\/proxy|cannot get resource "nodes"/],
        assumedPermissionState: 'missing',
        checkCommand:
          'kubectl auth can-i create pods/exec --as=system:serviceaccount:$NS:vc-$VC --namespace=$NS',
        outputIfConfirmed: 'The answer is "no".',
        steps: [
          {
            text: 'Add the right to rbac.role.extraRules, or to rbac.clusterRole.extraRules for nodes/proxy.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'A restored volume claim needs another right',
        supportingPatterns: [/persistentvolumeclaims\/status/],
        assumedPermissionState: 'missing',
        checkCommand: 'kubectl get role/vc-$VC --output=yaml --namespace=$NS',
        outputIfConfirmed: 'persistentvolumeclaims/status is missing.',
        steps: [
          {
            text: 'Add persistentvolumeclaims/status with the verbs update and patch to rbac.role.extraRules.',
            editsValuesFile: true,
          },
        ],
      },
      {
        ...buildDefectCause('runtime-classes-group'),
        supportingPatterns: [/resource "runtimeclasses"/],
        lintRuleId: 'version-defect',
        checkCommand:
          'kubectl auth can-i list runtimeclasses.node.k8s.io --as=system:serviceaccount:$NS:vc-$VC',
        outputIfConfirmed: 'The answer is "no".',
      },
      {
        ...buildDefectCause('platform-key-binding'),
        supportingPatterns: [/platform-api-key" is forbidden/],
        suspectSettingPaths: ['external.platform.apiKey.namespace'],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'external.platform.apiKey.namespace is not $NS.',
      },
      {
        title: 'No Role or ClusterRole of the release gives this right',
        checkCommand: 'kubectl auth can-i --list --as=system:serviceaccount:$NS:vc-$VC --namespace=$NS',
        outputIfConfirmed: 'The resource and verb of the message are missing.',
        steps: [
          {
            text: 'Diagnose again with the values file: it shows whether the chart leaves the right out, or someone removed it.',
          },
        ],
      },
      {
        ...buildExportCause('additionalSecrets'),
        title: 'The control plane exports a kubeconfig to a namespace in which it has no Role',
      },
      {
        ...buildExportCause('secret.namespace'),
        title: 'The control plane has no Role in the namespace of exportKubeConfig.secret',
      },
    ],
  },
  // Source: pkg/controllers/resources/{ingresses,pods,persistentvolumeclaims}/syncer.go.
  {
    id: 'class-not-selected',
    rankedAs: 'feature-failure',
    patterns: [
      /did not sync (ingress|pod|persistent volume( claim)?) "[^"]+" to host because the (ingress|storage|priority|runtime) class/,
      /GatewayClass "[^"]+" does not match the selector under/,
    ],
    meaning: 'The object names a class that this virtual cluster does not offer.',
    causes: [
      {
        title: 'The selector in the values excludes the class',
        supportingPatterns: [/does not match the selector/],
        suspectSettingPaths: [
          'sync.fromHost.ingressClasses.selector',
          'sync.fromHost.storageClasses.selector',
          'sync.fromHost.gatewayClasses.selector',
        ],
        checkCommand: 'kubectl get ingressclass,storageclass,priorityclass,runtimeclass --show-labels',
        outputIfConfirmed: 'The class lacks the labels of the selector.',
        steps: [
          {
            text: 'Add the labels of the selector to the class on the host cluster, or change the selector that the message names, such as sync.fromHost.gatewayClasses.selector.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The host cluster does not have the class',
        supportingPatterns: [/couldn't be reached/],
        checkCommand: wrapInVclusterConnect('kubectl get ingressclass,storageclass'),
        outputIfConfirmed: 'The class in the message is missing.',
        steps: [{ text: 'Correct the name in the workload.' }],
      },
    ],
  },
  // Source: vcluster pull request 3993.
  {
    id: 'crd-update-conflict',
    rankedAs: 'startup-failure',
    patterns: [/update crd in virtual cluster: Operation cannot be fulfilled/],
    meaning: 'The control plane exits at its start, because another writer changed a CRD at the same time.',
    causes: [
      {
        title: 'A bug before 0.34.4: several replicas update the same CRD',
        fixedInVersions: ['0.34.4', '0.35.0'],
        checkCommand: 'kubectl get pods --selector=app=vcluster,release=$VC --namespace=$NS',
        outputIfConfirmed: 'There are several replicas, and RESTARTS is above 0.',
        steps: [{ text: 'Upgrade to 0.34.4 or later.' }],
      },
    ],
  },
  // Source: pkg/util/translate.
  {
    id: 'crd-not-ready',
    // Many faults produce this message, and we know only one of them. It must not be named without evidence.
    needsEvidenceToPickCause: true,
    rankedAs: 'client-request-failure',
    patterns: [/failed to wait for CRD \S+ to become ready/],
    meaning: 'A CRD that vCluster copied into the virtual cluster did not become active.',
    causes: [
      {
        title: 'The virtual cluster already has a CRD with these names',
        checkCommand: wrapInVclusterConnect('kubectl get crd'),
        outputIfConfirmed: 'The list contains a CRD of the same kind.',
        warningText: 'Deleting a CRD deletes all its objects.',
        steps: [{ text: 'Turn off the CRD in the tool that installed it, and let vCluster provide it.' }],
      },
    ],
  },
]
