import tools from './tools.json' with { type: 'json' }

/** A recorded program call. */
export interface Call {
  readonly program: string
  readonly args: readonly string[]
  /** Its standard input; recorded for `--filename=-` only. */
  readonly input: string
}

/** The value of an option; undefined if the call does not have it. */
export const option = (args: readonly string[], name: string): string | undefined =>
  args.find((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1)

/**
 * The options that a tool accepts, from its help or documentation. `name=` needs a value, `name?` takes one
 * only in the same word, and `name` is a switch. The options of a verb are in addition to those in
 * `everywhere`.
 */
interface Tool {
  readonly everywhere: string
  readonly verbs: Readonly<Record<string, string>>
  /** Dashes before an option; two by default. */
  readonly dashes?: number
  /** Single-letter switches, which can be combined behind one dash. */
  readonly letters?: string
}

const table: Readonly<Record<string, Tool>> = tools

/** The longest verb that the words begin with: `rollout status`. */
const verbOf = (program: string, words: readonly string[]): string | undefined =>
  Object.keys(table[program]?.verbs ?? {})
    .filter((verb) => verb === '' || `${words.join(' ')} `.startsWith(`${verb} `))
    .toSorted((first, other) => other.length - first.length)[0]

function optionFault(word: string, known: readonly string[], dashes: number): string | null {
  const [, lead = '', name = '', value] = /^(-+)([^=]*)(?:=(.*))?$/s.exec(word) ?? []
  if (lead.length !== dashes) return `${word} has ${lead.length} dashes`
  if (known.includes(`${name}=`) || known.includes(`${name}?`)) return value ? null : `${word} has no value`
  if (!known.includes(name)) return `${word} does not exist`
  return value === undefined || value === 'true' || value === 'false' ? null : `${word} is a switch`
}

/** Kinds whose deletion cascades to the objects that they own. */
const owner = /^(?:statefulset|deployment|service)\//

/**
 * The options that each kubectl verb must have. `wait` needs `--timeout`, because its default is only 30
 * seconds.
 */
const neededOptions: Readonly<Record<string, readonly string[]>> = {
  wait: ['--for', '--timeout'],
  run: ['--image'],
  scale: ['--replicas'],
  patch: ['--patch'],
  create: ['--filename'],
}

/** The rebuild of etcd removes its members on purpose, and asks the host about that first. */
const isRemovalOfEtcd = (words: readonly string[], options: readonly string[]): boolean =>
  words.filter((word) => owner.test(word)).every((word) => /^statefulset\/.*-etcd$/.test(word)) &&
  (options.includes('--cascade=foreground') || options.includes('--dry-run=server'))

/** Faults of kubectl calls that its options do not show. */
function kubectlFaults(
  verb: string,
  words: readonly string[],
  options: readonly string[],
): readonly string[] {
  const hasSelector = options.some((candidate) => candidate.startsWith('--selector='))
  return [
    ...(neededOptions[verb] ?? []).filter((name) => !option(options, name)).map((name) => `needs ${name}`),
    ...(words.includes('') ? ['an empty word'] : []),
    ...(hasSelector && words.some((word) => word.includes('/')) ? ['a selector next to a name'] : []),
    ...(verb === 'delete' &&
    words.some((word) => owner.test(word)) &&
    !options.includes('--cascade=orphan') &&
    !isRemovalOfEtcd(words, options)
      ? ['deletes what the object owns']
      : []),
  ]
}

/** Programs whose arguments are not in the table. */
export const unchecked =
  'openssl cat rm sh ls df base64 bash uname scp sysctl tee mv chmod gzip tar rclone'.split(' ')

/** Why the tool would reject a call, or do something else than it says; empty if it is right. */
export function callFaults({ program, args }: Pick<Call, 'program' | 'args'>): readonly string[] {
  const tool = table[program]
  if (unchecked.includes(program)) return []
  if (!tool) return [`unknown program ${program}`]
  // Everything after the container is for the program in it.
  if (program === 'docker' && args[0] === 'exec' && args[2] !== undefined)
    return callFaults({ program: args[2], args: args.slice(3) })
  const end = args.includes('--') ? args.indexOf('--') : args.length
  const own = args.slice(0, end)
  const options = own.filter((word) => word.startsWith('-'))
  const words = own.filter((word) => !word.startsWith('-'))
  const verb = verbOf(program, words)
  if (verb === undefined) return [`unknown verb: ${program} ${words.join(' ')}`]
  const known = `${tool.everywhere} ${tool.verbs[verb]}`.split(' ')
  const [inner, ...rest] = args.slice(end + 1)
  const runsOther = ['kubectl exec', 'vcluster connect'].includes(`${program} ${verb}`) && inner !== undefined
  return [
    ...options
      .filter((word) => tool.letters === undefined || !new RegExp(`^-[${tool.letters}]+$`).test(word))
      .flatMap((word) => optionFault(word, known, tool.dashes ?? 2) ?? []),
    ...(program === 'kubectl' ? kubectlFaults(verb, words.slice(verb.split(' ').length), options) : []),
    ...(runsOther && words.length > 1 ? callFaults({ program: inner, args: rest }) : []),
  ].map((fault) => (fault.startsWith(program) ? fault : `${program} ${verb}: ${fault}`))
}

const programs = [
  'kubectl',
  'helm',
  'vcluster',
  'flux',
  'argocd',
  'terraform',
  'clusterctl',
  'etcdctl',
  'etcdutl',
]
const mention = new RegExp(`(["“„]?)\\b(${programs.join('|')}) ([^"“”\`;:,()]+)`, 'g')

/**
 * Faults of the commands in a sentence. In quotation marks, the verb must exist. Elsewhere, a program's name
 * may begin a normal clause, so only its options are checked, and only behind a verb.
 */
export function commandFaults(text: string): readonly string[] {
  return [...text.matchAll(mention)].flatMap(([, quote, program = '', rest = '']) => {
    const args = rest
      .replaceAll(/(?<!=)\.(?= |$)/g, '')
      .split(/\s+/)
      .filter((word) => word !== '')
    const words = args.filter((word) => !word.startsWith('-'))
    const verbs = Object.keys(table[program]?.verbs ?? {})
    const isVerb = verbOf(program, words) !== undefined
    const isPart = verbs.some((verb) => verb.startsWith(`${words[0]} `))
    if (!isVerb) return quote === '' || isPart ? [] : [`unknown verb: ${program} ${rest}`]
    return callFaults({ program, args: args.filter((word) => !word.startsWith('{')) })
  })
}
