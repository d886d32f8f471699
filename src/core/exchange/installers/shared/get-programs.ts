import { formatCommandText, formatInlineCommand, redirectToFile } from '../../../text/shell/command.ts'
import { buildScriptWithInput, type Script, buildShellScript } from '../../../text/shell/script.ts'
import type { DownloadFormat } from './target.ts'

// The commands with which a user gets the programs that an installation needs (kubectl, Helm, the vCluster
// CLI, kind), and a local host cluster.

/** The operating system of the person who installs. */
export type OperatingSystem = 'macos' | 'linux' | 'windows'

interface Program {
  readonly title: string
  readonly homebrewFormula: string
  readonly wingetId: string
  /** In these commands, the shell variable `$arch` is `amd64` or `arm64`. */
  readonly listLinuxCommands: (chartVersion: string) => readonly string[]
}

/** Returns commands that download a single binary and install it in /usr/local/bin. */
const listBinaryInstallCommands = (name: string, url: string): readonly string[] => [
  // A `shellText` is printed without escaping, so that the shell expands `$arch` in the URL.
  formatInlineCommand('curl', { shellText: `-fL "${url}"` }, redirectToFile(name)),
  formatCommandText('sudo install', name, '/usr/local/bin'),
]

const githubUrl = 'https://github.com'

/**
 * Where the makers of each program publish it (kubernetes.io/docs/tasks/tools, helm.sh/docs/intro/install,
 * kind.sigs.k8s.io/docs/user/quick-start, vcluster.com/docs). The names for winget are those in
 * microsoft/winget-pkgs.
 */
const programs = {
  kind: {
    title: 'kind',
    homebrewFormula: 'kind',
    wingetId: 'Kubernetes.kind',
    listLinuxCommands: () =>
      listBinaryInstallCommands(
        'kind',
        `${githubUrl}/kubernetes-sigs/kind/releases/latest/download/kind-linux-$arch`,
      ),
  },
  kubectl: {
    title: 'kubectl',
    homebrewFormula: 'kubectl',
    wingetId: 'Kubernetes.kubectl',
    listLinuxCommands: () =>
      listBinaryInstallCommands(
        'kubectl',
        'https://dl.k8s.io/release/$(curl -fL https://dl.k8s.io/release/stable.txt)/bin/linux/$arch/kubectl',
      ),
  },
  helm: {
    title: 'Helm',
    homebrewFormula: 'helm',
    wingetId: 'Helm.Helm',
    listLinuxCommands: () => [
      formatCommandText('curl', {
        shellText: '-fL https://raw.githubusercontent.com/helm/helm/main/scripts/get-helm-4 | bash',
      }),
    ],
  },
  vcluster: {
    title: 'vCluster CLI',
    homebrewFormula: 'loft-sh/tap/vcluster',
    wingetId: 'loft-sh.vcluster',
    listLinuxCommands: (version) =>
      listBinaryInstallCommands(
        'vcluster',
        `${githubUrl}/loft-sh/vcluster/releases/download/v${version}/vcluster-linux-$arch`,
      ),
  },
} as const satisfies Readonly<Record<string, Program>>

type ProgramId = keyof typeof programs

/** Lists the programs that the install steps use. kind creates a host cluster on the user's own computer. */
export function listRequiredPrograms(
  { installProgram }: Pick<DownloadFormat, 'installProgram'>,
  { needsKindCluster }: { readonly needsKindCluster: boolean },
): readonly ProgramId[] {
  const programIds: ProgramId[] = []
  if (needsKindCluster) programIds.push('kind')
  programIds.push('kubectl')
  if (installProgram === 'helm') programIds.push('helm')
  programIds.push('vcluster')
  return programIds
}

export const formatProgramTitles = (ids: readonly ProgramId[]): string =>
  ids.map((id) => programs[id].title).join(', ')

export function formatProgramInstallScript(
  system: OperatingSystem,
  ids: readonly ProgramId[],
  chartVersion: string,
): string {
  const selectedPrograms: readonly Program[] = ids.map((id) => programs[id])
  if (system === 'macos') {
    return formatCommandText(
      'brew install',
      ...selectedPrograms.map(({ homebrewFormula }) => homebrewFormula),
    )
  }
  if (system === 'windows') {
    return selectedPrograms.map(({ wingetId }) => formatCommandText('winget install', wingetId)).join('\n')
  }
  return [
    "arch=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')",
    ...selectedPrograms.flatMap(({ listLinuxCommands }) => listLinuxCommands(chartVersion)),
  ].join('\n')
}

/** The limit for the workers of a kind cluster. On one computer, a higher number is usually a typo. */
const maxWorkerCount = 9

/**
 * Returns the script that creates a cluster with kind, and points kubectl to it. Once there are workers, kind
 * keeps pods off its control-plane node, so `nodeCount` counts only workers.
 */
export function buildKindClusterScript(nodeCount: number, system: OperatingSystem): Script {
  // A single node needs no config, and the plain command is the same in every shell.
  if (nodeCount < 2) return buildShellScript(formatCommandText('kind create cluster'), 'posix')
  const workers = '  - role: worker\n'.repeat(Math.min(nodeCount, maxWorkerCount))
  const kindConfig = `kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n  - role: control-plane\n${workers}`
  const createCommand = formatCommandText('kind create cluster', ['--config', '-'])
  const shell = system === 'windows' ? 'powershell' : 'posix'
  return buildScriptWithInput({ readingCommand: createCommand, input: kindConfig }, shell)
}
