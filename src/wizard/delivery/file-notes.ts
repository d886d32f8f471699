import { secretPlaceholder } from '../../core/exchange/share/index.ts'
import { privateFolder, type TargetFile } from '../../core/exchange/installers/index.ts'
import { formatPath } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { FoundSecrets, SecretChoice } from './secrets.ts'

interface ReadmeEnd {
  readonly link: string | null
  readonly found: Pick<FoundSecrets, 'inValues'>
  readonly choice: SecretChoice
}

export const secretSentences: Readonly<Record<SecretChoice, () => string>> = {
  hidden: () => t`Detected secrets were left out. Replace every ${secretPlaceholder} before you install.`,
  apart: () =>
    t`Files with secrets are in the folders ${privateFolder}, which Git ignores. Apply the Kubernetes objects in them yourself, before the other files.`,
  included: () =>
    t`These files contain secrets in plain text. Keep them out of version control, or encrypt them.`,
}

/** Keys can contain any character. In a code span, only backticks and line breaks matter. */
const code = (text: string): string => `\`${text.replaceAll(/[`\s]+/g, ' ')}\``

function secretsText({ found, choice }: ReadmeEnd): string {
  if (found.inValues.length === 0) return ''
  const places = found.inValues.map(({ path }) => `- ${code(formatPath(path))}\n`).join('')
  return `\n${t`## Secrets`}\n\n${secretSentences[choice]()}\n\n${places}`
}

const linkText = ({ link }: ReadmeEnd): string =>
  link === null
    ? ''
    : `\n${t`## Edit this configuration`}\n\n${t`[Open this configuration in the wizard](${link})`}\n`

/** Adds notes about secrets and the share link to the README of a bundle. Other files are returned unchanged. */
export function finishReadme(file: TargetFile, end: ReadmeEnd): TargetFile {
  if (file.language !== 'markdown') return file
  const rest = secretsText(end) + linkText(end)
  return rest === '' ? file : { ...file, text: file.text + rest }
}

/** For a running virtual cluster, whose existing main file must not lose its other content. */
export function withWarning(files: readonly TargetFile[]): readonly TargetFile[] {
  const [main, ...others] = files
  if (!main || main.name === 'values.yaml') return files
  const warning = t`If you already have this file, copy only the version and values: yours may contain more.`
  return [{ ...main, text: `# ${warning}\n${main.text}` }, ...others]
}

/**
 * Header that an earlier export wrote into a values file, in any language: a sentence that ends with our name, one that ends with a colon,
 * and one of our links on the next line.
 */
const earlier = /^# [^\r\n]{0,50}\bvCluster Wizard\. [^\r\n]{1,100}:\r?\n# https?:\S+#\d+\.[\w-]+\r?\n/
const mark = '\ufeff'

/** Adds the link as a comment at the top, or replaces an earlier one. Formats in which comments would be visible are left unchanged. */
export function withLink(file: TargetFile, link: string | null): TargetFile {
  if (link === null || file.language === 'markdown' || file.language === 'text') return file
  const start = file.text.startsWith(mark) ? mark : ''
  const end = file.text.includes('\r\n') ? '\r\n' : '\n'
  const body = file.text.slice(start.length).replace(earlier, '')
  const words = t`Made with vCluster Wizard. Open this configuration again:`
  return { ...file, text: `${start}# ${words}${end}# ${link}${end}${body}` }
}
