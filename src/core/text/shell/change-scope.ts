// Classifies the shell commands that we print by the most that they can change, so that read-only ones can be
// told from risky ones.

/**
 * The most that a command can change: nothing, the files and settings of the machine on which it runs, or a
 * cluster with its data.
 */
export type CommandChangeScope = 'nothing' | 'machine' | 'cluster'

type VerbsByProgram = Readonly<Record<string, readonly string[]>>

/** Stands for every command of a program, whatever its arguments are. */
const anyVerb = ''

/** The verbs (subcommands) of each program that change nothing, or only the machine on which they run. */
const harmlessVerbsByScope: Readonly<Record<Exclude<CommandChangeScope, 'cluster'>, VerbsByProgram>> = {
  nothing: {
    kubectl: [
      'api-resources',
      'auth',
      'config current-context',
      'config get-contexts',
      'config view',
      'describe',
      'explain',
      'get',
      'kustomize',
      'logs',
      'port-forward',
      'rollout status',
      'top',
      'version',
      'wait',
    ],
    helm: ['get', 'history', 'list', 'show', 'status', 'template', 'version'],
    vcluster: ['certs check', 'list', 'platform list', 'snapshot get', 'token list', 'version'],
    aws: ['eks describe-addon', 's3api head-bucket'],
    eksctl: ['get'],
    flux: ['get'],
    argocd: ['app get', 'app manifests', 'app wait', 'cluster list', 'proj get'],
    etcdctl: ['endpoint', 'get', 'member list'],
    docker: ['info', 'logs', 'manifest inspect', 'ps'],
    mysqladmin: ['ping'],
    systemctl: ['is-active', 'status'],
    ...allowAnyVerb(
      'awk cat curl date df find grep journalctl ls nslookup openssl pg_isready printf sed swapon tail uname vcluster-wizard',
    ),
  },
  machine: {
    kubectl: ['config'],
    helm: ['dependency', 'pull'],
    vcluster: ['connect', 'disconnect', 'platform login', 'upgrade'],
    terraform: ['init', 'plan'],
    etcdctl: ['snapshot save'],
    docker: ['logout'],
    rclone: ['copy'],
    ...allowAnyVerb('chmod etcdutl gzip mkdir mv mysqldump pg_dump tar'),
  },
}

/**
 * Returns the most that a program can change with these arguments. A command that the table does not list may
 * change a cluster.
 */
export function classifyChangeScope(program: string, args: readonly string[]): CommandChangeScope {
  // The order matters: `kubectl config view` changes nothing, although `kubectl config` is listed for the
  // machine.
  if (isListed(harmlessVerbsByScope.nothing, program, args)) return 'nothing'
  if (isListed(harmlessVerbsByScope.machine, program, args)) return 'machine'
  return 'cluster'
}

function isListed(verbsByProgram: VerbsByProgram, program: string, args: readonly string[]): boolean {
  if (!Object.hasOwn(verbsByProgram, program)) return false
  const verbs = verbsByProgram[program] ?? []
  return verbs.some((verb) => startsWithVerb(args, verb))
}

/**
 * Checks whether the arguments of a program begin with a verb, which may have several words:
 * `rollout status`.
 */
export function startsWithVerb(args: readonly string[], verb: string): boolean {
  return verb === anyVerb || verb.split(' ').every((word, index) => args[index] === word)
}

/** Builds the table entries for programs whose verb does not matter. Spaces separate the names. */
function allowAnyVerb(programNames: string): VerbsByProgram {
  return Object.fromEntries(programNames.split(' ').map((program) => [program, [anyVerb]]))
}
