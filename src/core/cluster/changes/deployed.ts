import { fromYaml } from '../../text/go/read-yaml.ts'
import type { Path } from '../../text/json.ts'
import { pathOf, read } from '../../text/values/tree.ts'
import { type ChangeEffect, effect } from './effect.ts'
import type { State } from './state.ts'

const manifests = pathOf('experimental.deploy.vcluster.manifests')
const template = pathOf('experimental.deploy.vcluster.manifestsTemplate')
const charts = pathOf('experimental.deploy.vcluster.helm')

/** What identifies an object for vCluster, which includes the API version; null if the text is not an object. */
function identityOf(text: string): string | null {
  try {
    const object = fromYaml(text)
    const at = (path: string): string => read.scalar(object, pathOf(path))
    if (at('kind') === '') return null
    return [at('apiVersion'), at('kind'), at('metadata.namespace') || 'default', at('metadata.name')].join(
      ' ',
    )
  } catch {
    return null
  }
}

/** Actions of a template become words. If a part still cannot be read, any change to it may remove an object. */
function objectsAt({ effective }: State, path: Path): readonly string[] {
  const parts = read.text(effective, path).split('\n---')
  if (path === manifests) return parts.flatMap((part) => identityOf(part) ?? [])
  return parts.flatMap((part) => {
    const plain = part.replaceAll(/\{\{[^{}]*\}\}/g, (action) => action.replaceAll(/\W/g, ''))
    return identityOf(plain) ?? (part.includes('{{') ? [part.trim()] : [])
  })
}

const releasesOf = ({ effective }: State): readonly string[] =>
  read.maps(effective, charts).map((entry) => {
    const name = read.text(entry, ['release', 'name']) || read.text(entry, ['chart', 'name'])
    return `${read.text(entry, ['release', 'namespace']) || 'default'}/${name}`
  })

/** vCluster deletes the manifests and charts that leave the values. Source: pkg/controllers/deploy of loft-sh/vcluster 0.36.1. */
export function deployedEffects(from: State, to: State): readonly ChangeEffect[] {
  const texts = [manifests, template]
  const changed = texts.filter((path) => read.text(from.effective, path) !== read.text(to.effective, path))
  const objects = new Set(changed.length > 0 ? texts.flatMap((path) => objectsAt(to, path)) : [])
  const shortened = changed.filter((path) => objectsAt(from, path).some((one) => !objects.has(one)))
  const releases = new Set(releasesOf(to))
  return [
    ...shortened.map((path) => effect('manifests-deleted', [path])),
    ...(releasesOf(from).every((one) => releases.has(one)) ? [] : [effect('charts-uninstalled', [charts])]),
  ]
}
