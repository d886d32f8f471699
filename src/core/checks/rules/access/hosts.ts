import { t } from '../../../../i18n/index.ts'
import { extractValidHost, isHostName } from '../../../text/formats/host-name.ts'
import type { Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { imagePaths } from '../../../cluster/topology/images/images.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules find host names and image registries that contain a scheme, a port or a path where none is
// allowed.

interface TextSetting {
  readonly path: Path
  readonly text: string
}

const ingressAndRoutePaths = [
  splitDottedPath('controlPlane.ingress'),
  splitDottedPath('controlPlane.tlsRoute'),
]
const defaultRegistryPath = splitDottedPath('controlPlane.advanced.defaultImageRegistry')
const registryPaths = [defaultRegistryPath, ...imagePaths.map((path) => [...path, 'registry'])]

/** Matches a host with an optional port and optional folders, such as `registry.example.com:5000/mirror/`. */
const registryPattern =
  /^(?:[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?|\[[a-f0-9:]+\])(?::\d{1,5})?(?:\/[a-z0-9]+(?:[-._]+[a-z0-9]+)*)*\/?$/i
/** Matches a scheme, such as `https://`. */
const schemePattern = /^[a-z]+:\/\//i

export const hostnameAndRegistryRules: readonly Rule[] = [
  {
    id: 'host-invalid',
    severity: 'error',
    title: 'Invalid host name',
    why: 'The host of an Ingress or TLSRoute is a DNS name in lowercase, without scheme, port and path. Kubernetes rejects anything else, so the installation fails.',
    docs: ['https://kubernetes.io/docs/concepts/services-networking/ingress/#hostname-wildcards'],
    check(context) {
      const hostnamePaths = ingressAndRoutePaths
        .filter((path) => read.isTrue(context.values, [...path, 'enabled']))
        .map((path) => [...path, 'host'])
      return readNonEmptyStrings(context, hostnamePaths)
        .filter(({ text }) => !isHostName(text))
        .map(buildInvalidHostnameFinding)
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
    // The rule `registry-format` also reports these registries. Its finding is hidden, so that the mistake is
    // reported once.
    hidesSameSettingFindingsOf: ['registry-format'],
    stops: 'its-pod',
    title: 'Invalid image registry',
    why: 'The chart puts the registry in front of the image name. With a scheme, the name is invalid and the image cannot be pulled.',
    docs: ['https://kubernetes.io/docs/concepts/containers/images/#image-names'],
    check: (context) =>
      readNonEmptyStrings(context, registryPaths)
        .filter(({ text }) => !registryPattern.test(text))
        .map(buildInvalidRegistryFinding),
    examples: {
      bad: [
        ruleExample.controlPlane({ advanced: { defaultImageRegistry: 'https://registry.example.com' } }),
        ruleExample.statefulSet({ image: { registry: 'https://registry.example.com:5000/mirror' } }),
      ],
      good: [
        {},
        ruleExample.controlPlane({ advanced: { defaultImageRegistry: 'registry.example.com:5000/mirror/' } }),
        ruleExample.statefulSet({ image: { registry: 'localhost:5000' } }),
        ruleExample.statefulSet({ image: { registry: '[2001:db8::1]:5000' } }),
      ],
    },
  },
]

function readNonEmptyStrings({ values }: RuleContext, paths: readonly Path[]): readonly TextSetting[] {
  return paths.map((path) => ({ path, text: read.string(values, path) })).filter(({ text }) => text !== '')
}

function buildInvalidHostnameFinding({ path, text }: TextSetting): RawFinding {
  const shortPath = path.slice(-2).join('.') // such as `ingress.host`
  const message = t`"${text}" is not a valid value for ${shortPath}: use a DNS name such as team-a.example.com.`
  const finding = { paths: [path], message }
  // Kubernetes accepts no IP address here, so only a host name makes a fix.
  const hostnameOrIp = extractValidHost(text)
  if (hostnameOrIp === null || !isHostName(hostnameOrIp)) return finding
  return { ...finding, fix: fix.safe(t`Use ${hostnameOrIp}`, editValue.set(path, hostnameOrIp)) }
}

function buildInvalidRegistryFinding({ path, text }: TextSetting): RawFinding {
  const message = t`"${text}" is not a valid registry: use a host such as registry.example.com.`
  const finding = { paths: [path], message }
  const registry = text.trim().replace(schemePattern, '')
  if (!registryPattern.test(registry)) return finding
  return { ...finding, fix: fix.safe(t`Use ${registry}`, editValue.set(path, registry)) }
}

function ingressExample(host: string): RuleExample {
  return ruleExample.controlPlane({ ingress: { enabled: true, host } })
}
