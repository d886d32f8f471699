import { resolveDeploymentMode, toFipsTag, usesFips } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import {
  allOf,
  beforeVersion,
  buildSetOrUnsetEdit,
  whenSettingIsTrue,
  sinceVersion,
  isK8sDistroSelected,
  getDottedValue,
} from '../../form/conditions.ts'
import { distributionQuestion } from './distribution.ts'
import { fipsFold, needsFipsTag } from './fips.ts'
import { toRow, defineField } from '../../form/field.ts'
import { buildImageFields } from '../../form/images.ts'
import { kubernetesComponentFields } from './processes.ts'
import type { QuestionEntry, FieldEntry, FormRow, Step } from '../../form/step.ts'
import { suggestKubernetesTags } from '../../form/suggest.ts'
import { toTextOrFallback } from '../../form/words.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'

// The form of the Distro step: the Kubernetes distribution, the versions of vCluster and Kubernetes, and the
// settings of each distribution.

const k8s = 'controlPlane.distro.k8s'
const endpointPath = 'controlPlane.endpoint'

const extractMinorVersion = (tag: string): string => /^v?(\d+\.\d+)/.exec(tag)?.[1] ?? tag

const tagPath = `${k8s}.image.tag`
const suggestShippedTags = suggestKubernetesTags('k8s')

/** Offers the Kubernetes minor versions that the chart lists. Any other tag is shown as "Other". */
const kubernetesMinorQuestion: QuestionEntry = {
  questionId: 'kubernetes-minor',
  paths: [tagPath],
  title: 'Kubernetes version',
  help: 'Independent of the host cluster.',
  answers: ({ config, catalog }) => [
    ...suggestShippedTags(config, catalog).map(({ value }) => ({ value, title: extractMinorVersion(value) })),
    { value: 'own', title: t`Other`, isUserDefined: true },
  ],
  read: ({ config, view, catalog }) => {
    const currentTag = toTextOrFallback(getDottedValue(view.effective, tagPath), '')
    const value = usesFips(config.overrides) ? currentTag.replace(/-fips$/, '') : currentTag
    return suggestShippedTags(config, catalog).some((suggestion) => suggestion.value === value)
      ? value
      : 'own'
  },
  applyAnswer: ({ config }, value) =>
    value === 'own' ? [] : [buildSetOrUnsetEdit(tagPath, needsFipsTag(config) ? toFipsTag(value) : value)],
}

const exactVersionFold: FormRow = {
  title: 'Exact Kubernetes version',
  when: allOf(isK8sDistroSelected, sinceVersion('0.25')),
  summarise: (_, { effective }) =>
    toTextOrFallback(getDottedValue(effective, `${k8s}.version`), '') ||
    toTextOrFallback(getDottedValue(effective, tagPath), ''),
  entries: [
    {
      path: tagPath,
      title: 'Kubernetes image tag',
      help: 'Upgrade one minor version at a time. No downgrades.',
      example: 'v1.36.0',
      format: 'image-tag',
      suggestions: suggestShippedTags,
    },
  ],
}

const versionRows: readonly FormRow[] = [
  {
    title: 'Kubernetes version',
    entries: [kubernetesMinorQuestion],
    when: allOf(isK8sDistroSelected, sinceVersion('0.25')),
    followUpEntries: [
      {
        path: `${k8s}.version`,
        title: 'Kubernetes version (older key)',
        help: 'Overrides the version above while it is set.',
        example: 'v1.36.0',
        format: 'image-tag',
        suggestions: suggestShippedTags,
        when: sinceVersion('0.25'),
        isHiddenUnlessSet: true,
      },
    ],
  },
  {
    title: 'Kubernetes version',
    when: allOf(isK8sDistroSelected, beforeVersion('0.25')),
    entries: [
      {
        path: `${k8s}.version`,
        title: 'Kubernetes version',
        help: 'Empty: follows the host version, including upgrades.',
        example: 'v1.32.1',
        format: 'image-tag',
        suggestions: suggestKubernetesTags('k8sApiServer'),
      },
    ],
  },
  ...['k3s', 'k0s'].map((distro): FormRow => ({
    title: 'Kubernetes version',
    when: whenSettingIsTrue(`controlPlane.distro.${distro}.enabled`),
    entries: [
      {
        path: `controlPlane.distro.${distro}.image.tag`,
        title: 'Kubernetes version',
        help: 'Upgrade one minor version at a time.',
        format: 'image-tag',
        suggestions: suggestKubernetesTags(distro),
      },
    ],
  })),
]

/**
 * Builds the fields for the variables of a distribution, and for the resources of the init container that
 * copies its binaries.
 */
const buildEnvironmentFields = (path: string): readonly FieldEntry[] => [
  defineField(
    `${path}.env`,
    'Environment variables',
    'Passed to all Kubernetes components.',
    yamlExamples.distroEnv,
  ),
  {
    ...defineField(
      `${path}.resources`,
      'Init container resources',
      'If too low, pods start slowly or not at all.',
      yamlExamples.distroResources,
    ),
    when: (config) => resolveDeploymentMode(config) === null,
  },
]

/** Builds the section with the settings of k3s or k0s, which is shown while that distribution is in use. */
function buildDistroFold(distro: 'k3s' | 'k0s', extraField: FieldEntry): FormRow {
  const path = `controlPlane.distro.${distro}`
  return {
    title: `${distro} settings`,
    when: whenSettingIsTrue(`${path}.enabled`),
    entries: [
      ...buildImageFields(path, distro, { registry: { help: 'Empty: Docker Hub.', example: 'docker.io' } }),
      defineField(
        `${path}.extraArgs`,
        'Extra flags',
        'Your flags override the built-in ones.',
        yamlExamples[`${distro}Args`],
      ),
      defineField(
        `${path}.command`,
        'Command',
        'Replaces all flags. For debugging only.',
        yamlExamples[`${distro}Command`],
      ),
      ...buildEnvironmentFields(path),
      defineField(
        `${path}.securityContext`,
        'Init container security context',
        'Needed if pods must not run as root.',
        yamlExamples.containerSecurityContext,
      ),
      extraField,
    ],
  }
}

export const distroStep: Step = {
  id: 'distro',
  groups: [
    {
      title: 'Distribution',
      customComponent: 'distro',
      rows: [{ title: 'Distribution', entries: [distributionQuestion] }],
    },
    { title: 'Versions', customComponent: 'chart-version', rows: versionRows },
    {
      title: 'Access',
      when: (config, view) =>
        resolveDeploymentMode(config) === 'standalone' ||
        getDottedValue(view.minimalOverrides, endpointPath) !== undefined,
      rows: [
        toRow(
          defineField(
            endpointPath,
            'Address of the API',
            'The host and port that all machines connect to.',
            'api.example.com:8443',
          ),
        ),
      ],
    },
    {
      title: 'Rarely needed',
      isTitleHidden: true,
      customComponent: 'own-chart',
      collapsibleSections: [
        exactVersionFold,
        fipsFold,
        {
          title: 'Kubernetes components',
          when: isK8sDistroSelected,
          entries: [...kubernetesComponentFields, ...buildEnvironmentFields(k8s)],
        },
        buildDistroFold(
          'k3s',
          defineField(
            'controlPlane.distro.k3s.token',
            'Server token',
            'Leave empty: vCluster generates and stores one.',
          ),
        ),
        buildDistroFold(
          'k0s',
          defineField(
            'controlPlane.distro.k0s.config',
            'k0s configuration',
            'Replaces the whole configuration, including storage.',
            yamlExamples.k0sConfig,
          ),
        ),
      ],
    },
  ],
}
