import { t } from '../../../../i18n/index.ts'
import { listControlPlaneVariables, findProxyVariable } from '../../../cluster/topology/proxy.ts'
import { isPathPrefix, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { splitVariableReferences } from '../persistence/expansion.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// These rules check the environment variables of the control plane. Kubernetes expands `$(NAME)` and `$$` in
// their values, and Go parses the proxy variables as URLs, so a value may not arrive as it was written.

/**
 * Reports the first variable that refers to a later one. The others are left out, because one move may fix
 * them too.
 */
function checkReferenceOrder({ values }: RuleContext): readonly RawFinding[] {
  const variables = listControlPlaneVariables(values)
  // The list is reversed so that the first definition of a name wins.
  const firstIndexByName = new Map(variables.map(({ name }, index) => [name, index] as const).toReversed())
  for (const [index, { name, value, path }] of variables.entries())
    for (const { name: referencedName } of splitVariableReferences(value ?? '')) {
      if (!referencedName) continue
      const definitionIndex = firstIndexByName.get(referencedName) ?? -1
      const laterVariable = definitionIndex > index ? variables[definitionIndex] : undefined
      if (!laterVariable) continue
      // The fix moves the later variable in front of this one, if both are in the same list.
      const listPath = path.slice(0, -1)
      const items = read.list(values, listPath)
      const fromIndex = Number(laterVariable.path.at(-1))
      const toIndex = Number(path.at(-1))
      const reorderedItems = items.toSpliced(fromIndex, 1).toSpliced(toIndex, 0, items[fromIndex] ?? null)
      return [
        {
          paths: [path],
          message: t`${name} refers to ${referencedName}, which is defined after it, so Kubernetes leaves the reference as it is.`,
          ...(isPathPrefix(listPath, laterVariable.path) && {
            fix: fix.toConfirm(t`Define ${referencedName} first`, editValue.set(listPath, reorderedItems)),
          }),
        },
      ]
    }
  return []
}

/** Matches the characters that Go's `net/url` rejects between the scheme and the last `@`. */
const invalidLoginCharacters = /%(?![\da-f]{2})|[^\w.~!$&'()*+,;=:@%-]/giu

/** Half a surrogate pair cannot be encoded. */
const percentEncode = (character: string): string =>
  encodeURIComponent(character.replace(/\p{Cs}/u, '\ufffd'))

function checkProxyLogins({ values }: RuleContext): readonly RawFinding[] {
  const variables = listControlPlaneVariables(values)
  return (['HTTPS_PROXY', 'HTTP_PROXY'] as const).flatMap((name) => {
    const variable = findProxyVariable(variables, name)
    // Splits `http://bob:secret@proxy:3128` into `http://`, `bob:secret` and `@proxy:3128`.
    const [, scheme = '', login = '', host = ''] =
      /^(\w+:\/\/)?(.*)(@[^@]*)$/s.exec(variable?.value ?? '') ?? []
    const encodedLogin = splitVariableReferences(login)
      .map((piece) =>
        piece.name === undefined
          ? piece.written.replaceAll(invalidLoginCharacters, percentEncode)
          : piece.written,
      )
      .join('')
    if (!variable || encodedLogin === login) return []
    return {
      paths: [variable.path],
      message: t`The login in ${variable.name} has characters that a URL cannot contain, so the control plane will not use this proxy.`,
      fix: fix.toConfirm(
        t`Percent-encode the login`,
        editValue.set([...variable.path, 'value'], scheme + encodedLogin + host),
      ),
    }
  })
}

/**
 * Matches two or three dollar signs. `$$` before a bracket escapes a reference on purpose, and four or more
 * have been doubled already.
 */
const accidentalEscapePattern = /(?<!\$)\${2,3}(?![$({])/g

/** Matches an address with `$$` in its login, such as `http://bob:pa$$word@proxy`. */
const loginWithDollarsPattern = /^(?:\w+:\/\/)?[^\s/]*\$\$\S*@[^\s@]+$/
const maxAddressLength = 2000
const passwordHashPattern = /\$\$(?:\d\w?|apr1|argon2\w*)\$\$/

/**
 * Checks whether a variable holds a password, or an address with a login. In a script, or in a hash such as
 * `$$2y$$10$$`, `$$` is usually meant as an escape.
 */
const isCredential = (name: string, value: string): boolean =>
  loginWithDollarsPattern.test(value.slice(0, maxAddressLength)) ||
  (/pass|pwd|secret|token|key/i.test(name) && !passwordHashPattern.test(value))

const checkDollarSigns = ({ values }: RuleContext): readonly RawFinding[] =>
  listControlPlaneVariables(values).flatMap(({ name, value, path }) => {
    if (value === null) return []
    const escapedValue = value.replaceAll(accidentalEscapePattern, (dollarSigns) => dollarSigns.repeat(2))
    if (escapedValue === value || !isCredential(name, value)) return []
    return {
      paths: [path],
      message: t`Kubernetes replaces $$ in ${name} with a single $, so the control plane gets a different value.`,
      fix: fix.toConfirm(t`Double the dollar signs`, editValue.set([...path, 'value'], escapedValue)),
    }
  })

const buildProxyVariable = (login: string) => ({
  name: 'HTTP_PROXY',
  value: `http://${login}@proxy.example.com:3128`,
})
const loginVariable = { name: 'LOGIN', valueFrom: { secretKeyRef: { name: 'proxy', key: 'login' } } }

export const variableRules: readonly Rule[] = [
  {
    id: 'variable-used-before-definition',
    severity: 'warning',
    title: 'A variable is used before it is defined',
    why: 'Kubernetes expands a reference such as $(NAME) only if that variable comes earlier in the list.',
    docs: [
      'https://kubernetes.io/docs/tasks/inject-data-application/define-interdependent-environment-variables/',
    ],
    check: checkReferenceOrder,
    examples: {
      bad: [ruleExample.env(buildProxyVariable('$(LOGIN)'), loginVariable)],
      good: [
        ruleExample.env(loginVariable, buildProxyVariable('$(LOGIN)')),
        ruleExample.env(buildProxyVariable('$$(LOGIN)'), loginVariable),
      ],
    },
  },
  {
    id: 'variable-loses-dollar',
    severity: 'warning',
    title: 'A password loses a dollar sign',
    why: 'In the value of a variable, $$ is the escape for one dollar sign. Values from a Secret are taken as they are.',
    docs: [
      'https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#environment-variables',
    ],
    check: checkDollarSigns,
    examples: {
      bad: [
        ruleExample.env(buildProxyVariable('bob:pa$$word')),
        ruleExample.env({ name: 'DB_PASSWORD', value: 'ca$$$h' }),
      ],
      good: [
        ruleExample.env(buildProxyVariable('bob:pa$$$$word')),
        ruleExample.env(buildProxyVariable('bob:pa$word')),
        ruleExample.env(buildProxyVariable('$$(LOGIN)')),
        ruleExample.env({ name: 'PROMPT', value: 'echo $$HOME' }),
        ruleExample.env({ name: 'PASSWORD_HASH', value: '$$2y$$10$$abc' }),
      ],
    },
  },
  {
    id: 'proxy-login-invalid',
    severity: 'warning',
    title: 'The proxy address is not a valid URL',
    why: 'Go rejects a user name or password with a backslash, a space, a quote or a bare percent sign.',
    docs: ['https://pkg.go.dev/net/url#Parse', 'https://pkg.go.dev/golang.org/x/net/http/httpproxy'],
    check: checkProxyLogins,
    examples: {
      bad: [ruleExample.env(buildProxyVariable('CORP\\bob')), ruleExample.env(buildProxyVariable('100%'))],
      good: [
        ruleExample.env(buildProxyVariable('CORP%5Cbob')),
        ruleExample.env(buildProxyVariable('bob@corp')),
      ],
    },
  },
]
