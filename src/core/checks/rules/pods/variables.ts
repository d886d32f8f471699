import { t } from '../../../../i18n/index.ts'
import {
  type EnvVariable,
  listControlPlaneEnvVariables,
  findProxyVariable,
} from '../../../cluster/topology/env-variables.ts'
import type { JsonObject } from '../../../text/json.ts'
import { isPathPrefix, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { splitVariableReferences } from './variable-references.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// These rules check the environment variables of the control plane. Kubernetes expands `$(NAME)` and `$$` in
// their values, and Go parses the proxy variables as URLs, so a value may not arrive as it was written.

const exampleLoginVariable = { name: 'LOGIN', valueFrom: { secretKeyRef: { name: 'proxy', key: 'login' } } }

export const environmentVariableRules: readonly Rule[] = [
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
      bad: [ruleExample.env(exampleProxyWithLogin('$(LOGIN)'), exampleLoginVariable)],
      good: [
        ruleExample.env(exampleLoginVariable, exampleProxyWithLogin('$(LOGIN)')),
        ruleExample.env(exampleProxyWithLogin('$$(LOGIN)'), exampleLoginVariable),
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
        ruleExample.env(exampleProxyWithLogin('bob:pa$$word')),
        ruleExample.env({ name: 'DB_PASSWORD', value: 'ca$$$h' }),
      ],
      good: [
        ruleExample.env(exampleProxyWithLogin('bob:pa$$$$word')),
        ruleExample.env(exampleProxyWithLogin('bob:pa$word')),
        ruleExample.env(exampleProxyWithLogin('$$(LOGIN)')),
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
      bad: [
        ruleExample.env(exampleProxyWithLogin('CORP\\bob')),
        ruleExample.env(exampleProxyWithLogin('100%')),
      ],
      good: [
        ruleExample.env(exampleProxyWithLogin('CORP%5Cbob')),
        ruleExample.env(exampleProxyWithLogin('bob@corp')),
      ],
    },
  },
]

/**
 * Reports the first variable that refers to a later one. Further such variables are not reported, because one
 * move may fix them too.
 */
function checkReferenceOrder({ values }: RuleContext): readonly RawFinding[] {
  const reference = findFirstForwardReference(listControlPlaneEnvVariables(values))
  if (!reference) return []
  const { variable, laterVariable } = reference
  const finding = {
    paths: [variable.path],
    message: t`${variable.name} refers to ${laterVariable.name}, which is defined after it, so Kubernetes leaves the reference as it is.`,
  }
  const moveFix = buildMoveFix(values, variable, laterVariable)
  return [moveFix ? { ...finding, fix: moveFix } : finding]
}

function findFirstForwardReference(
  variables: readonly EnvVariable[],
): { variable: EnvVariable; laterVariable: EnvVariable } | null {
  // This map starts with the first definition of every name, and loses each one when the search reaches it.
  const laterVariablesByName = new Map<string, EnvVariable>()
  for (const variable of variables) {
    if (!laterVariablesByName.has(variable.name)) laterVariablesByName.set(variable.name, variable)
  }
  for (const variable of variables) {
    laterVariablesByName.delete(variable.name)
    for (const { referencedName } of splitVariableReferences(variable.value ?? '')) {
      const laterVariable = referencedName ? laterVariablesByName.get(referencedName) : undefined
      if (laterVariable) return { variable, laterVariable }
    }
  }
  return null
}

/**
 * Builds a fix that moves `laterVariable` in front of `variable`. Returns null if they are in different
 * lists: the StatefulSet and the distribution each have their own `env`.
 */
function buildMoveFix(values: JsonObject, variable: EnvVariable, laterVariable: EnvVariable): Fix | null {
  const listPath = variable.path.slice(0, -1)
  const isInSameList = isPathPrefix(listPath, laterVariable.path)
  if (!isInSameList) return null
  const oldIndex = Number(laterVariable.path.at(-1))
  const newIndex = Number(variable.path.at(-1))
  const items = [...read.list(values, listPath)]
  const movedItems = items.splice(oldIndex, 1)
  items.splice(newIndex, 0, ...movedItems)
  return fix.toConfirm(t`Define ${laterVariable.name} first`, editValue.set(listPath, items))
}

/**
 * Matches two or three dollar signs, as in `pa$$word`. The fix doubles them, so four or more count as fixed.
 * `$$(` and `$${` are left alone, because they escape a reference on purpose, for Kubernetes or for another
 * tool.
 */
