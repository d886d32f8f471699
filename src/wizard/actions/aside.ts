// `config.aside` has the answers that the user has left, the latest first, each with the values that return with it.
// The wizard reads and writes it only through this module.
import { apply, type Config, equals, type JsonObject, type SetAside } from '../../core/index.ts'

/** The earlier answers of a choice, the latest first. */
export const earlierAnswers = ({ aside }: Config, id: string): readonly SetAside[] =>
  aside.filter(({ choice }) => choice === id)

/** Replaces the earlier answers of a choice, which becomes the one that was answered last. */
export const withEarlierAnswers = (config: Config, id: string, answers: readonly SetAside[]): Config =>
  apply(config, { aside: [...answers, ...config.aside.filter(({ choice }) => choice !== id)] })

/** The previous answer of each choice that was answered after this one, the latest first. */
export function answersLeftSince({ aside }: Config, id: string): readonly SetAside[] {
  const end = aside.findIndex(({ choice }) => choice === id)
  return aside.filter(({ choice }, index) => index < end && choice !== aside[index - 1]?.choice)
}

/** Whether an earlier answer has anything to bring back. */
export const hasValuesAside = ({ plain, wanted, facts }: SetAside): boolean =>
  facts !== undefined || !equals(plain, wanted)

/** Rewrites what is set aside, so that it fits when it returns. `except`: the ID of a choice to leave alone. */
export const rewriteAside = (
  config: Config,
  rewrite: (values: JsonObject) => JsonObject,
  except?: string,
): Config =>
  apply(config, {
    aside: config.aside.map((saved) =>
      saved.choice === except || !hasValuesAside(saved)
        ? saved
        : { ...saved, plain: rewrite(saved.plain), wanted: rewrite(saved.wanted) },
    ),
  })
