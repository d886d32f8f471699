import {
  applyPatch,
  asList,
  type Config,
  diffValues,
  getAtPath,
  isSameJson,
  type Path,
} from '../../core/index.ts'
import { readNote, withNote } from './saved-answers.ts'
import { podComponentPaths } from '../form/pod-components.ts'

// Facts about the host change what the wizard proposes, but not what the user has decided. A value that
// differs from the proposal is plainly the user's. One that equals it is not, so drafts note its setting.

const storageClassId = 'storageClass'

/** The settings that follow the host or the size. No key is the user's, so the note holds no secret. */
const proposedSettings = new Set([
  ...[podComponentPaths.controlPlane, podComponentPaths.etcd].flatMap((pod) => [
    `${pod}.persistence.volumeClaim.storageClass`,
    `${pod}.scheduling.topologySpreadConstraints`,
    `${pod}.resources.requests.cpu`,
    `${pod}.resources.requests.memory`,
    `${pod}.security.podSecurityContext.fsGroup`,
    `${pod}.security.containerSecurityContext.runAsUser`,
    `${pod}.security.containerSecurityContext.runAsGroup`,
  ]),
  'policies.resourceQuota.quota.count/services',
  'policies.resourceQuota.quota.count/endpoints',
])

/** The class moves with the data to the volume of another store, so its ID is not its path. */
const toDecisionId = (path: Path): string =>
  path.at(-1) === storageClassId ? storageClassId : path.join('.')

const listDecisionIds = (config: Config) => asList(readNote(config, 'decisions')['settings'])

export function isDecided(config: Config, path: Path): boolean {
  return listDecisionIds(config).includes(toDecisionId(path))
}

export function listChangedPaths(before: Config, after: Config): readonly Path[] {
  return diffValues(before.overrides, after.overrides).map(({ path }) => path)
}

/** Notes that the user has set these settings. Emptying one hands it back to the wizard. */
export function recordDecisions(config: Config, paths: readonly Path[]): Config {
  const proposedPaths = paths.filter((path) => proposedSettings.has(path.join('.')))
  const setPaths = proposedPaths.filter((path) => getAtPath(config.overrides, path) !== undefined)
  return replaceDecisions(config, proposedPaths, setPaths)
}

export function dropDecisions(config: Config, paths: readonly Path[]): Config {
  return replaceDecisions(config, paths, [])
}

function replaceDecisions(config: Config, oldPaths: readonly Path[], newPaths: readonly Path[]): Config {
  const oldIds = listDecisionIds(config)
  const ids = new Set(oldIds.filter((id) => typeof id === 'string'))
  for (const path of oldPaths) ids.delete(toDecisionId(path))
  for (const path of newPaths) ids.add(toDecisionId(path))
  const settings = [...ids].toSorted()
  if (isSameJson(settings, oldIds)) return config
  return withNote(config, 'decisions', settings.length > 0 ? { settings } : {})
}

/** Puts back the decided values of `before`. */
export function keepDecidedValues(
  before: Config,
  after: Config,
  paths = listChangedPaths(before, after),
): Config {
  const edits = paths.flatMap((path) => {
    const value = getAtPath(before.overrides, path)
    return value !== undefined && isDecided(before, path) ? [{ op: 'set' as const, path, value }] : []
  })
  return applyPatch(after, { edits })
}

export const classPaths = [...proposedSettings]
  .filter((path) => path.endsWith(storageClassId))
  .map((path) => path.split('.'))

/** Lists where `before` has a decided class, if `after` has no volume to which that class has moved. */
export function listLostClassPaths(before: Config, after: Config): readonly Path[] {
  if (classPaths.some((path) => getAtPath(after.overrides, path) !== undefined)) return []
  return classPaths.filter(
    (path) => isDecided(before, path) && getAtPath(before.overrides, path) !== undefined,
  )
}
