import {
  isObject,
  type JsonObject,
  asList,
  type Edit,
  isStoreInsideControlPlane,
  judgeStoreDisk,
  describeClassToCreate,
  offersClassManifest,
  isNewInstallation,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { buildSetOrUnsetEdit, hasEtcdPods, sinceVersion, getDottedValue } from '../../form/conditions.ts'
import {
  countComponentReplicas,
  usesDataClaimTemplate,
  existingClaimLens,
} from '../../form/pod-components.ts'
import { toRow } from '../../form/field.ts'
import type {
  ConfigCondition,
  FieldEntry,
  FieldGroup,
  FormRow,
  QuestionEntry,
  Step,
  ConfigWithView,
  DescribedState,
} from '../../form/step.ts'
import { suggestStorageClassNames } from '../../form/suggest.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { backupsGroup } from './backups.ts'

// The form of the Persistence step: the volumes of etcd and the control plane, and backups.

const controlPlanePersistencePath = 'controlPlane.statefulSet.persistence'
const etcdPersistencePath = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence'

const claimEnabledPath = `${controlPlanePersistencePath}.volumeClaim.enabled`
const dataVolumePath = `${controlPlanePersistencePath}.dataVolume`

/** Defines the row with size, storage class and retention of the volumes that a component claims. */
const defineClaimRow = (persistencePath: string, when: ConfigCondition): FormRow => ({
  title: 'Volume claim',
  when,
  entries: [
    {
      path: `${persistencePath}.volumeClaim.size`,
      title: 'Size',
      help: 'Can be expanded later, but never shrunk.',
      format: 'quantity',
    },
    {
      path: `${persistencePath}.volumeClaim.storageClass`,
      title: 'Storage class',
      help:
        persistencePath === etcdPersistencePath
          ? 'Must exist on the host. No upgrade can change it later.'
          : 'Must exist on the host cluster. Cannot be changed later.',
      format: 'dns-subdomain',
      suggestions: suggestStorageClassNames,
      describeValue: (state) =>
        [describeMissingClass(state, persistencePath), describeStoreDisk(state, persistencePath)]
          .filter(Boolean)
          .join(' ') || null,
    },
    {
      path: `${persistencePath}.volumeClaim.retentionPolicy`,
      title: 'Retention policy',
      help: 'Whether the volume is kept after "helm uninstall".',
      options: ['Retain', 'Delete'],
      describeValue: ({ view }) =>
        getDottedValue(view.effectiveValues, `${persistencePath}.volumeClaim.retentionPolicy`) === 'Delete'
          ? null
          : t`"vcluster delete" keeps it only with --keep-pvc.`,
    },
  ],
})

/** A running virtual cluster has its class. For a new volume there, Apply offers the commands. */
function describeMissingClass({ config, view }: DescribedState, persistencePath: string): string | null {
  if (!isNewInstallation(config)) return null
  const className = getDottedValue(view.effectiveValues, `${persistencePath}.volumeClaim.storageClass`)
  const check = view.manualHostChecks
    ?.filter(offersClassManifest)
    .find(({ requiredObject }) => requiredObject.name === className)
  return check ? describeClassToCreate(check) : null
}

/** Returns null if the backing store is not on the volume of this component. */
function describeStoreDisk(
  { config: { cluster, host }, view }: ConfigWithView,
  persistencePath: string,
): string | null {
  const disk = judgeStoreDisk({
    values: view.effectiveValues,
    topology: view.topology,
    cluster,
    ...(host && !host.isVirtual && { host }),
  })
  const isOfField = disk?.classSetting.path.join('.') === `${persistencePath}.volumeClaim.storageClass`
  return isOfField ? disk.description : null
}

/** Creates the function for the note of a group, which says how many volumes the component claims. */
const createVolumeCountNote =
  (component: 'etcd' | 'controlPlane', claimsVolumes: ConfigCondition): NonNullable<FieldGroup['note']> =>
  (config, view) => {
    if (!claimsVolumes(config, view)) return t`no new volume`
    const count = countComponentReplicas(view.effectiveValues, component)
    return count === 1 ? t`1 volume` : t`${count} volumes`
  }

const claimsEtcdVolumes: ConfigCondition = (_, { effectiveValues }) =>
  getDottedValue(effectiveValues, `${etcdPersistencePath}.volumeClaim.enabled`) !== false

const hasExistingClaim = (effectiveValues: JsonObject): boolean =>
  asList(getDottedValue(effectiveValues, dataVolumePath)).some(
    (item) => isObject(item) && item['name'] === 'data' && 'persistentVolumeClaim' in item,
  )

/**
 * Returns the answer to "Persistent volume", or null if `volumeClaim.enabled` has a value that no answer
 * writes.
 */
function readVolumeAnswer(effectiveValues: JsonObject): string | null {
  const value = getDottedValue(effectiveValues, claimEnabledPath)
  if (value === false) return hasExistingClaim(effectiveValues) ? 'existing' : 'none'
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
  read: ({ view }) => readVolumeAnswer(view.effectiveValues),
  applyAnswer: ({ view }, answer) => [
    buildClaimEnabledEdit(answer),
    ...buildDataVolumeEdits(view.effectiveValues, answer),
  ],
}

function buildClaimEnabledEdit(answer: string): Edit {
  // `auto` is the chart default, so the setting is removed.
  if (answer === 'auto') return buildSetOrUnsetEdit(claimEnabledPath, undefined)
  // The answer `existing` turns it off too, because the chart ignores an existing claim if it also claims a
  // new volume.
  const shouldClaimVolume = answer === 'new'
  return buildSetOrUnsetEdit(claimEnabledPath, shouldClaimVolume)
}

/** The answer `existing` adds the volume for an existing claim, and any other answer removes it. */
function buildDataVolumeEdits(effectiveValues: JsonObject, answer: string): readonly Edit[] {
  if (answer !== 'existing')
    return hasExistingClaim(effectiveValues) ? [buildSetOrUnsetEdit(dataVolumePath, undefined)] : []
  const volumes = getDottedValue(effectiveValues, dataVolumePath)
  const claimName = existingClaimLens.read(volumes)
  // `write` adds the volume `data` to the list if it is missing. If `claimName` is undefined, the page then
  // asks the user for the name.
  const volumesWithClaim = existingClaimLens.write(volumes, claimName)
  return [buildSetOrUnsetEdit(dataVolumePath, volumesWithClaim)]
}

const volumeRow: FormRow = {
  title: 'Persistent volume',
  entries: [volumeQuestion],
  note: (config, view) => {
    if (usesDataClaimTemplate(config, view)) return t`Each replica gets its own volume.`
    if (hasExistingClaim(view.effectiveValues)) return t`An existing claim works only with a single replica.`
    return readVolumeAnswer(view.effectiveValues) === 'auto'
      ? t`This backing store does not need one.`
      : t`Files in the pod are lost when it is deleted.`
  },
  followUpEntries: [
    // If the setting has a value that no answer stands for, this field lets the user correct it.
    {
      path: claimEnabledPath,
      title: 'Persistent volume',
      help: 'Without one, SQLite loses its data with the pod.',
      options: ['auto', 'true', 'false'],
      when: (_, { effectiveValues }) => readVolumeAnswer(effectiveValues) === null,
    },
    {
      path: dataVolumePath,
      title: 'Claim name',
      help: 'A claim in the same namespace.',
      format: 'dns-subdomain',
      example: 'my-existing-pvc',
      lens: existingClaimLens,
      when: (_, { effectiveValues }) => hasExistingClaim(effectiveValues),
    },
  ],
}

/** The properties in which a field for etcd differs from the same field for the control plane. */
type ComponentProperties = Pick<FieldEntry, 'title' | 'help' | 'when'>

const defineAccessModesField = (persistencePath: string, properties: ComponentProperties): FieldEntry => ({
  path: `${persistencePath}.volumeClaim.accessModes`,
  ...properties,
  options: ['ReadWriteOnce', 'ReadWriteOncePod', 'ReadWriteMany'],
  example: yamlExamples.accessModes,
})

const defineClaimTemplatesField = (
  persistencePath: string,
  properties: Omit<ComponentProperties, 'help'>,
): FieldEntry => ({
  path: `${persistencePath}.volumeClaimTemplates`,
  ...properties,
  help: 'One must be named "data". Replaces the volume above.',
  example: yamlExamples.volumeClaimTemplates,
})

const extraVolumeFields: readonly FieldEntry[] = [
  {
    path: `${controlPlanePersistencePath}.addVolumes`,
    title: 'Control-plane volumes',
    help: 'For example, Secrets with certificates.',
    example: yamlExamples.volumes,
    isGoTemplateWhen: sinceVersion('0.22'),
  },
  {
    path: `${controlPlanePersistencePath}.addVolumeMounts`,
    title: 'Control-plane mounts',
    help: 'Each name must match a volume.',
    example: yamlExamples.volumeMounts,
  },
  {
    path: `${etcdPersistencePath}.addVolumes`,
    title: 'etcd volumes',
    help: 'The names data and certs are reserved.',
    example: yamlExamples.volumes,
    when: hasEtcdPods,
  },
  {
    path: `${etcdPersistencePath}.addVolumeMounts`,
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
      note: createVolumeCountNote('etcd', claimsEtcdVolumes),
      rows: [
        toRow({
          path: `${etcdPersistencePath}.volumeClaim.enabled`,
          title: 'Persistent volume',
          help: 'Keeps the data, so that a recreated member can rejoin.',
        }),
        defineClaimRow(etcdPersistencePath, claimsEtcdVolumes),
      ],
    },
    {
      title: 'Control plane',
      note: createVolumeCountNote('controlPlane', usesDataClaimTemplate),
      fold: {
        title: 'Control-plane volume',
        when: (_, { topology }) => !isStoreInsideControlPlane(topology.store),
      },
      rows: [volumeRow, defineClaimRow(controlPlanePersistencePath, usesDataClaimTemplate)],
    },
    backupsGroup,
    {
      title: 'Rarely needed',
      isTitleHidden: true,
      collapsibleSections: [
        {
          title: 'Access modes and claim templates',
          entries: [
            defineAccessModesField(etcdPersistencePath, {
              title: 'etcd access modes',
              help: 'Use ReadWriteOnce.',
              when: hasEtcdPods,
            }),
            defineAccessModesField(controlPlanePersistencePath, {
              title: 'Control-plane access modes',
              help: 'Shared modes are slower and have no benefit here.',
            }),
            defineClaimTemplatesField(etcdPersistencePath, {
              title: 'etcd claim templates',
              when: hasEtcdPods,
            }),
            defineClaimTemplatesField(controlPlanePersistencePath, {
              title: 'Control-plane claim templates',
            }),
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
              path: `${controlPlanePersistencePath}.binariesVolume`,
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

/** Enters a name into each field "Storage class" that the step shows for a data volume. */
export function listStorageClassEdits({ config, view }: ConfigWithView, name: string): readonly Edit[] {
  return [
    ...(hasEtcdPods(config, view) && claimsEtcdVolumes(config, view) ? [etcdPersistencePath] : []),
    ...(usesDataClaimTemplate(config, view) ? [controlPlanePersistencePath] : []),
  ].map((path) => buildSetOrUnsetEdit(`${path}.volumeClaim.storageClass`, name))
}
