import { installerAndClientSources, settingEquals } from '../shared-conditions.ts'
import type { Symptom } from '../symptom.ts'

// The known messages that appear when Helm or the chart rejects the values.

/** Top-level keys that are typical of the values for vCluster 0.19 and earlier. */
const legacyKeys = [
  'syncer',
  'vcluster',
  'isolation',
  'multiNamespaceMode',
  'serviceCIDR',
  'enableHA',
  'fallbackHostDns',
  'mapServices',
  'api',
  'controller',
  'etcd',
  'storage',
  'defaultImageRegistry',
]

const legacyKeyAlternatives = legacyKeys.join('|')

/** Matches `additional properties 'syncer', 'isolation' not allowed`. */
const legacyKeyInListPattern = new RegExp(
  `additional properties .*'(${legacyKeyAlternatives})'.* not allowed`,
)

/** Matches `- (root): Additional property syncer is not allowed`. */
const singleLegacyKeyPattern = new RegExp(
  String.raw`- \(root\): Additional property (${legacyKeyAlternatives}) is not allowed`,
)

/** Match the two wordings in which Helm's check of the schema rejects a legacy key. */
const legacyKeyRejectedPatterns = [legacyKeyInListPattern, singleLegacyKeyPattern]

/** Matches an error in the output of a template: `YAML parse error on vcluster/templates/`. */
const invalidTemplateOutputPattern = /YAML parse error on \S+\/templates\//

/**
 * Source: the code of Helm and of the chart.
 * @checked 2026-12-23
 */
