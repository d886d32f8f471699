import { t } from '../../../../i18n/index.ts'
import { toFleetNamespace } from '../../../cluster/assumptions/fleet.ts'
import type { JsonObject } from '../../../text/json.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { mergeValues } from '../../../text/values/coalesce.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { warnOfUnattendedEtcdStart } from '../fleet/cluster-files.ts'
import { placeholderRelease, replacePlaceholderReleaseName } from '../fleet/split.ts'
import {
  createFleetFile,
  fleetFolder,
  type FleetWriter,
  formatKustomization,
  getFleetRepositoryUrl,
} from '../fleet/writer.ts'
import { buildConnectCommand } from '../shared/commands.ts'
import {
  buildApplicationSetFile,
  formatApplicationSet,
  buildApplicationTemplate,
  buildApplyApplicationSetStep,
} from './several.ts'

// Writes the Argo CD ApplicationSet that creates one virtual cluster for each GitHub pull request. In the
// values, `probe.name` is a placeholder for the name of the virtual cluster.

/** The name of each virtual cluster, as a Go template. */
const nameTemplate = 'pr-{{ .number }}'
const exampleRelease = { name: 'pr-1', namespace: toFleetNamespace('pr-1') }
const tokenRef = { secretName: 'github-token', key: 'token' }

/**
 * Only pull requests with this label get a virtual cluster, because the generator cannot tell forks from
 * branches (argoproj/argo-cd applicationset/services/pull_request/github.go).
 */
const label = 'preview'

const labelComment = `# The label "${label}" gives a pull request a virtual cluster, even if it comes
# from a fork. Anyone with triage access can add it: do not let a bot do so.
# Without the label filter, anyone who can open a pull request gets one.
#
# Only the number of the pull request is used. All files come from the default
# branch. Keep it that way: the label remains after later pushes, so with
# head_sha or branch, its author could deploy anything to the host cluster.
`

/**
 * Returns the `github` section of the pull request generator for a repository URL. Source: Argo CD manual,
 * applicationset/Generators-Pull-Request.md.
 */
function buildGithubGenerator(url: string): JsonObject {
  // Reduces `git@HOST:OWNER/REPO.git` and `https://HOST/OWNER/REPO.git` to `HOST/OWNER/REPO`, and splits
  // that.
  const [host = '', owner = 'OWNER', repo = 'REPOSITORY'] = url
    .replace(/^git@([^:]+):/, '$1/')
    .replaceAll(/^https:\/\/|(?:\.git)?\/?$/g, '')
    .split('/')
  return { owner, repo, ...(host !== 'github.com' && { api: `https://${host}/` }), tokenRef, labels: [label] }
}

/**
 * Writes files that create one Application for each pull request. Argo CD does not delete a namespace from
 * `CreateNamespace`, nor the volume claims of a StatefulSet, so the Namespace is one of the objects of the
 * Application. Kustomize renames it.
 */
export const writeArgoPullRequestFleet: FleetWriter = (input) => {
  const { fleet, chartVersion, sharedValuesYaml, getClusterOverrides, getSecretValues } = input
  const values = mergeValues(
    getSecretValues?.(placeholderRelease.name) ?? {},
    getClusterOverrides(placeholderRelease.name),
  )
  const generator = buildGithubGenerator(getFleetRepositoryUrl(fleet))
  const template = buildApplicationTemplate(input, {
    name: nameTemplate,
    version: chartVersion,
    // Escapes `{{` in the user's values, which the ApplicationSet would evaluate as a Go template.
    values: replacePlaceholderReleaseName(dumpYaml(values).replaceAll('{{', '{{ "{{" }}'), nameTemplate),
    syncPolicy: { automated: { prune: true } },
    objects: { path: `${fleetFolder}/namespace`, kustomize: { namespace: toFleetNamespace(nameTemplate) } },
  })
  const spec = { generators: [{ pullRequest: { github: generator, requeueAfterSeconds: 180 } }], template }
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'pull-request' } }
  const applicationSet = buildApplicationSetFile(
    input,
    labelComment + formatApplicationSet('vcluster-pull-requests', spec),
  )
  return {
    files: [
      applicationSet,
      createFleetFile('values.yaml', sharedValuesYaml),
      createFleetFile('namespace/kustomization.yaml', formatKustomization({ resources: ['namespace.yaml'] })),
      createFleetFile('namespace/namespace.yaml', dumpYaml(namespace)),
    ],
    steps: [
      {
        id: 'token',
        title: t`Let Argo CD list pull requests`,
        note: t`Replace TOKEN with a GitHub token that can read the pull requests of the repository.`,
        commands: [
          formatCommandText(
            'kubectl create secret generic',
            tokenRef.secretName,
            ['--namespace', 'argocd'],
            ['--from-literal', `${tokenRef.key}=TOKEN`],
          ),
        ],
      },
      buildApplyApplicationSetStep(
        applicationSet,
        t`The label “${label}” gives a pull request a virtual cluster with the values of the default branch, even if it comes from a fork. Anyone with triage access can add it: do not let a bot do so. Closing the pull request or removing the label deletes the namespace and its volumes.`,
      ),
      {
        id: 'connect',
        title: t`Connect`,
        note: t`Replace 1 with the number of the pull request.`,
        commands: [
          buildConnectCommand({ ...input.config, release: { ...input.config.release, ...exampleRelease } })
            .text,
        ],
      },
    ],
    notes: [
      ...warnOfUnattendedEtcdStart(input),
      // The generator has an `api` field only for another server than github.com.
      ...('api' in generator
        ? [
            t`The generator is written for GitHub Enterprise. For another Git server, replace its github section.`,
          ]
        : []),
    ],
  }
}
