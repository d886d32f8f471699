import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Call, unchecked } from './call-faults.fixture.ts'
import tools from './tools.json' with { type: 'json' }
import { execFileSync } from '../../../testing/child-process.setup.ts'

const programs = [...Object.keys(tools), ...unchecked]

/** The pod that the kubectl stand-in reports as the holder of the Lease. */
export const leader = 'some-leader'

/** A restore looks for this key in its backup. */
const backupContent = '/registry/namespaces/kube-system'

/** What each stand-in prints, so that later commands find what they look for. */
const outputs: Readonly<Record<string, string>> = {
  kubectl: `${leader}-external-vcluster-controller`,
  vcluster: 'Completed. Successfully restored snapshot',
  base64: 'e30K',
  gzip: `${backupContent} -- Dump completed`,
  pg_restore: backupContent,
  tar: '/vcluster/mappings/pod',
}

/** A stand-in that records its arguments. Calls that begin with `$failing` fail. Argo CD is always idle. */
const stub = (program: string): string => `${program}() {
  case "${program} $*" in 'tee -a /dev/stderr') sed ''; return ;; esac
  case "${program} $*" in 'mkdir -p ./vcluster-backups'* | 'chmod 700 ./vcluster-backups') return ;; esac
  input=''
  case "$*" in
    *--filename=-*) while IFS= read -r line || test -n "$line"; do input="$input$line
"; done ;;
  esac
  printf '%s\\0' "$#" ${program} "$@" "$input" >&3
  case "${program} $*" in "$failing"*) return 1 ;; esac
  case "$*" in *'{.operation}'* | *'{.spec.volumeName}'* | *'deletionTimestamp}'* | *'{.spec.strategy.type}'* | *'application-set-refresh}'*) return ;; esac
  case "$*" in *spec.nodeName!=*) return ;; esac
  case "$*" in 'get pv '*'{.status.phase}'*) echo Released; return ;; esac
  case "$*" in 'get pv '*kept-for=*) echo "\${3##*=}" >| kept-for ;; *'kept-for}'*) sed '' kept-for; return ;; esac
  case "$*" in 'get secret/'*-certs' --output=yaml'*) echo ca.key: a2V5; return ;; esac
  case "$*" in 'get pvc '*'{.status.phase}'*) echo Bound; return ;; esac
  case "$*" in 'get persistentvolumes '*=NS:*) echo NS CLAIM; return ;; esac
  case "$*" in 'get job/'*'.type}'*) echo Complete; return ;; esac
  case "$*" in 'config current-context') echo CONTEXT; return ;; esac
  printf '%s' '${outputs[program] ?? ''}'
}`

/** The only programs that really run: they edit files and text for the next one. */
const editors = ['sed', 'awk', 'grep', 'tail', 'cut', 'mktemp', 'date'].map(
  (name) => `${name}=$(command -v ${name})\n${name}() { "$${name}" "$@"; }`,
)

/** The stand-ins know no versions, so every wanted version counts as deployed. */
const anyVersion = `grep() { case "$*" in *'|$)') ;; *) "$grep" "$@" ;; esac; }`

/** Makes `sleep` skip its delay and `kill` do nothing. By default, no call fails. */
const instant = ['sleep() { wait; }', 'kill() { :; }', "failing='no program'"]

/**
 * Removes the folder from Standalone's binaries, because the stand-ins are shell functions, which a path
 * would bypass.
 */
const withoutFolder = (commands: string): string =>
  commands.replaceAll(/\/var\/lib\/vcluster\/bin\/vcluster(?:-cli)?/g, 'vcluster')

/** Writes a call record with an empty program name, which marks the start of a group. */
const separator = String.raw`printf '0\0\0\0' >&3`

/**
 * Runs groups of commands in a real shell that finds only stand-ins, in a separate directory with these
 * files, and returns the calls of each group.
 * @throws if the shell cannot parse a command, a variable is not set, or another program is called
 */
export function runGroups(
  groups: readonly (readonly string[])[],
  files: Readonly<Record<string, string>> = {},
): readonly (readonly Call[])[] {
  const folder = mkdtempSync(join(tmpdir(), 'commands-'))
  mkdirSync(join(folder, 'vcluster-backups'))
  for (const [name, text] of Object.entries({ NAME: backupContent, FILE: '', ...files }))
    writeFileSync(join(folder, name), text)
  const commands = groups.flatMap((group) => [separator, ...group.map(withoutFolder)])
  const script = [
    'set -eu',
    'HOST_CONTEXT=CONTEXT',
    'HOME=.',
    ...editors,
    anyVersion,
    ...instant,
    ...programs.map(stub),
    'PATH=/nowhere',
    'exec 3>calls',
    ...commands,
  ].join('\n')
  try {
    execFileSync('/bin/sh', { cwd: folder, input: script, stdio: ['pipe', 'pipe', 'pipe'] })
    const words = readFileSync(join(folder, 'calls'), 'utf8').split('\0')
    const calls: Call[][] = []
    for (let at = 0; at < words.length - 1; at += Number(words[at]) + 3) {
      const end = at + 2 + Number(words[at])
      const program = words[at + 1] ?? ''
      if (program === '') calls.push([])
      else calls.at(-1)?.push({ program, args: words.slice(at + 2, end), input: words[end] ?? '' })
    }
    return calls
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The same for a single group. */
export const runCommands = (commands: readonly string[]): readonly Call[] => runGroups([commands]).flat()
