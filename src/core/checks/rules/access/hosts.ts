import { t } from '../../../../i18n/index.ts'
import { extractValidHost, isHostName } from '../../../text/formats/host-name.ts'
import type { Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { imagePaths } from '../../../cluster/topology/images.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules find host names and image registries that contain a scheme, a port or a path where none is
// allowed.

const exposurePaths = [splitDottedPath('controlPlane.ingress'), splitDottedPath('controlPlane.tlsRoute')]
const defaultRegistryPath = splitDottedPath('controlPlane.advanced.defaultImageRegistry')
const registryPaths = [defaultRegistryPath, ...imagePaths.map((path) => [...path, 'registry'])]

/** Matches the registry part of an image name: a host, an optional port and optional folders. */
const registryPattern =
  /^[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?(?::\d{1,5})?(?:\/[a-z0-9]+(?:[-._]+[a-z0-9]+)*)*\/?$/i

/** Returns the path and the text of each setting that is a non-empty string. */
const readNonEmptyStrings = ({ values }: RuleContext, paths: readonly Path[]) =>
  paths.map((path) => ({ path, text: read.string(values, path) })).filter(({ text }) => text !== '')

const ingressExample = (host: string): RuleExample =>
  ruleExample.controlPlane({ ingress: { enabled: true, host } })

export const hostNameRules: readonly Rule[] = [
  {
    id: 'host-invalid',
    severity: 'error',
    title: 'Invalid host name',
    why: 'The host of an Ingress or TLSRoute is a DNS name in lowercase, without scheme, port and path. Kubernetes rejects anything else, so the installation fails.',
    docs: ['https://kubernetes.io/docs/concepts/services-networking/ingress/#hostname-wildcards'],
    check(context) {
      const enabledPaths = exposurePaths.filter((path) => read.isTrue(context.values, [...path, 'enabled']))
      const invalidHosts = readNonEmptyStrings(
        context,
        enabledPaths.map((path) => [...path, 'host']),
      ).filter(({ text }) => !isHostName(text))
      return invalidHosts.map(({ path, text }) => {
        const host = extractValidHost(text)
        return {
          paths: [path],
          message: t`"${text}" is not a valid value for ${path.slice(-2).join('.')}: use a DNS name such as team-a.example.com.`,
          ...(host !== null &&
            isHostName(host) && { fix: fix.safe(t`Use ${host}`, editValue.set(path, host)) }),
        }
      })
    },
    examples: {
      bad: [
        ingressExample('https://team-a.example.com'),
        ingressExample('team-a.example.com:443'),
        ingressExample('Team-A.example.com'),
        ingressExample('203.0.113.7'),
        ingressExample('team_a.example.com/api'),
        {
          chart: '0.36',
          ...ruleExample.controlPlane({ tlsRoute: { enabled: true, host: 'https://team-a.example.com/' } }),
        },
      ],
      good: [
        {},
        ingressExample('team-a.example.com'),
        ingressExample('*.example.com'),
        ruleExample.controlPlane({ ingress: { enabled: false, host: 'https://team-a.example.com' } }),
      ],
    },
  },
  {
    id: 'registry-invalid',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    hidesSameSettingFindingsOf: ['registry-format'],
    title: 'Invalid image registry',
    why: 'The chart puts the registry in front of the image name. With a scheme, the name is invalid and the image cannot be pulled.',
    docs: ['https://kubernetes.io/docs/concepts/containers/images/#image-names'],
    check: (context) =>
      readNonEmptyStrings(context, registryPaths)
        .filter(({ text }) => !registryPattern.test(text))
        .map(({ path, text }) => {
          const withoutScheme = text.trim().replace(/^[a-z]+:\/\//i, '')
          return {
            paths: [path],
            message: t`"${text}" is not a valid registry: use a host such as registry.example.com.`,
            ...(registryPattern.test(withoutScheme) && {
              fix: fix.safe(t`Use ${withoutScheme}`, editValue.set(path, withoutScheme)),
            }),
          }
        }),
    examples: {
      bad: [
        ruleExample.controlPlane({ advanced: { defaultImageRegistry: 'https://registry.example.com' } }),
        ruleExample.statefulSet({ image: { registry: 'https://registry.example.com:5000/mirror' } }),
      ],
      good: [
        {},
        ruleExample.controlPlane({ advanced: { defaultImageRegistry: 'registry.example.com:5000/mirror/' } }),
        ruleExample.statefulSet({ image: { registry: 'localhost:5000' } }),
      ],
    },
  },
]
