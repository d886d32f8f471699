import { startsWithPrompt, stripPrompt } from '../../core/text/paste/terminal.ts'
import { normalizeObjectKind } from '../../core/text/tables/kinds.ts'

// Recognises a command line in pasted terminal output, and parses it into its tool, verb, options and object.

/**
 * A command line in pasted terminal output, such as `$ kubectl get pods -n dev`. It tells a diagnosis what
 * the output below it shows.
 */
export interface PastedCommand {
  /** The program, such as `helm`. The alias `k` becomes `kubectl`. */
  readonly tool: string
  readonly verb: string
  /** The arguments after the verb. */
  readonly args: readonly string[]
  /** The command after `--`, as in `vcluster connect dev -- kubectl get pods`. Empty if there is none. */
  readonly commandAfterDashes: string
  readonly text: string
  readonly namespace: string | undefined
  /** A name, or a variable of the shell in the form `$NAME`. */
  readonly kubeContext: string | undefined
  /** The object that the command acts on, such as the pod of `kubectl logs`. */
  readonly namedObject: { readonly kind: string; readonly name: string | undefined }
}

/**
 * The tools whose command lines are recognized without a prompt. Each has the source of a regular expression
 * for the start of the word after it: a verb, the dash of an option, or any character (`.`).
 */
const verbPatternsByTool: Readonly<Record<string, string>> = {
  kubectl:
    'get|describe|logs|exec|top|apply|delete|create|edit|patch|auth|cp|drain|rollout|scale|version|config|events|port-forward|run|cluster-info|-|api-resources',
  helm: 'upgrade|install|list|ls|get|history|rollback|template|status|uninstall|diff|repo|-',
  vcluster:
    'connect|create|list|delete|snapshot|restore|certs|pause|resume|platform|debug|token|node|use|describe|-',
  flux: 'get|reconcile|suspend|resume|logs|events',
  argocd: 'app|cluster|proj',
  velero: 'restore|backup|get',
  oc: 'get|describe|logs|adm',
  etcdctl: '.',
  docker: 'ps|logs|exec|run|inspect',
  git: 'show|diff|log',
  journalctl: '.',
  systemctl: '.',
  history: '.',
  kubeadm: '.',
}

/**
 * Matches a bare `#`, and a sign after any one word, as in `node:~ #` or `[prod]$`. The shared prompts leave
 * these out, because in a values file they may be comments or content.
 */
