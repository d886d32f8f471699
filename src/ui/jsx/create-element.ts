import type { Key, ReactElement, ReactNode } from 'react'
import { jsx, jsxs } from './jsx-runtime.ts'

/** The compiler imports this from `#jsx` if a key follows a spread: `<li {...props} key={id}>`. */
export function createElement(
  type: React.ElementType,
  // The development server adds `__self` and `__source`.
  {
    key,
    __self: _self,
    __source: _source,
    ...props
  }: { readonly key?: Key; readonly [name: string]: unknown },
  ...children: ReactNode[]
): ReactElement {
  if (children.length > 1) return jsxs(type, { ...props, children }, key)
  return jsx(type, children.length === 0 ? props : { ...props, children: children[0] }, key)
}
