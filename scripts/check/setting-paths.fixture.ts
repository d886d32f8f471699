import { parseSync } from 'vite'
import { isNode, type Node } from '../build/syntax-tree.ts'
import type { Sources } from '../test/runner/imports.ts'

// Finds the paths that the sources spell out, as text or as a list of keys, also with the help of constants.

export interface LiteralPath {
  readonly file: string
  /** Dotted, with `?` for a part that is known only at run time. */
  readonly path: string
  /** The name of the function, property or constant that gets it. */
  readonly reader: string
  /** The name of the argument before it, such as `values` in `read.list(context.values, path)`. */
  readonly source: string
}

type FindConstant = (name: string) => string | undefined

const unknown = '?'

const getChild = (node: Node, key: string): Node => node[key] as Node
const listChildren = (node: Node, key: string): readonly Node[] => (node[key] ?? []) as readonly Node[]

function getName(node?: Node | null): string {
  if (node?.type !== 'MemberExpression') return (node?.['name'] ?? '') as string
  return node['computed'] ? '' : `${getName(getChild(node, 'object'))}.${getName(getChild(node, 'property'))}`
}

function evaluate(node: Node | null | undefined, findConstant: FindConstant): string {
  if (!node) return unknown
  const evaluateAll = (key: string) => listChildren(node, key).map((child) => evaluate(child, findConstant))
  if (node.type === 'Literal') return typeof node['value'] === 'string' ? node['value'] : unknown
  if (node.type === 'TemplateElement') return (node['value'] as { raw: string }).raw
  if (node.type === 'TemplateLiteral')
    return String.raw({ raw: evaluateAll('quasis') }, ...evaluateAll('expressions'))
  if (node.type === 'SpreadElement') return evaluate(getChild(node, 'argument'), findConstant)
  if (node.type === 'ArrayExpression') {
    const parts = evaluateAll('elements')
    const isListOfPaths = listChildren(node, 'elements').some(
      (item, index) => parts[index]?.includes('.') && item.type !== 'SpreadElement',
    )
    return isListOfPaths ? unknown : parts.join('.')
  }
  if (getName(getChild(node, 'callee')) === 'splitDottedPath') return evaluateAll('arguments').join()
  return findConstant(getName(node)) ?? unknown
}

/** Lists the constants of a block by name. The members of an object count too, as `valuePaths.coredns`. */
function listConstants(block: Node): readonly (readonly [name: string, value: Node])[] {
  return listChildren(block, 'body')
    .flatMap((statement) => listChildren((statement['declaration'] ?? statement) as Node, 'declarations'))
    .filter((declaration) => declaration['init'])
    .flatMap((declaration) => {
      const name = getName(getChild(declaration, 'id'))
      let value = getChild(declaration, 'init')
      while (value.type.startsWith('TS')) value = getChild(value, 'expression')
      const members = listChildren(value, 'properties').map(
        (member) => [`${name}.${getName(getChild(member, 'key'))}`, getChild(member, 'value')] as const,
      )
      return name === '' ? [] : [[name, value] as const, ...members]
    })
}

function openScope(block: Node, findOutside: FindConstant): FindConstant {
  const constants = new Map(listConstants(block))
  const findConstant: FindConstant = (name) =>
    constants.has(name) ? evaluate(constants.get(name), findConstant) : findOutside(name)
  return findConstant
}

export function listLiteralPaths(sources: Sources): readonly LiteralPath[] {
  // An exported name exists only once, so imports need not be followed.
  const scopesByExport = new Map<string, FindConstant>()
  const findExport: FindConstant = (name) => scopesByExport.get(name.replace(/\..*/, ''))?.(name)
  const parse = (file: string, text: string) => parseSync(file, text).program as unknown as Node
  for (const [file, text] of sources) {
    const names = text.match(/(?<=^export const )\w+(?:Paths?|Section|Setting|Prefix)\b/gm) ?? []
    if (names.length === 0) continue
    const scope = openScope(parse(file, text), (name) =>
      names.some((own) => name.startsWith(own)) ? undefined : findExport(name),
    )
    for (const name of names) scopesByExport.set(name, scope)
  }

  const paths: LiteralPath[] = []
  function visit(node: Node, parent: Node, file: string, outerScope: FindConstant): void {
    const scope = /^(?:Program|BlockStatement)$/.test(node.type) ? openScope(node, outerScope) : outerScope
    if (/^(?:Literal|TemplateLiteral|ArrayExpression)$/.test(node.type)) {
      const path = evaluate(node, scope).replace(/\.$/, '')
      const siblings = listChildren(parent, 'arguments')
      const source = getName(siblings[siblings.indexOf(node) - 1])
      if (/^[a-z?][\w.*?-]*$/.test(path))
        paths.push({
          file,
          path,
          reader: getName((parent['callee'] ?? parent['key'] ?? parent['id']) as Node),
          source,
        })
    }
    // The items of a list go to the reader of that list.
    const owner = node.type === 'ArrayExpression' ? parent : node
    for (const value of Object.values(node)) {
      if (isNode(value)) visit(value, owner, file, scope)
      else if (Array.isArray(value))
        for (const child of value) if (isNode(child)) visit(child, owner, file, scope)
    }
  }
  for (const [file, text] of sources) {
    const program = parse(file, text)
    visit(program, program, file, findExport)
  }
  return paths
}