const accidentalEscapePattern = /(?<!\$)\${2,3}(?![$({])/g

function checkDollarSigns({ values }: RuleContext): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const { name, value, path } of listControlPlaneEnvVariables(values)) {
    if (value === null) continue
    const escapedValue = value.replaceAll(accidentalEscapePattern, (dollarSigns) => dollarSigns.repeat(2))
    if (escapedValue === value || !isCredential(name, value)) continue
    findings.push({
      paths: [path],
      message: t`Kubernetes replaces $$ in ${name} with a single $, so the control plane gets a different value.`,
      fix: fix.toConfirm(t`Double the dollar signs`, editValue.set([...path, 'value'], escapedValue)),
    })
  }
  return findings
}

/** Matches an address with `$$` in its login, such as `http://bob:pa$$word@proxy`. */
const loginWithDollarsPattern = /^(?:\w+:\/\/)?[^\s/]*\$\$\S*@[^\s@]+$/
/** `loginWithDollarsPattern` backtracks, so it gets only the start of a long value. */
const maxAddressLength = 2000

const secretNamePattern = /pass|pwd|secret|token|key/i
/** Matches the start of a password hash with escaped dollar signs, such as `$$2y$$` or `$$argon2id$$`. */
const escapedHashPattern = /\$\$(?:\d\w?|apr1|argon2\w*)\$\$/

/**
 * Checks whether a variable holds a plain password, or an address with a login. Elsewhere, such as in a
 * script or a password hash, `$$` is usually meant as an escape.
 */
function isCredential(name: string, value: string): boolean {
  const isAddressWithLogin = loginWithDollarsPattern.test(value.slice(0, maxAddressLength))
  if (isAddressWithLogin) return true
  return secretNamePattern.test(name) && !escapedHashPattern.test(value)
}

function checkProxyLogins({ values }: RuleContext): readonly RawFinding[] {
  const variables = listControlPlaneEnvVariables(values)
  const proxyVariables = [
    findProxyVariable(variables, 'HTTPS_PROXY'),
    findProxyVariable(variables, 'HTTP_PROXY'),
  ]
  return proxyVariables.filter((variable) => variable !== undefined).flatMap(checkProxyLogin)
}

/** Splits `http://bob:secret@proxy:3128` into `http://`, `bob:secret` and `proxy:3128`. */
const proxyUrlPattern = /^(?<scheme>\w+:\/\/)?(?<login>.*)@(?<address>[^@]*)$/s

function checkProxyLogin({ name, value, path }: EnvVariable): readonly RawFinding[] {
  const urlParts = proxyUrlPattern.exec(value ?? '')?.groups
  if (!urlParts) return []
  const { scheme = '', login = '', address = '' } = urlParts
  const encodedLogin = encodeLogin(login)
  if (encodedLogin === login) return []
  const edit = editValue.set([...path, 'value'], `${scheme}${encodedLogin}@${address}`)
  return [
    {
      paths: [path],
      message: t`The login in ${name} has characters that a URL cannot contain, so the control plane will not use this proxy.`,
      fix: fix.toConfirm(t`Percent-encode the login`, edit),
    },
  ]
}

/**
 * Matches what Go's `net/url` rejects in a login: a `%` without two hex digits, and characters such as `\`.
 */
const invalidLoginCharacterPattern = /%(?![\da-f]{2})|[^\w.~!$&'()*+,;=:@%-]/giu

/**
 * Percent-encodes the invalid characters, except within references: `CORP\$(USER)` becomes `CORP%5C$(USER)`.
 */
function encodeLogin(login: string): string {
  const encodedParts = splitVariableReferences(login).map(({ sourceText, referencedName }) => {
    const isReference = referencedName !== undefined
    return isReference ? sourceText : sourceText.replaceAll(invalidLoginCharacterPattern, percentEncode)
  })
  return encodedParts.join('')
}

function percentEncode(character: string): string {
  // `encodeURIComponent` throws on half a surrogate pair, so that becomes the replacement character.
  return encodeURIComponent(character.replace(/\p{Cs}/u, '\ufffd'))
}

function exampleProxyWithLogin(login: string): JsonObject {
  return { name: 'HTTP_PROXY', value: `http://${login}@proxy.example.com:3128` }
}
