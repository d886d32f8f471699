import { deploymentModeOf, fipsTag, usesFips } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { allOf, before, editAt, isOn, since, usesK8s, valueAt } from '../../form/conditions.ts'
import { distribution } from './distribution.ts'
import { fipsFold, needsFipsTag } from './fips.ts'
import { rowWith, field } from '../../form/field.ts'
import { imageEntries } from '../../form/images.ts'
import { processFields } from './processes.ts'
import type { QuestionEntry, FieldEntry, FieldSet, Step } from '../../form/step.ts'
import { suggestKubernetesTags } from '../../form/suggest.ts'
import { textWords } from '../../form/words.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'

const k8s = 'controlPlane.distro.k8s'
const endpoint = 'controlPlane.endpoint'

const minorOf = (tag: string): string => /^v?(\d+\.\d+)/.exec(tag)?.[1] ?? tag

const tag = `${k8s}.image.tag`
const shipped = suggestKubernetesTags('k8s')

/** A Kubernetes minor version that the chart lists, or any other tag. */
const minorChoice: QuestionEntry = {
  choice: 'kubernetes-minor',
  paths: [tag],
  title: 'Kubernetes version',
  help: 'Independent of the host cluster.',
  answers: ({ config, catalog }) => [
    ...shipped(config, catalog).map(({ value }) => ({ value, title: minorOf(value) })),
    { value: 'own', title: t`Other`, isOwn: true },
  ],
  read: ({ config, view, catalog }) => {
    const written = textWords(valueAt(view.effective, tag), '')
    const value = usesFips(config.overrides) ? written.replace(/-fips$/, '') : written
    return shipped(config, catalog).some((one) => one.value === value) ? value : 'own'
  },
  write: ({ config }, value) =>
    value === 'own' ? [] : [editAt(tag, needsFipsTag(config) ? fipsTag(value) : value)],
}

const exactVersion: FieldSet = {
  title: 'Exact Kubernetes version',
  when: allOf(usesK8s, since('0.25')),
  summarise: (_, { effective }) =>
    textWords(valueAt(effective, `${k8s}.version`), '') || textWords(valueAt(effective, tag), ''),
  entries: [
    {
      path: tag,
      title: 'Kubernetes image tag',
      help: 'Upgrade one minor version at a time. No downgrades.',
      example: 'v1.36.0',
      format: 'image-tag',
      suggestions: shipped,
    },
  ],
}

const versions: readonly FieldSet[] = [
  {
    title: 'Kubernetes version',
    entries: [minorChoice],
    when: allOf(usesK8s, since('0.25')),
    more: [
      {
        path: `${k8s}.version`,
        title: 'Kubernetes version (older key)',
        help: 'Overrides the version above while it is set.',
        example: 'v1.36.0',
        format: 'image-tag',
        suggestions: shipped,
        when: since('0.25'),
        rare: true,
      },
    ],
  },
  {
    title: 'Kubernetes version',
    when: allOf(usesK8s, before('0.25')),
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
  ...['k3s', 'k0s'].map((distro): FieldSet => ({
    title: 'Kubernetes version',
    when: isOn(`controlPlane.distro.${distro}.enabled`),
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

/** The variables of a distribution, and the resources of the init container that copies its binaries. */
const environment = (path: string): readonly FieldEntry[] => [
  field(
    `${path}.env`,
    'Environment variables',
    'Passed to all Kubernetes components.',
    yamlExamples.distroEnv,
  ),
  {
    ...field(
      `${path}.resources`,
      'Init container resources',
      'If too low, pods start slowly or not at all.',
      yamlExamples.distroResources,
    ),
    when: (config) => deploymentModeOf(config) === null,
  },
]

/** The settings of k3s or k0s, shown if it is in use. */
function otherDistro(distro: 'k3s' | 'k0s', own: FieldEntry): FieldSet {
  const path = `controlPlane.distro.${distro}`
  return {
    title: `${distro} settings`,
    when: isOn(`${path}.enabled`),
    entries: [
      ...imageEntries(path, distro, { registry: { help: 'Empty: Docker Hub.', example: 'docker.io' } }),
      field(
        `${path}.extraArgs`,
        'Extra flags',
        'Your flags override the built-in ones.',
        yamlExamples[`${distro}Args`],
      ),
      field(
        `${path}.command`,
        'Command',
        'Replaces all flags. For debugging only.',
        yamlExamples[`${distro}Command`],
      ),
      ...environment(path),
      field(
        `${path}.securityContext`,
        'Init container security context',
        'Needed if pods must not run as root.',
        yamlExamples.containerSecurityContext,
      ),
      own,
    ],
  }
}

export const kubernetesStep: Step = {
  id: 'distro',
  groups: [
    {
      title: 'Distribution',
      block: 'distro',
      rows: [{ title: 'Distribution', entries: [distribution] }],
    },
    { title: 'Versions', block: 'chart-version', rows: versions },
    {
      title: 'Access',
      when: (config, view) =>
        deploymentModeOf(config) === 'standalone' || valueAt(view.minimal, endpoint) !== undefined,
      rows: [
        rowWith(
          field(
            endpoint,
            'Address of the API',
            'The host and port that all machines connect to.',
            'api.example.com:8443',
          ),
        ),
      ],
    },
    {
      title: 'Rarely needed',
      isPlain: true,
      block: 'own-chart',
      folds: [
        exactVersion,
        fipsFold,
        { title: 'Kubernetes components', when: usesK8s, entries: [...processFields, ...environment(k8s)] },
        otherDistro(
          'k3s',
          field(
            'controlPlane.distro.k3s.token',
            'Server token',
            'Leave empty: vCluster generates and stores one.',
          ),
        ),
        otherDistro(
          'k0s',
          field(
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
