import { Children, isValidElement, type Key, type ReactElement, type ReactNode } from 'react'
import { Fragment, jsx as reactJsx, jsxs as reactJsxs } from 'react/jsx-runtime'

// All our JSX is compiled to these functions, which make it safe for a browser to translate the page.
//
// A translator replaces text nodes. React keeps the old ones, so it updates text that is no longer shown, and
// throws when it removes one (React issue 11538). It keeps no node for the only text of an element, so every
// text gets an element of its own. A component must therefore return text as JSX: `<>{text}</>`.

type Props = Readonly<Record<string, unknown>>

/** Unlike `span`, this tag matches no selector that is meant for another element. */
export const textTag = 'x-text' as 'span'

/** Code, keys and names. */
const untranslatedTags: ReadonlySet<unknown> = new Set(['bdi', 'code', 'kbd', 'pre', 'samp', 'textarea'])

/** These allow no `x-text`, and SVG does not draw it. Give them text, and no component that returns text. */
const plainTextTags: ReadonlySet<unknown> = new Set([
  'option',
  'text',
  'textPath',
  'textarea',
  'title',
  'tspan',
])

export { Fragment }

/** A function component that returns no bare text. */
export type Component<ComponentProps = object> = (
  props: ComponentProps,
) => JSX.Element | JSX.Element[] | false | null | undefined

/** React's types, but with our `Component`. */
export declare namespace JSX {
  type ElementType =
    | keyof IntrinsicElements
    | Component<never>
    | (new (props: never) => React.Component)
    | Pick<React.ExoticComponent, '$$typeof'>
  type Element = React.JSX.Element
  type ElementChildrenAttribute = React.JSX.ElementChildrenAttribute
  type IntrinsicAttributes = React.JSX.IntrinsicAttributes
  type IntrinsicElements = React.JSX.IntrinsicElements
}

export const jsx = (type: React.ElementType, props: Props, key?: Key): ReactElement =>
  reactJsx(type, protectProps(type, props), key)

export function jsxs(type: React.ElementType, props: Props, key?: Key): ReactElement {
  const protectedProps = protectProps(type, props)
  return (Array.isArray(protectedProps['children']) ? reactJsxs : reactJsx)(type, protectedProps, key)
}

function protectProps(type: React.ElementType, props: Props): Props {
  const ownChildren = props['children'] as ReactNode
  const isPlain = plainTextTags.has(type)
  const children = isPlain && ownChildren ? unwrapTexts(ownChildren) : ownChildren
  if (type === Fragment) return { ...props, children: wrapTexts(children) }
  if (typeof type !== 'string') return props
  const ownProps = untranslatedTags.has(type) ? { translate: 'no', ...props } : props
  if (!Array.isArray(children)) return ownProps
  const isOnlyText = children.every((child) => isText(child) || isNothing(child))
  if (isOnlyText) return { ...ownProps, children: children.filter(isText).join('') }
  return { ...ownProps, children: isPlain ? children : wrapTexts(children) }
}

/** Flattens lists and fragments. A fragment has wrapped its texts before its parent is known. */
function unwrapTexts(children: ReactNode): ReactNode[] {
  return (
    Children.map(children, (child) =>
      isValidElement<React.PropsWithChildren>(child) && (child.type === Fragment || child.type === textTag)
        ? unwrapTexts(child.props.children)
        : child,
    ) ?? []
  )
}

/** Joins adjacent texts, which are one item in a flex box. Children keep their index, and so their state. */
function wrapTexts(children: ReactNode): ReactNode {
  if (isText(children)) return wrapText(String(children), 0)
  if (!Array.isArray(children)) return children
  const wrappedChildren: ReactNode[] = []
  let text = ''
  let textIndex = 0
  for (const [index, child] of (children as ReactNode[]).entries()) {
    wrappedChildren.push(isText(child) ? null : wrapTexts(child))
    if (isText(child)) {
      if (text === '') textIndex = index
      text += child
      wrappedChildren[textIndex] = wrapText(text, textIndex)
    } else if (!isNothing(child)) text = ''
  }
  return wrappedChildren
}

/** White space must not become an item of a flex box or grid. */
const withoutBox = { display: 'contents' }

function wrapText(text: string, index: number): ReactNode {
  const style = text.trim() === '' ? withoutBox : undefined
  return text && reactJsx(textTag, { children: text, style }, `x-text ${index}`)
}

const isText = (child: unknown): child is string | number =>
  typeof child === 'string' || typeof child === 'number'

const isNothing = (child: unknown): boolean =>
  child === null || child === undefined || typeof child === 'boolean'
