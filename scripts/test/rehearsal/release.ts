import { randomBytes } from 'node:crypto'
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import type { StatefulSet } from 'kubernetes-types/apps/v1.js'
import type { StorageClass } from 'kubernetes-types/storage/v1.js'
import { stringify } from 'yaml'
import { kubeconfigOfLab, type Lab } from '../drills/kubeconfig.ts'
import type { LabClient } from '../drills/simulator/client.ts'
import { kubeletVersion, labProvisioner, rehearsalPrefix } from '../drills/simulator/settings.ts'
import { createHelmShim } from './helm/shim.ts'
import { outputOf, run } from './programs.ts'

/** A Helm release in a namespace of its own. */
export interface Release {
  readonly name: string
  readonly namespace: string
  /** Holds everything of one scenario. */
  readonly folder: string
  /** With these, kubectl and Helm reach only the lab, and Helm downloads nothing. */
  readonly env: Readonly<Record<string, string>>
  /** The real kubectl, in the namespace. */
  readonly kubectl: (...args: string[]) => Promise<string>
  /** The chosen Helm, in the namespace. */
  readonly helm: (...args: string[]) => Promise<string>
  /** The JSON output of the command line for this release. Its values are in `v.yaml`. */
  readonly wizard: <Output>(...args: string[]) => Promise<Output>
  readonly renderManifests: (valuesPath: string, chart: string) => Promise<string>
  /** Renders the chart that Helm gets for a values file. Returns the arguments of Helm that name both. */
  readonly renderChart: (valuesPath: string, chart: string) => Promise<readonly string[]>
  /** Writes a values file into `folder`, and calls `renderChart`. */
  readonly saveValues: (file: string, values: object, chart: string) => Promise<readonly string[]>
  /** Installs or upgrades. */
  readonly apply: (values: object, chart: string) => Promise<void>
  /** Upgrades with the chart and the values of the last `apply`. */
  readonly deployAgain: () => Promise<unknown>
  /** Whether all StatefulSets and Deployments have pods, and all of those are ready. */
  readonly isRunning: () => Promise<boolean>
}

interface Rendered {
  readonly docs: readonly { readonly object?: { readonly kind: string } }[]
}

export async function createRelease(
  lab: Lab,
  client: LabClient,
  cli: string,
  helmProgram: string,
): Promise<Release> {
  const name = 'v'
  const namespace = rehearsalPrefix + randomBytes(3).toString('hex')
  const folder = mkdtempSync(join(tmpdir(), `${namespace}-`))
  const helmShim = createHelmShim(join(folder, 'helm'), helmProgram)
  const env = {
    ...helmShim.env,
    PATH: [helmShim.folder, process.env['PATH']].join(delimiter),
    HOME: folder,
    KUBECONFIG: join(folder, 'kubeconfig'),
  }
  writeFileSync(env.KUBECONFIG, kubeconfigOfLab(lab), { mode: 0o600 })
  const options = { cwd: folder, env }
  const inNamespace = `--namespace=${namespace}`
  await client.send('POST', '/api/v1/namespaces', { metadata: { name: namespace } })

  async function wizard<Output>(...args: string[]): Promise<Output> {
    // Exit code 1 also stands for findings.
    const { stdout, stderr } = await run(
      [process.execPath, cli, ...args, `--name=${name}`, inNamespace, '--output=json'],
      options,
    )
    if (!stdout.startsWith('{')) throw new Error(`${args[0]} printed no JSON: ${stderr || stdout}`)
    writeFileSync(join(folder, `${args[0]}.json`), stdout)
    return JSON.parse(stdout) as Output
  }

  async function renderManifests(path: string, chart: string): Promise<string> {
    const { docs } = await wizard<Rendered>(
      'render',
      `--file=${path}`,
      `--chart=${chart}`,
      `--kube-version=${kubeletVersion}`,
    )
    // Objects outside the namespace would outlive the scenario.
    const objects = docs.flatMap(({ object }) =>
      object && !object.kind.startsWith('Cluster') ? [object] : [],
    )
    return objects.map((object) => JSON.stringify(object, null, 1)).join('\n---\n')
  }

  /** The only template of the chart is our own rendering, so that nothing is downloaded. */
  async function renderChart(path: string, chart: string): Promise<readonly string[]> {
    const manifests = await renderManifests(path, chart)
    const version = /"chart": "vcluster-([^"]+)"/.exec(manifests)?.[1] ?? ''
    const chartFolder = helmShim.locateChart(version, path)
    mkdirSync(join(chartFolder, 'templates'), { recursive: true })
    writeFileSync(join(chartFolder, 'Chart.yaml'), stringify({ apiVersion: 'v2', name: 'vcluster', version }))
    writeFileSync(join(chartFolder, 'templates/all.yaml'), manifests.replaceAll('{{', '{{"{{"}}'))
    return ['vcluster', `--version=${version}`, '--repo=https://charts.loft.sh', `--values=${path}`]
  }

  function saveValues(file: string, values: object, chart: string): Promise<readonly string[]> {
    const path = join(folder, file)
    writeFileSync(path, stringify(values))
    return renderChart(path, chart)
  }

  const helm = (...args: string[]) => outputOf(['helm', ...args, inNamespace], options)
  let chartAndValues: readonly string[] = []
  const deployAgain = () => helm('upgrade', name, ...chartAndValues, '--install')
  async function apply(values: object, chart: string): Promise<void> {
    chartAndValues = await saveValues('v.yaml', values, chart)
    await deployAgain()
  }

  const list = (kind: string) => client.list<StatefulSet>(`/apis/apps/v1/namespaces/${namespace}/${kind}`)
  async function isRunning(): Promise<boolean> {
    const workloads = [...(await list('statefulsets')), ...(await list('deployments'))]
    return workloads.every(
      ({ metadata, spec: { replicas = 1 }, status }) =>
        replicas > 0 &&
        status.observedGeneration === metadata.generation &&
        [status.replicas, status.readyReplicas, status.updatedReplicas].every((count) => count === replicas),
    )
  }

  const kubectl = (...args: string[]) => outputOf(['kubectl', inNamespace, ...args], options)
  return {
    name,
    namespace,
    folder,
    env,
    kubectl,
    helm,
    wizard,
    renderManifests,
    renderChart,
    saveValues,
    apply,
    deployAgain,
    isRunning,
  }
}

export async function removeNamespace(client: LabClient, namespace: string): Promise<void> {
  await client.send('DELETE', `/api/v1/namespaces/${namespace}`)
  // No kubelet is left to confirm that the pods have stopped.
  await client.send('DELETE', `/api/v1/namespaces/${namespace}/pods?gracePeriodSeconds=0`)
}

/** Only reads. @throws if the server is not one that the simulator has prepared */
export async function assertLab(client: LabClient): Promise<void> {
  const classes = await client.list<StorageClass>('/apis/storage.k8s.io/v1/storageclasses')
  if (!classes.some(({ provisioner }) => provisioner === labProvisioner))
    throw new Error('The cluster is not a lab: it has no simulated storage.')
}
