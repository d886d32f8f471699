import { isObject, type JsonObject, asList } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { buildSetOrUnsetEdit, hasEtcdPods, sinceVersion, getDottedValue } from '../../form/conditions.ts'
import { countComponentReplicas, claimsDataVolumes, existingClaimLens } from '../../form/components.ts'
import { toRow } from '../../form/field.ts'
import type {
  ConfigCondition,
  FieldEntry,
  FieldGroup,
  FormRow,
  QuestionEntry,
  Step,
} from '../../form/step.ts'
import { suggestStorageClassNames } from '../../form/suggest.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { backupsGroup } from './backups.ts'

// The form of the Persistence step: the volumes of etcd and the control plane, and backups.

const controlPlane = 'controlPlane.statefulSet.persistence'
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence'

const claimEnabledPath = `${controlPlane}.volumeClaim.enabled`
const dataVolumePath = `${controlPlane}.dataVolume`

/** Builds the row with size, storage class and retention of the volumes that a component claims. */
const buildClaimRow = (persistence: string, when: ConfigCondition): FormRow => ({
  title: 'Volume claim',
  when,
  entries: [
    {
      path: `${persistence}.volumeClaim.size`,
      title: 'Size',
      help: 'Can be expanded later, but never shrunk.',
      format: 'quantity',
    },
    {
      path: `${persistence}.volumeClaim.storageClass`,
      title: 'Storage class',
      help: 'Must exist on the host cluster. Cannot be changed later.',
      format: 'dns-subdomain',
      suggestions: suggestStorageClassNames,
    },
    {
      path: `${persistence}.volumeClaim.retentionPolicy`,
      title: 'Retention policy',
      help: 'Whether the data is kept after an uninstall.',
      options: ['Retain', 'Delete'],
    },
  ],
})

const describeVolumeCount =
  (part: 'etcd' | 'controlPlane', claimsVolumes: ConfigCondition): NonNullable<FieldGroup['note']> =>
  (config, view) => {
    if (!claimsVolumes(config, view)) return t`no new volume`
    const count = countComponentReplicas(view.effective, part)
    return count === 1 ? t`1 volume` : t`${count} volumes`
  }

const hasEtcdDisks: ConfigCondition = (_, { effective }) =>
  getDottedValue(effective, `${etcd}.volumeClaim.enabled`) !== false

const hasExistingClaim = (effective: JsonObject): boolean =>
  asList(getDottedValue(effective, dataVolumePath)).some(
    (item) => isObject(item) && item['name'] === 'data' && 'persistentVolumeClaim' in item,
  )

/**
 * Returns the answer to "Persistent volume", or null if `volumeClaim.enabled` has a value that no answer
 * writes.
 */
function readVolumeAnswer(effective: JsonObject): string | null {
  const value = getDottedValue(effective, claimEnabledPath)
  if (value === false) return hasExistingClaim(effective) ? 'existing' : 'none'
  if (value === true) return 'new'
  return value === 'auto' ? 'auto' : null
}

const volumeQuestion: QuestionEntry = {
  questionId: 'volume',
  paths: [claimEnabledPath, dataVolumePath],
  title: 'Persistent volume',
  help: '',
  answers: () => [
    { value: 'auto', title: t`If needed` },
    { value: 'new', title: t`New` },
    { value: 'existing', title: t`Existing claim` },
    { value: 'none', title: t`None` },
  ],
  read: ({ view }) => readVolumeAnswer(view.effective),
  applyAnswer: ({ view: { effective } }, answer) => {
    const volumes = getDottedValue(effective, dataVolumePath)
    // The chart ignores an existing claim if it also claims a new volume.
    const enabledEdit = buildSetOrUnsetEdit(
      claimEnabledPath,
      answer === 'auto' ? undefined : answer === 'new',
    )
    if (answer !== 'existing')
      return hasExistingClaim(effective)
        ? [enabledEdit, buildSetOrUnsetEdit(dataVolumePath, undefined)]
        : [enabledEdit]
    // Writing the current name back adds the volume if it is missing, and keeps the name if it has one.
    return [
      enabledEdit,
      buildSetOrUnsetEdit(dataVolumePath, existingClaimLens.write(volumes, existingClaimLens.read(volumes))),
    ]
  },
}

const usesExistingClaim: ConfigCondition = (_, { effective }) => hasExistingClaim(effective)

