import type { Side } from '../../cluster/changes/side.ts'
import type { Release } from '../../config.ts'
import type { PlanInput } from './plan-input.ts'

/** Replaces the assumed name in the names and labels of the objects. The usual namespace contains the name, so it is matched as a whole. */
function renamed(side: Side, assumed: Release, shown: Release): Side {
  if (assumed.name === shown.name) return side
  const words = [assumed.name, assumed.namespace]
    .toSorted((a, b) => b.length - a.length)
    .map((word) => word.replaceAll(/[^\w-]/g, String.raw`\$&`))
  const text = JSON.stringify(side.manifests).replaceAll(
    new RegExp(String.raw`\b(?:${words.join('|')})\b`, 'g'),
    (word) => (word === assumed.name ? shown.name : shown.namespace),
  )
  return { ...side, manifests: JSON.parse(text) as Side['manifests'] }
}

/** The same change with NAME and NAMESPACE for what is unknown: a command with an assumed name could reach another virtual cluster. */
export function withPlaceholders(input: PlanInput): PlanInput {
  const { config, installer, unknown = [] } = input
  if (unknown.length === 0) return input
  const assumed = config.release
  const release = {
    ...assumed,
    ...(unknown.includes('name') && { name: 'NAME' }),
    ...(unknown.includes('namespace') && { namespace: 'NAMESPACE' }),
  }
  const shown = (side: Side): Side => renamed(side, assumed, release)
  return {
    ...input,
    config: { ...config, release },
    installer: {
      ...installer,
      ...(installer.name === assumed.name && { name: release.name }),
      ...(installer.namespace === assumed.namespace && { namespace: release.namespace }),
    },
    from: shown(input.from),
    to: shown(input.to),
    between: input.between.map(shown),
    render: (overrides) => shown(input.render(overrides)),
    renderStop: (side, overrides) => {
      const next = input.renderStop(side, overrides)
      return next === side ? side : shown(next)
    },
  }
}
