/**
 * How many versions and tools the long tests try: `quick` for `npm run check`, `normal` for `npm test`, and `full` every night.
 * For example: `TEST_DEPTH=full npm run test:unit`.
 */
export const testDepth = process.env['TEST_DEPTH'] ?? 'normal'

/** All items; in a quick run, only the first and the last. */
export const endsIfQuick = <Item>(items: readonly Item[]): readonly Item[] =>
  testDepth === 'quick' ? items.filter((_, index) => index === 0 || index === items.length - 1) : items