const ambiguousPromptPattern = /^(?:\([\w.-]+\) )?(?:[\w.@:~/\\()[\]-]*\s?[$#%❯➜]|\[[^\]]*\][$#])\s+/

/** Returns what was typed after the prompt; empty if the line has no prompt. */
function readAfterPrompt(line: string): string {
  const text = line.trimStart()
  if (startsWithPrompt(text)) return stripPrompt(text)
  return ambiguousPromptPattern.test(text) ? text.replace(ambiguousPromptPattern, '') : ''
}

/** Matches the start of a line such as `kubectl get` or `helm upgrade`. */
const promptlessCommandPattern = new RegExp(
  `^(?:${Object.entries(verbPatternsByTool)
    .map(([tool, verbs]) => `${tool} (?:${verbs})`)
    .join('|')})`,
)

/** Matches the options after which we expect no value. */
const valuelessOptionPattern =
  /^(?:-[Aiwtd]+|-it|--(?:all-namespaces|previous|install|create-namespace|reuse-values|reset-values|wait|atomic|debug|watch|follow|show-labels|cluster|all-containers|ignore-errors|force|no-headers|rm|dry-run|tail|include-crds|i))$/

/** Matches `${NAME}` and `${NAME:?}`, also as the host's part of `${ARGO_CONTEXT:-${HOST_CONTEXT:?}}`. */
const variablePattern = /^(?:\$\{ARGO_CONTEXT:-)?\$\{(?<name>\w+)(?::\?)?\}\}?$/

/**
 * Parses a line as a command, or returns null if it is not one. It reads word by word, because a pattern over
 * the whole line would find "-n" in "--create-namespace".
 */
export function parsePastedCommand(line: string): PastedCommand | null {
  const text = promptlessCommandPattern.test(line) ? line : readAfterPrompt(line)
  if (text === '') return null
  const words = splitShellWords(text)
  const separatorIndex = words.findIndex((word) => ['|', '&&', ';', '--'].includes(word))
  const firstCommandWords = separatorIndex < 0 ? words : words.slice(0, separatorIndex)
  const [program = '', ...programArguments] = firstCommandWords.filter((word) => word !== 'sudo')
  const tool = program === 'k' ? 'kubectl' : program
  const { positionals, options } = parseArguments(tool, programArguments)
  const [verb = '', ...args] = positionals
  return {
    tool,
    verb,
    args,
    commandAfterDashes: words[separatorIndex] === '--' ? words.slice(separatorIndex + 1).join(' ') : '',
    text,
    namespace: options.get('-n') ?? options.get('--namespace'),
    kubeContext: (options.get('--context') ?? options.get('--kube-context'))?.replace(
      variablePattern,
      '$$$<name>',
    ),
    namedObject: findNamedObject(tool, verb, args),
  }
}

/** Splits a text at the spaces outside quotes, and removes the quotes. */
function splitShellWords(text: string): readonly string[] {
  const quotedWords = text.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []
  return quotedWords.map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'/g, '$1$2'))
}

interface ParsedArguments {
  readonly positionals: readonly string[]
  readonly options: ReadonlyMap<string, string>
}

/** Matches `-n`, `--namespace` and `--namespace=dev`. */
const optionPattern = /^(?<option>--?[\w-]+)(?:=(?<value>.*))?$/s

function parseArguments(tool: string, words: readonly string[]): ParsedArguments {
  const options = new Map<string, string>()
  const positionals: string[] = []
  const remainingWords = words.values()
  for (const word of remainingWords) {
    const { option, value } = optionPattern.exec(word)?.groups ?? {}
    // `-f` follows the log in `kubectl logs`, and names a file elsewhere.
    const isFollowOption = tool === 'kubectl' && option === '-f' && positionals[0] === 'logs'
    if (option === undefined) {
      positionals.push(word)
    } else if (value !== undefined) {
      options.set(option, value)
    } else if (/^-n[a-z0-9]/.test(option)) {
      // The namespace is attached, as in `-ndev`.
      options.set('-n', option.slice('-n'.length))
    } else if (!isFollowOption && !valuelessOptionPattern.test(word)) {
      // The next word is the value. Taking it from the iterator makes the loop skip it.
      options.set(option, remainingWords.next().value ?? '')
    }
  }
  return { positionals, options }
}

function findNamedObject(tool: string, verb: string, args: readonly string[]): PastedCommand['namedObject'] {
  if (tool === 'kubectl' || tool === 'oc') return findKubectlObject(verb, args)
  if (tool === 'helm') return { kind: 'release', name: args[0] }
  if (tool === 'vcluster') {
    // The name follows the subcommands, as in `vcluster snapshot create dev`.
    const subcommandPattern = /^(?:create|check|rotate|get|vcluster|list)$/
    return { kind: 'vcluster', name: args.find((word) => !subcommandPattern.test(word)) }
  }
  // Other tools may put the kind first and the name last, as in `argocd app get shop`.
  return { kind: verb, name: args.at(-1) }
}

function findKubectlObject(verb: string, args: readonly string[]): PastedCommand['namedObject'] {
  const [firstArgument] = args
  if (verb === 'logs' || verb === 'exec') return { kind: 'pod', name: firstArgument?.replace(/^pods?\//, '') }
  // kubectl accepts both `pod/web` and `pod web`.
  const kindAndName = firstArgument?.includes('/') ? firstArgument.split('/') : args
  const [kind = '', name] = kindAndName
  return { kind: normalizeObjectKind(kind), name }
}
