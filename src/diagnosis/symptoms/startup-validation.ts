import { settingDiffersFrom, settingEquals, settingIsSet } from './shared-conditions.ts'
import type { Symptom } from './symptom.ts'

// The known messages that appear when the control plane rejects a setting at startup.

/**
 * Matches the prefix with which the vCluster CLI rejects values. The image of the control plane plays no part
 * in that.
 */
const writtenByCliPattern = /merge values: /

/** Matches the signs that the control plane wrote a message, and not the vCluster CLI. */
const writtenByControlPlanePattern = /parsing config bytes|"component": ?"vcluster"/

/**
 * Source: the code of vCluster.
 * @checked 2026-12-23
 */
export const startupValidationSymptoms: readonly Symptom[] = [
  // Source: vcluster pkg/config.
  {
    id: 'config-refused',
    rankedAs: 'startup-failure',
    // This is the fallback for all other messages of vCluster's checks at startup. The diagnosis recognises
    // them with a separate list of the messages in vCluster's code.
    patterns: [],
    meaning: 'A check at the start rejects the settings, so the control plane exits.',
    causes: [
      {
        title: 'The control plane rejects $SETTING',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: '$SETTING has the value in the message.',
        steps: [{ text: 'Correct the setting that the message names.', editsValuesFile: true }],
      },
    ],
  },
  // Source: pkg/config/parse.go.
  {
    id: 'config-unknown-field',
    rankedAs: 'startup-failure',
    patterns: [
      /parsing config bytes: .*unknown field "([^"]+)"/,
      /error unmarshaling JSON: while decoding JSON: json: unknown field "([^"]+)"/,
    ],
    meaning: 'vCluster does not know a key in its configuration.',
    causes: [
      {
        title: 'The image tag does not match the chart version',
        excludingPatterns: [writtenByCliPattern],
        requiredConditions: [settingIsSet('controlPlane.statefulSet.image.tag')],
        // A mismatch of versions explains the message only if some chart versions know the key and others do
        // not.
        isVersionMismatch: true,
        lintRuleId: 'image-tag-chart-skew',
        checkCommand:
          'kubectl get pods --selector=app=vcluster,release=$VC --output=jsonpath={.items[*].spec.containers[0].image} --namespace=$NS',
        outputIfConfirmed: 'The tag differs from the chart version.',
        steps: [
          {
            text: 'Remove the image tag from controlPlane.statefulSet.image: the image then follows the chart. For a chart from Git, correct the tag instead.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The file has a key that this version does not know',
        lintRuleId: 'value-key-unknown',
        checkCommand: 'helm show values vcluster --repo=https://charts.loft.sh --version=$VERSION',
        outputIfConfirmed: 'The setting is missing or is at another level.',
        steps: [{ text: 'Correct the setting that the message names.', editsValuesFile: true }],
      },
      {
        title: 'The vCluster CLI checks the values against its own version',
        excludingPatterns: [writtenByControlPlanePattern],
        isVersionMismatch: true,
        checkCommand: 'vcluster version',
        outputIfConfirmed: 'The version differs from that of the chart.',
        steps: [{ text: 'Use the CLI that has the version of the chart, or correct the setting.' }],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'central-admission',
    rankedAs: 'startup-failure',
    patterns: [/webhook client config was not valid/],
    meaning: 'A webhook for central admission is not valid.',
    causes: [
      {
        title: 'A central admission webhook is incomplete',
        suspectSettingPaths: ['policies.centralAdmission'],
        lintRuleId: 'central-admission',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'A webhook in policies.centralAdmission lacks its service, url or caBundle.',
        steps: [
          {
            text: 'Complete clientConfig: either url or service, with a valid caBundle.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'custom-resource-scope',
    rankedAs: 'startup-failure',
    patterns: [/unsupported scope \S+ for sync\.(toHost|fromHost)\.customResources/],
    meaning: 'A synced custom resource has the wrong scope.',
    causes: [
      {
        title: 'A cluster-wide resource is synced to the host cluster',
        suspectSettingPaths: ['sync.toHost.customResources'],
        lintRuleId: 'sync-customresources',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'sync.toHost.customResources contains the resource in the message.',
        steps: [
          { text: 'Use sync.fromHost.customResources for cluster-wide resources.', editsValuesFile: true },
        ],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'custom-resource-twice',
    rankedAs: 'startup-failure',
    patterns: [
      /exists in sync\.toHost\.customResources and sync\.fromHost\.customResources/,
      /integration is enabled but \S+ custom resource/,
      /used in both sync\.(toHost|fromHost)\.customResources/,
    ],
    meaning: 'The same custom resource is configured twice.',
    causes: [
      {
        title: 'An integration or the other direction already syncs the resource',
        suspectSettingPaths: ['sync.toHost.customResources', 'sync.fromHost.customResources', 'integrations'],
        lintRuleId: 'sync-customresources',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'The resource appears in customResources and in another place.',
        steps: [{ text: 'Remove the entry from customResources.', editsValuesFile: true }],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'disruption-budget-both',
    rankedAs: 'startup-failure',
    patterns: [/minAvailable and maxUnavailable cannot be used together/],
    meaning: 'A disruption budget takes only one of minAvailable and maxUnavailable.',
    causes: [
      {
        title: 'Both numbers are set',
        suspectSettingPaths: ['controlPlane.advanced.podDisruptionBudget'],
        lintRuleId: 'pdb-both',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'podDisruptionBudget has minAvailable and maxUnavailable.',
        steps: [{ text: 'Remove minAvailable, and keep maxUnavailable.', editsValuesFile: true }],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'export-server',
    rankedAs: 'startup-failure',
    patterns: [/exportKubeConfig\.Server has to be set to a valid URL/],
    meaning: 'The address for exported kubeconfigs is not a URL.',
    causes: [
      {
        title: 'exportKubeConfig.server lacks https://',
        requiredConditions: [settingIsSet('exportKubeConfig.server')],
        lintRuleId: 'export-server-scheme',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'exportKubeConfig.server begins with the host name.',
        steps: [{ text: 'Add https:// before the host name.', editsValuesFile: true }],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'namespace-mapping',
    rankedAs: 'startup-failure',
    patterns: [
      /mismatched wildcard '\*' usage/,
      /conflicts with control plane namespace/,
      /duplicate (virtual|host) namespace '[^']+' found in mappings/,
    ],
    meaning: 'A mapping of namespaces is not valid.',
    causes: [
      {
        title: 'A namespace is mapped twice, or * is used on one side only',
        suspectSettingPaths: ['sync.toHost.namespaces.mappings'],
        lintRuleId: 'sync-namespaces',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'sync.toHost.namespaces.mappings has the entry in the message.',
        steps: [
          {
            text: 'Map each namespace once, not to the namespace of the control plane, and use * on both sides or on none.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'priorityclasses-both',
    rankedAs: 'startup-failure',
    patterns: [/cannot sync priorityclasses to and from host at the same time/],
    meaning: 'Priority classes can be synced in one direction only.',
    causes: [
      {
        title: 'Priority classes are synced in both directions',
        requiredConditions: [
          settingEquals('sync.toHost.priorityClasses.enabled', true),
          settingEquals('sync.fromHost.priorityClasses.enabled', true),
        ],
        lintRuleId: 'sync-priorityclass-both',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'sync.toHost.priorityClasses and sync.fromHost.priorityClasses are enabled.',
        steps: [{ text: 'Disable one of them.', editsValuesFile: true }],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'private-nodes-conflict',
    rankedAs: 'startup-failure',
    // The second pattern is a plain-text copy of a part of the first. It finds the message if a terminal has
    // wrapped it over several lines. Across lines, the diagnosis may search only for plain text, because
    // other patterns could connect unrelated lines.
    patterns: [/is (not|only) supported in private nodes mode/, /is not supported in private nodes mode/],
    meaning: 'This setting does not work together with private nodes.',
    causes: [
      {
        title: 'Private nodes and a feature for shared nodes are both enabled',
        requiredConditions: [settingIsSet('privateNodes.enabled')],
        lintRuleId: 'private-nodes-conflict',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'privateNodes.enabled is true, and the setting in the message is set.',
        steps: [
          {
            text: 'Disable the named feature. Install tools such as metrics-server inside the virtual cluster instead.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'pss-value',
    rankedAs: 'startup-failure',
    patterns: [/invalid argument enforce-pod-security-standard=/],
    meaning: 'The Pod Security Standard is not valid.',
    causes: [
      {
        title: 'policies.podSecurityStandard is misspelled',
        requiredConditions: [settingIsSet('policies.podSecurityStandard')],
        lintRuleId: 'pss-value',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'The value is not privileged, baseline or restricted.',
        steps: [{ text: 'Use one of these three words in lowercase.', editsValuesFile: true }],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'scheduler-needs-nodes',
    rankedAs: 'startup-failure',
    patterns: [/sync\.fromHost\.nodes\.enabled is false, but required/],
    meaning: 'The virtual scheduler needs real nodes.',
    causes: [
      {
        title: 'The virtual scheduler is enabled without synced nodes',
        requiredConditions: [settingDiffersFrom('sync.fromHost.nodes.enabled', true)],
        lintRuleId: 'scheduler-needs-nodes',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'sync.fromHost.nodes.enabled is not true.',
        steps: [
          {
            text: 'Set sync.fromHost.nodes.enabled to true, which needs a ClusterRole, or disable the virtual scheduler.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'snapshot-pair',
    rankedAs: 'startup-failure',
    patterns: [/when syncing volume snapshots/],
    meaning: 'Volume snapshots and their contents must be synced together.',
    causes: [
      {
        title: 'Only one of the two settings is enabled',
        suspectSettingPaths: ['sync.toHost.volumeSnapshots', 'sync.toHost.volumeSnapshotContents'],
        lintRuleId: 'volume-snapshot-pair',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'volumeSnapshots and volumeSnapshotContents differ.',
        steps: [{ text: 'Enable both, or disable both.', editsValuesFile: true }],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'storageclasses-both',
    rankedAs: 'startup-failure',
    patterns: [/cannot enable both sync\.fromHost\.storageClasses/],
    meaning: 'Storage classes can be synced in one direction only.',
    causes: [
      {
        title: 'Storage classes are synced in both directions',
        requiredConditions: [
          settingEquals('sync.toHost.storageClasses.enabled', true),
          settingEquals('sync.fromHost.storageClasses.enabled', true),
        ],
        lintRuleId: 'sync-storageclass-both',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'sync.toHost.storageClasses and sync.fromHost.storageClasses are enabled.',
        steps: [
          {
            text: 'Keep sync.fromHost.storageClasses, unless tenants must create classes.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'sync-mapping',
    rankedAs: 'startup-failure',
    patterns: [
      /mappings are empty/,
      /mappings has (key|value|key:value pair)( \S+)? ?(in invalid format|in invalid)/,
      /selector\.mappings parsed \S+/,
    ],
    meaning: 'A mapping for objects of the host cluster is not valid.',
    causes: [
      {
        title: 'A mapping is not written as NAMESPACE/NAME',
        suspectSettingPaths: ['sync.fromHost.configMaps.mappings', 'sync.fromHost.secrets.mappings'],
        lintRuleId: 'sync-mappings',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'A key or value in the mappings lacks the slash.',
        steps: [
          {
            text: 'Use "host-namespace/name": "tenant-namespace/name". For all objects, end both sides with /*.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'sync-patches',
    rankedAs: 'startup-failure',
    patterns: [/(can only use|need to use) one of: expression, labels or reference/, /have the same path/],
    meaning: 'A patch for synced objects is not valid.',
    causes: [
      {
        title: 'A patch combines several actions, or has none',
        suspectSettingPaths: ['sync.toHost'],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed:
          'A patch does not have exactly one of expression, labels and reference, or a path appears twice.',
        steps: [{ text: 'Use exactly one of them for each path.', editsValuesFile: true }],
      },
    ],
  },
  // Source: pkg/config/validation.go.
  {
    id: 'two-distros',
    rankedAs: 'startup-failure',
    patterns: [/only one distribution can be enabled/],
    meaning: 'Two Kubernetes distributions are enabled.',
    causes: [
      {
        title: 'More than one distribution is enabled',
        suspectSettingPaths: ['controlPlane.distro'],
        lintRuleId: 'distro-multiple',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'controlPlane.distro enables several entries.',
        steps: [{ text: 'Keep the distribution that the running cluster uses.', editsValuesFile: true }],
      },
    ],
  },
]