export const helmRejectsValuesSymptoms: readonly Symptom[] = [
  // Source: vcluster issue 1179.
  {
    id: 'manifest-invalid',
    rankedAs: 'rejected-input',
    onlyFromSources: installerAndClientSources,
    alsoOccursWithoutVcluster: true,
    patterns: [
      /error validating "[^"]*": error validating data/,
      /ValidationError\(\w+/,
      /strict decoding error: unknown field/,
    ],
    meaning:
      'The chart produced an object that Kubernetes rejects, because a setting has the wrong structure.',
    causes: [
      {
        title: 'A field is misspelled or at the wrong level',
        suspectSettingPaths: [
          'controlPlane.statefulSet.security.containerSecurityContext',
          'controlPlane.statefulSet.scheduling.affinity',
          'controlPlane.service.spec',
        ],
        lintRuleId: 'securitycontext-level',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'The field in the message is below securityContext, affinity or a Service spec.',
        steps: [
          {
            text: 'Correct the field that the message names. The chart passes these sections to Kubernetes unchanged.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: v0.20.6 pkg/cli/create_helm.go; chart/values.schema.json.
  {
    id: 'old-values-format',
    rankedAs: 'rejected-input',
    patterns: [...legacyKeyRejectedPatterns, /using pre-v0\.20 formatting/],
    meaning: 'These values are for vCluster 0.19 or earlier. Charts since 0.20 have another structure.',
    causes: [
      {
        title: 'The values file is older than the chart',
        suspectSettingPaths: legacyKeys,
        lintRuleId: 'legacy-values-format',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'The values contain syncer, vcluster, isolation or other keys from the message.',
        warningText:
          'Do not remove keys until Helm accepts the file: the cluster could start empty on another backing store.',
        steps: [
          {
            text: 'Convert the file, or open it in vCluster Wizard.',
            commands: ['vcluster-wizard convert old-values.yaml'],
          },
          { text: 'Compare the backing store and persistence of both files before you upgrade.' },
        ],
      },
      {
        title: 'The values are at the wrong level for a parent chart',
        checkCommand: 'helm show chart .',
        outputIfConfirmed: 'vcluster is listed under "dependencies".',
        steps: [
          {
            text: 'In a parent chart, put the settings below the name of the dependency. Without one, remove that level.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: chart/templates/_backingstore.tpl.
  {
    id: 'two-backing-stores',
    rankedAs: 'rejected-input',
    patterns: [/you can only enable one backingStore at the same time/],
    meaning: 'Two backing stores are enabled, and the chart accepts only one.',
    causes: [
      {
        title: 'More than one backing store is enabled',
        suspectSettingPaths: ['controlPlane.backingStore'],
        lintRuleId: 'store-multiple',
        checkCommand:
          'kubectl get secret/vc-config-$VC --output=jsonpath={.metadata.annotations.vcluster\\.loft\\.sh/store} --namespace=$NS',
        outputIfConfirmed: 'The answer is the backing store with your data.',
        warningText: 'Do not choose by trial: on another backing store, the cluster starts empty.',
        steps: [
          {
            text: 'Keep this backing store enabled, and disable the others. Do not pass --reuse-values: it brings the old setting back.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: chart/values.schema.json.
  {
    id: 'unknown-setting',
    rankedAs: 'rejected-input',
    patterns: [/additional properties '[^']+'.* not allowed/, /Additional property \S+ is not allowed/],
    meaning: 'The values contain a setting that this chart version does not have, so Helm changed nothing.',
    causes: [
      {
        title: 'A setting is misspelled or at the wrong level',
        lintRuleId: 'value-key-unknown',
        checkCommand: 'helm show values vcluster --repo=https://charts.loft.sh --version=$VERSION',
        outputIfConfirmed: 'The setting is missing or is at another level.',
        steps: [
          {
            text: 'Correct the name or the indentation. The message names the place where Helm found it.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'Another chart version has this setting',
        // This flag makes the diagnosis look up the setting that the message names. The cause is likely if
        // only some chart versions have that setting, and is ruled out if all or none have it.
        isVersionMismatch: true,
        checkCommand: 'helm list --namespace=$NS',
        outputIfConfirmed: 'CHART is outside the versions that have the setting.',
        steps: [
          { text: 'Use a chart version that has the setting, or remove the setting.', editsValuesFile: true },
        ],
      },
      {
        // This is the general form of the cause above. It stays possible whatever that look-up finds.
        title: 'The chart version does not match the values file',
        lintRuleId: 'value-key-removed-on-upgrade',
        checkCommand: 'helm list --namespace=$NS',
        outputIfConfirmed: 'CHART is older or newer than the version that the file was written for.',
        warningText: 'Do not upgrade the chart only to make a setting valid.',
        steps: [
          {
            text: 'Set --version to the chart that the file was written for, or replace the removed setting.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The chart no longer supports k3s or k0s',
        supportingPatterns: [/'k3s'/, /'k0s'/, /property k[30]s/],
        supportingConditions: [settingEquals('controlPlane.distro.k3s.enabled', true)],
        suspectSettingPaths: ['controlPlane.distro.k3s', 'controlPlane.distro.k0s'],
        lintRuleId: 'distro-k3s',
        checkCommand: 'helm list --namespace=$NS',
        outputIfConfirmed: 'CHART shows the version that still runs.',
        warningText: 'Do not go to 0.33 or later with k3s: these versions cannot convert the data.',
        steps: [
          {
            text: 'Stay on the current chart, and change controlPlane.distro from k3s to k8s first. Charts 0.25 to 0.32 convert the data.',
            editsValuesFile: true,
          },
          { text: 'Upgrade further when the control plane runs on k8s.' },
        ],
      },
    ],
  },
  // Source: v0.36.1 chart/templates/_validate.tpl.
  {
    id: 'volume-snapshot-settings-removed',
    rankedAs: 'rejected-input',
    patterns: [/was removed in 0\.36\.0 and is no longer supported/],
    meaning: 'This chart rejects a setting for volume snapshots.',
    causes: [
      {
        title: 'The values still configure volume snapshots',
        suspectSettingPaths: [
          'sync.toHost.volumeSnapshots',
          'sync.toHost.volumeSnapshotContents',
          'sync.fromHost.volumeSnapshotClasses',
          'deploy.volumeSnapshotController',
          'rbac.enableVolumeSnapshotRules',
        ],
        lintRuleId: 'volume-snapshot-keys-removed',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'The output contains the setting in the message.',
        warningText:
          'Check your backups before you upgrade: from 0.36 on, snapshots of the cluster do not include volumes.',
        steps: [
          {
            text: 'To keep a setting below sync or rbac, use chart 0.36.2 or later. Otherwise, remove the named setting, even if it is false.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: chart/values.schema.json.
  {
    id: 'wrong-type',
    rankedAs: 'rejected-input',
    patterns: [
      /got (string|number|integer|boolean|object|array|null), want /,
      /Invalid type\. Expected: \w+, given: \w+/,
    ],
    meaning: 'A setting has the wrong type, such as text where the chart expects a number.',
    causes: [
      {
        title: 'A number or a switch is written as text',
        supportingPatterns: [
          /got string, want (?:number|integer|boolean)|Expected: (?:number|integer|boolean), given: string/,
        ],
        lintRuleId: 'value-refused',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'The value in the message is in quotes.',
        steps: [
          {
            text: 'Remove the quotes around numbers, true and false. On the command line, use --set instead of --set-string.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The value has another type than the chart expects',
        lintRuleId: 'value-refused',
        checkCommand: 'vcluster-wizard lint --file=vcluster.yaml',
        steps: [{ text: 'Write the value with the type that the message expects.', editsValuesFile: true }],
      },
    ],
  },
  // Source: observed when running Helm 4.1.4.
  {
    id: 'yaml-broken',
    rankedAs: 'rejected-input',
    onlyFromSources: installerAndClientSources,
    alsoOccursWithoutVcluster: true,
    patterns: [
      /error converting YAML to JSON/,
      /failed to parse \S+: (cannot unmarshal yaml|error)/,
      /yaml: line \d+: (did not find expected|mapping values are not allowed|found character that cannot start|could not find expected)/,
    ],
    meaning: 'A file is not valid YAML.',
    causes: [
      {
        title: 'Indentation, a quote or a bracket is wrong',
        excludingPatterns: [invalidTemplateOutputPattern],
        lintRuleId: 'values-unreadable',
        checkCommand: 'vcluster-wizard lint --file=vcluster.yaml',
        outputIfConfirmed: 'The first line of the output names the place.',
        steps: [
          {
            text: 'Correct the line in the message. The mistake is often one line earlier.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title:
          'A template of the chart makes invalid YAML from these values. The line is not one of your file',
        supportingPatterns: [invalidTemplateOutputPattern],
        checkCommand: 'vcluster-wizard lint --file=vcluster.yaml',
      },
    ],
  },
  // Source: vcluster issue 3394.
  {
    id: 'auto-nodes-list',
    rankedAs: 'rejected-input',
    patterns: [/cannot unmarshal (?:object|array) into Go struct field \S*privateNodes\.autoNodes/],
    meaning: 'privateNodes.autoNodes has the form of another version.',
    causes: [
      {
        title: 'privateNodes.autoNodes is a map in 0.28 and 0.29, and a list from 0.30 on',
        suspectSettingPaths: ['privateNodes.autoNodes'],
        checkCommand: 'helm list --namespace=$NS',
        outputIfConfirmed: 'CHART shows the version.',
        steps: [
          {
            text: 'Write privateNodes.autoNodes as a list: one entry with provider and its pools.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: chart/templates/_exportKubeConfig.tpl.
  {
    id: 'kubeconfig-secrets-both',
    rankedAs: 'rejected-input',
    patterns: [
      /exportKubeConfig\.[sS]ecret and exportKubeConfig\.[aA]dditionalSecrets cannot be set at the same time/,
      /additional secret must have name and\/or namespace set/,
    ],
    meaning: 'The settings for exported kubeconfig Secrets contradict each other.',
    causes: [
      {
        title: 'Two settings define the kubeconfig Secret',
        suspectSettingPaths: ['exportKubeConfig.secret', 'exportKubeConfig.additionalSecrets'],
        lintRuleId: 'export-secret-conflict',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed:
          'exportKubeConfig has "secret" and "additionalSecrets", or an entry without a name.',
        steps: [
          {
            text: 'Move the Secret to exportKubeConfig.additionalSecrets, and remove exportKubeConfig.secret.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster issue 1057.
  {
    id: 'template-failed',
    rankedAs: 'rejected-input',
    patterns: [
      /nil pointer evaluating interface/,
      /error calling (include|tpl|toYaml|range|index|merge)/,
      /range can't iterate over/,
    ],
    meaning: 'A template of the chart stopped, because a setting is empty or has the wrong structure.',
    causes: [
      {
        title: '--reuse-values keeps the old chart defaults',
        supportingPatterns: [/--reuse-values/],
        supportingPatternStrength: 'very-strong',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'Only your own settings are listed.',
        warningText: 'Do not use --reuse-values with a newer chart: its new sections are then missing.',
        steps: [{ text: 'Upgrade with your values file and without --reuse-values.', editsValuesFile: true }],
      },
      {
        title: 'A section of the values is null or text',
        lintRuleId: 'chart-refuses',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'The section in the message is null, or has text instead of fields.',
        steps: [
          {
            text: 'Remove the empty section, so that the chart defaults apply, or complete it.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
]
