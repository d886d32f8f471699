import * as fc from 'fast-check'

/** Strings that shells, HCL or YAML misread without quotes. */
export const nastyTexts: readonly string[] = [
  '',
  "it's",
  '$(reboot)',
  '`id`',
  'a b',
  '*',
  '!x',
  'a\nb',
  '\r\n',
  '--help',
  '-n',
  '--',
  '${path.module}',
  '$${x}',
  '$$${x}',
  '%{ if true }',
  '%%%{x}',
  '${~ x}',
  'a"b\\c',
  'EOT',
  'true',
  '0755',
  'null',
  '~',
  'naïve',
  '日本語',
  '🚀 é',
  '#x',
  "';rm -rf /;'",
  '$',
  '%',
  '$\\{',
]

/**
 * Any string without a NUL, which neither arguments nor YAML can contain, and without unpaired surrogates.
 */
export const hostileText = fc.oneof(
  fc.constantFrom(...nastyTexts),
  fc.string({ unit: 'grapheme' }).map((text) => text.replaceAll('\0', '')),
  fc
    .array(fc.constantFrom('$', '{', '%', '"', '\\', "'", '~', '\n', ' ', '-', 'a'), { maxLength: 12 })
    .map((parts) => parts.join('')),
)
