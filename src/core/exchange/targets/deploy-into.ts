import { t } from '../../../i18n/index.ts'
import { fleetNamespace } from '../../cluster/assumptions/fleet.ts'
import type { Config } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { command, commandText } from '../../text/shell/command.ts'
import { piped } from '../../text/shell/compose.ts'
import type { Shell } from '../../text/shell/script.ts'
import { pathOf, read } from '../../text/values/tree.ts'
import { type InstallStep, plainStep } from './install-step.ts'

/** How a tool reaches a virtual cluster. */
interface Access {
  /** The name under which the tool knows it. */
  readonly id: string
  readonly server: string
  readonly isInsecure: boolean
  readonly hasToken: boolean
}

/** Go templates for the keys of the exported Secret. Both tools expect certificates in base64, as the Secret has them. */
const exported = {
  ca: '{{index .data "certificate-authority"}}',
  certificate: '{{index .data "client-certificate"}}',
  key: '{{index .data "client-key"}}',
  token: '{{base64decode .data.token}}',
}

/** Source: Argo CD manual, "Declarative Setup", "Clusters". */
const argoSecret = ({ id, server, isInsecure, hasToken }: Access): string => `
metadata:
  name: ${id}
  namespace: argocd
  labels: {argocd.argoproj.io/secret-type: cluster}
stringData:
  name: ${id}
  server: ${server}
  config: |
    {${hasToken ? `"bearerToken": "${exported.token}", ` : ''}"tlsClientConfig": {
      ${hasToken ? '' : `"certData": "${exported.certificate}",\n      "keyData": "${exported.key}",\n      `}${isInsecure ? '"insecure": true' : `"caData": "${exported.ca}"`}
    } }`

/** Without a key in `secretRef`, Flux reads `value`. Source: Flux manual, "Kustomization", "KubeConfig". */
const fluxSecret = ({ id, server, isInsecure, hasToken }: Access): string => `
metadata: {name: ${id}, namespace: flux-system}
stringData:
  value: |
    apiVersion: v1
    kind: Config
    current-context: vcluster
    contexts:
    - {name: vcluster, context: {cluster: vcluster, user: vcluster}}
    clusters:
    - name: vcluster
      cluster:
        server: ${server}
        ${isInsecure ? 'insecure-skip-tls-verify: true' : `certificate-authority-data: ${exported.ca}`}
    users:
    - name: vcluster
      user:
        ${hasToken ? `token: ${exported.token}` : `client-certificate-data: ${exported.certificate}\n        client-key-data: ${exported.key}`}`

/**
 * The serving certificate has NAME.NAMESPACE, but not the longer names of the Service. The exported kubeconfig points to localhost
 * (loft-sh/vcluster pkg/server/cert@v0.20.6,v0.36.1).
 */
const accessTo = (name: string, namespace: string, values: JsonObject): Access => ({
  id: namespace === fleetNamespace(name) ? namespace : `vcluster-${namespace}-${name}`,
  server: `https://${name}.${namespace}`,
  isInsecure: read.flag(values, pathOf('exportKubeConfig.insecure')),
  hasToken: read.text(values, pathOf('exportKubeConfig.serviceAccount.name')) !== '',
})

/** Makes a new virtual cluster a target of Argo CD or Flux. The key only passes through a pipe. */
export function deployIntoStep(
  target: string,
  { config, effective }: { readonly config: Pick<Config, 'release'>; readonly effective: JsonObject },
  shell: Shell,
): readonly InstallStep[] {
  const { name, namespace, isUpgrade } = config.release
  if (isUpgrade || (target !== 'argocd' && target !== 'flux')) return []
  const access = accessTo(name, namespace, effective)
  const secret = `\napiVersion: v1\nkind: Secret${(target === 'flux' ? fluxSecret : argoSecret)(access)}`
  const copy = piped(
    command(
      'kubectl get',
      `secret/vc-${name}`,
      ['--namespace', namespace],
      ['--output', `go-template=${secret.replaceAll('\n', '\n    ')}`],
    ),
    // A client-side apply would copy the key into an annotation.
    command('kubectl apply', ['--server-side'], ['--filename', '-']),
  )
  const notes = [
    target === 'flux'
      ? t`In a Kustomization or HelmRelease in flux-system, set spec.kubeConfig.secretRef.name to ${access.id}.`
      : t`In an Application, set spec.destination.name to ${access.id}.`,
    t`This copies the credentials: repeat it after certificates are renewed.`,
  ]
  const title = target === 'flux' ? t`Let Flux deploy into it` : t`Let Argo CD deploy into it`
  const commands = [commandText('vcluster disconnect'), copy.text]
  return [plainStep({ id: 'deploy', title, note: notes.join(' ') }, commands, shell)]
}