const volumeRow: FormRow = {
  title: 'Persistent volume',
  entries: [volumeQuestion],
  note: (config, view) => {
    if (claimsDataVolumes(config, view)) return t`Each replica gets its own volume.`
    if (usesExistingClaim(config, view)) return t`An existing claim works only with a single replica.`
    return readVolumeAnswer(view.effective) === 'auto'
      ? t`This backing store does not need one.`
      : t`Files in the pod are lost when it is deleted.`
  },
  followUpEntries: [
    {
      path: claimEnabledPath,
      title: 'Persistent volume',
      help: 'Without one, SQLite loses its data with the pod.',
      options: ['auto', 'true', 'false'],
      when: (_, { effective }) => readVolumeAnswer(effective) === null,
    },
    {
      path: dataVolumePath,
      title: 'Claim name',
      help: 'A claim in the same namespace.',
      format: 'dns-subdomain',
      example: 'my-existing-pvc',
      lens: existingClaimLens,
      when: usesExistingClaim,
    },
  ],
}

const defineAccessModesField = (
  persistence: string,
  title: string,
  help: string,
  when?: ConfigCondition,
): FieldEntry => ({
  path: `${persistence}.volumeClaim.accessModes`,
  title,
  help,
  options: ['ReadWriteOnce', 'ReadWriteOncePod', 'ReadWriteMany'],
  example: yamlExamples.accessModes,
  ...(when && { when }),
})

const defineClaimTemplatesField = (
  persistence: string,
  title: string,
  when?: ConfigCondition,
): FieldEntry => ({
  path: `${persistence}.volumeClaimTemplates`,
  title,
  help: 'One must be named "data". Replaces the volume above.',
  example: yamlExamples.volumeClaimTemplates,
  ...(when && { when }),
})

const extraVolumeFields: readonly FieldEntry[] = [
  {
    path: `${controlPlane}.addVolumes`,
    title: 'Control-plane volumes',
    help: 'For example, Secrets with certificates.',
    example: yamlExamples.volumes,
    isTemplateWhen: sinceVersion('0.22'),
  },
  {
    path: `${controlPlane}.addVolumeMounts`,
    title: 'Control-plane mounts',
    help: 'Each name must match a volume.',
    example: yamlExamples.volumeMounts,
  },
  {
    path: `${etcd}.addVolumes`,
    title: 'etcd volumes',
    help: 'The names data and certs are reserved.',
    example: yamlExamples.volumes,
    when: hasEtcdPods,
  },
  {
    path: `${etcd}.addVolumeMounts`,
    title: 'etcd mounts',
    help: 'Each name must match a volume.',
    example: yamlExamples.volumeMounts,
    when: hasEtcdPods,
  },
]

export const persistenceStep: Step = {
  id: 'persistence',
  groups: [
    {
      title: 'etcd',
      when: hasEtcdPods,
      note: describeVolumeCount('etcd', hasEtcdDisks),
      rows: [
        toRow({
          path: `${etcd}.volumeClaim.enabled`,
          title: 'Persistent volume',
          help: 'Keeps the data, so that a recreated member can rejoin.',
        }),
        buildClaimRow(etcd, hasEtcdDisks),
      ],
    },
    {
      title: 'Control plane',
      note: describeVolumeCount('controlPlane', claimsDataVolumes),
      rows: [volumeRow, buildClaimRow(controlPlane, claimsDataVolumes)],
    },
    backupsGroup,
    {
      title: 'Rarely needed',
      isTitleHidden: true,
      collapsibleSections: [
        {
          title: 'Access modes and claim templates',
          entries: [
            defineAccessModesField(etcd, 'etcd access modes', 'Use ReadWriteOnce.', hasEtcdPods),
            defineAccessModesField(
              controlPlane,
              'Control-plane access modes',
              'Shared modes are slower and have no benefit here.',
            ),
            defineClaimTemplatesField(etcd, 'etcd claim templates', hasEtcdPods),
            defineClaimTemplatesField(controlPlane, 'Control-plane claim templates'),
          ],
        },
        {
          title: 'Extra volumes and mounts',
          entries: [
            ...extraVolumeFields,
            {
              path: dataVolumePath,
              title: 'Data volume',
              help: 'Used only if no new volume is claimed above.',
              example: yamlExamples.dataVolume,
            },
            {
              path: `${controlPlane}.binariesVolume`,
              title: 'Binaries volume',
              help: 'Holds the Kubernetes binaries. The pod needs it to start.',
              example: yamlExamples.binariesVolume,
            },
          ],
        },
      ],
    },
  ],
}
