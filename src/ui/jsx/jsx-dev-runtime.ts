import { jsx, jsxs } from './jsx-runtime.ts'

// The development server imports this file name instead of `jsx-runtime`.

export { Fragment } from './jsx-runtime.ts'

export const jsxDEV = (
  ...[type, props, key, hasStaticChildren]: [...Parameters<typeof jsx>, boolean?]
): React.ReactElement => (hasStaticChildren ? jsxs : jsx)(type, props, key)
