/** The attributes of a field in which each character matters, so that no keyboard may correct it. */
export const technicalText = {
  autoComplete: 'off',
  autoCapitalize: 'off',
  autoCorrect: 'off',
  spellCheck: false,
} as const
