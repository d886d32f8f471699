import type { Translations } from '../../index.ts'

/** Settings that another version has under other names. */
export const movedSettings: Translations = {
  'The old chart read "false" in quotes as true, so this stays on.':
    'Das alte Chart las "false" in Anführungszeichen als true, daher bleibt dies eingeschaltet.',
}
