import {
  apply,
  applyEdit,
  type Config,
  diff,
  equals,
  get,
  type Json,
  type JsonObject,
  listOf,
  type PathChange,
  type SetAside,
  toEdit,
} from '../../core/index.ts'
import { type Charts, type FormChoice, inputOf } from './choice.ts'
import { followNeeds } from './needs.ts'

/** Answers of one choice that are remembered, besides those with values of the user. Each costs time at the next click. */
const remembered = 4

const treeOf = (changes: readonly PathChange[], side: 'before' | 'after'): JsonObject =>
  changes.map((change) => toEdit({ path: change.path, after: change[side] })).reduce(applyEdit, {})

const factsOf = ({ cluster: { nodes, zones, tool } }: Config) => ({ nodes, zones, ...(tool && { tool }) })

type Difference = Pick<SetAside, 'plain' | 'wanted' | 'facts'>

/** What a config lacks of the one that the user had. */
function differenceOf(plain: Config, wanted: Config): Difference {
  const changes = diff(plain.overrides, wanted.overrides)
  return {
    plain: treeOf(changes, 'before'),
    wanted: treeOf(changes, 'after'),
    ...(!equals(factsOf(plain), factsOf(wanted)) && { facts: factsOf(wanted) }),
  }
}

/** Whether an earlier answer has anything to bring back. */
export const hasValuesAside = ({ plain, wanted, facts }: Difference): boolean =>
  facts !== undefined || !equals(plain, wanted)

/** Lists in which several choices have items. */
const shared = ['extraArgs', 'addVolumes', 'addVolumeMounts']

const isIn = (list: Json | undefined) => (item: Json) => listOf(list).some((one) => equals(one, item))

/** The same change for a shared list whose other items have changed since. */
function byItem(change: PathChange, now: Json | undefined): PathChange {
  const { path, before, after } = change
  if (!shared.includes(path.at(-1) ?? '') || equals(now, before)) return change
  const isGone = (item: Json): boolean => isIn(before)(item) && !isIn(now)(item)
  const added = listOf(now).filter((item) => !isIn(before)(item) && !isIn(after)(item))
  const list = [...added, ...listOf(after).filter((item) => !isGone(item))]
  return { path, before: now, after: list.length > 0 ? list : undefined }
}

/** Brings values back into the result of a choice, except where the user has set something else since. `from`: the config before it. */
function restore(result: Config, { plain, wanted, facts }: Difference, from: Config): Config {
  const edits = diff(plain, wanted)
    .map((change) => byItem(change, get(result.overrides, change.path)))
    .filter(
      ({ path, before, after }) =>
        equals(get(result.overrides, path), before) ||
        (after !== undefined && get(from.overrides, path) === undefined),
    )
    .map(toEdit)
  return apply(result, { edits, ...(facts && { cluster: facts }) })
}

/** What a click has just turned on stays on when an earlier answer of another choice returns. */
function keepingOn(aside: SetAside, before: Config, after: Config): SetAside {
  const edits = diff(before.overrides, after.overrides)
    .filter(
      ({ path, after: value }) =>
        value === true && get(aside.plain, path) === true && get(aside.wanted, path) === false,
    )
    .map(toEdit)
  return edits.length > 0 ? { ...aside, wanted: edits.reduce(applyEdit, aside.wanted) } : aside
}

/**
 * Gives a choice another answer. This is the only way in which a control rewrites settings.
 *
 * For each answer that was left, `config.aside` has what writing it again would not bring back. So no click on this control changes what
 * any earlier answer gives. An answer that is new takes from them what it would have taken if it had been chosen next.
 */
export function choose(config: Config, choice: FormChoice, answer: string, charts: Charts): Config {
  const write = (from: Config, to: string): Config => {
    const input = inputOf(from, charts)
    return choice.read(input) === to
      ? from
      : followNeeds(from, apply(from, choice.write(input, to, charts)), charts)
  }
  const left = choice.read(inputOf(config, charts))
  if (left === answer) return config
  const earlier = config.aside
    .filter((one) => one.choice === choice.id && one.answer !== left)
    .filter((one, index) => index < remembered || hasValuesAside(one))
    .map((one) => {
      const plain = write(config, one.answer)
      return { answer: one.answer, plain, wanted: restore(plain, one, config) }
    })
  const next =
    earlier.find((one) => one.answer === answer)?.wanted ??
    earlier
      .filter(({ plain, wanted }) => plain !== wanted)
      .reduce(
        (result, { plain, wanted }) =>
          restore(result, differenceOf(write(plain, answer), write(wanted, answer)), result),
        write(config, answer),
      )
  const aside = [...(left === null ? [] : [{ answer: left, wanted: config }]), ...earlier]
    .filter((one) => one.answer !== answer)
    .map((one) => ({
      choice: choice.id,
      answer: one.answer,
      ...differenceOf(write(next, one.answer), one.wanted),
    }))
  const others = next.aside.filter((one) => one.choice !== choice.id)
  return apply(next, { aside: [...aside, ...others.map((one) => keepingOn(one, config, next))] })
}
