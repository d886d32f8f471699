import type { Translations } from '../../index.ts'

export const searchResults: Translations = {
  'Best matches': 'Beste Treffer',
}
