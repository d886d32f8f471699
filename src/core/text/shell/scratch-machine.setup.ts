import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { spawnSync } from '../../../testing/child-process.setup.ts'
import { callFaults } from './call-faults.fixture.ts'
import { skipWithout } from '../../../testing/system-tools.setup.ts'

export type Texts = Readonly<Record<string, string>>

/** It is relative, because `rooted` cannot move the target of a redirection. */
const home = 'my home, 2'
export const backupsInHome = `${home}/vcluster-backups`

/** They really run, with absolute paths moved below `$ROOT`. */
const filePrograms = 'cat cd chmod cmp cp ls mkdir mv rm tee'.split(' ')
const textPrograms = 'awk basename dirname grep gzip head od sed sha256sum sort stat tail tr'.split(' ')

/** Their stand-ins accept anything, so each call is compared with what the real program accepts. */
const checked = /^(?:kubectl|helm|vcluster|etcdutl|pg_|mysql)/

/** Names and times are the same in each run, so a call is known by its text. */
const usualStandIns: Texts = {
  ...Object.fromEntries(filePrograms.map((name) => [name, `rooted ${name} "$@"`])),
  tee: 'case "$*" in */dev/stderr) real cat ;; *) rooted tee "$@" ;; esac',
  date: 'echo "$NOW"',
  mktemp: 'real mkdir -m 700 "${2%.*}.1" && echo "${2%.*}.1"',
  sync: ':',
  sleep: 'wait',
  kill: ':',
}

/** Between the words of a recorded call. */
const gap = '\u001F'

/**
 * Counts the points at which a test can press Ctrl-C: the end of each call, and each `checkpoint` in a
 * stand-in. As in a terminal, a program and the whole process group get the signal. The outer shell survives.
 */
const interruptions = `
checkpoint() {
  [ -n "$CTRL_C_AT" ] || return 0
  read -r count_ < "$ROOT.count"
  echo $((count_ + 1)) > "$ROOT.count"
  [ $((count_ + 1)) != "$CTRL_C_AT" ] || /bin/sh -c 'echo Ctrl-C >&2; kill -s INT -- "-$0"' "$GROUP"
}
ended() { checkpoint; return "$1"; }`

/** Keeps Ctrl-C from reaching the tests. `spawnSync` has this option, but its types lack it. */
const ownProcessGroup = { detached: true }

/** Programs are functions, which start faster. No other program is on the PATH. */
const preludeOf = (standIns: Texts): string => `
real() { PATH=/usr/bin:/bin command "$@"; }
rooted() {
  for word_ do shift; case $word_ in /*) set -- "$@" "$ROOT$word_" ;; *) set -- "$@" "$word_" ;; esac; done
  real "$@"
}
option() { key_=$1; shift; for word_ do case $word_ in "$key_"=*) printf '%s' "\${word_#*=}" ;; esac; done; }
test() { rooted test "$@"; }
sh() {
  case $1 in
    -*c) (flags=$1 text=$2; shift 2; /bin/sh "$flags" "$PRELUDE$text" "$@") ;;
    *) sh -c "$(rooted cat "$1")" "$@" ;;
  esac
}
${interruptions}
${textPrograms.map((name) => `${name}() { real ${name} "$@"; }`).join('\n')}
${Object.entries({ ...usualStandIns, ...standIns })
  .map(
    ([name, body]) =>
      `${name}_() {\n${body}\n}\n${name}() {\nIFS='${gap}'; printf '%s\\0' "${name}${gap}$*" >&3; unset IFS\n[ "${name} $*" != "$FAILING" ] || return 1\n${name}_ "$@"; ended $?\n}`,
  )
  .join('\n')}
`

/**
 * A temporary folder in which printed scripts really create, move and delete files. It is their root and
 * their current directory.
 * @param standIns shell code in place of each program. It can use `rooted PROGRAM …`, and
 *   `option --NAME "$@"` for the value of an option.
 */
export function scratchMachine(given: Texts, standIns: Texts = {}) {
  skipWithout('gnu')
  const root = mkdtempSync(join(tmpdir(), 'scratch-'))
  onTestFinished(() => {
    for (const path of [root, `${root}.count`]) rmSync(path, { recursive: true, force: true })
  })
  for (const [name, text] of Object.entries(given)) {
    const isFolder = name.endsWith('/')
    mkdirSync(join(root, isFolder ? name : dirname(name)), { recursive: true })
    if (!isFolder) writeFileSync(join(root, name), text)
  }
  const prelude = preludeOf(standIns)
  return {
    /** The call whose text is in the variable `FAILING` fails. `CTRL_C_AT` is the number of a checkpoint. */
    run(script: string, variables: Texts = {}, shell = '/bin/sh') {
      writeFileSync(`${root}.count`, '0\n')
      const start = 'export GROUP=$$; trap : INT\n'
      const { status, error, output } = spawnSync(shell, ['-c', start + prelude + script], {
        ...ownProcessGroup,
        cwd: root,
        env: {
          FAILING: '',
          HOST_CONTEXT: 'CONTEXT',
          CTRL_C_AT: '',
          NOW: '20270110-030000',
          ...variables,
          HOME: home,
          PATH: '/nowhere',
          ROOT: root,
          PRELUDE: prelude,
        },
        stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
        encoding: 'utf8',
        timeout: 20_000,
      })
      if (error) throw error
      const [, out = '', err = '', calls = ''] = output.map((text) => text ?? '')
      const words = calls
        .split('\0')
        .slice(0, -1)
        .map((call) => call.split(gap))
      expect(
        words.flatMap(([program = '', ...args]) =>
          checked.test(program) ? callFaults({ program, args }) : [],
        ),
      ).toEqual([])
      return { ok: status === 0, out, err, calls: words.map((call) => call.join(' ')) }
    },
    /** The text of each file but `.gitignore`, by its path in the folder. */
    files: (folder = ''): Texts =>
      Object.fromEntries(
        readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
          .filter((name) => !name.endsWith('.gitignore') && statSync(join(root, folder, name)).isFile())
          .map((name) => [name, readFileSync(join(root, folder, name), 'utf8')]),
      ),
    permissions: (file: string): string => (statSync(join(root, file)).mode & 0o777).toString(8),
  }
}
