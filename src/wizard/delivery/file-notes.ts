import { secretPlaceholder } from '../../core/exchange/share/index.ts'
import { secretsFolder, type DownloadFile } from '../../core/exchange/installers/index.ts'
import { formatPath } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { FoundSecrets, SecretHandling } from './secrets.ts'

// Adds explanations to the files that the user downloads: which secrets they contain, and the link that opens
// the same configuration in the wizard again. It also builds the README of a fleet.

interface ReadmeDetails {
  readonly shareLink: string | null
  readonly foundSecrets: Pick<FoundSecrets, 'inValues'>
  readonly secretHandling: SecretHandling
}

const sentencesBySecretHandling: Readonly<Record<SecretHandling, () => string>> = {
  placeholders: () =>
    t`Detected secrets were left out. Replace every ${secretPlaceholder} before you install.`,
  separateFiles: () =>
    t`Files with secrets are in the folders ${secretsFolder}, which Git ignores. Apply the Kubernetes objects in them yourself, before the other files.`,
  included: () =>
    t`These files contain secrets in plain text. Keep them out of version control, or encrypt them.`,
}

/**
 * Formats text as a Markdown code span. Keys can contain any character, and backticks and line breaks would
 * end the span.
 */
const formatCodeSpan = (text: string): string => `\`${text.replaceAll(/[`\s]+/g, ' ')}\``

function formatSecretsSection({ foundSecrets, secretHandling }: ReadmeDetails): string {
  if (foundSecrets.inValues.length === 0) return ''
  const pathList = foundSecrets.inValues.map(({ path }) => `- ${formatCodeSpan(formatPath(path))}\n`).join('')
  return `\n${t`## Secrets`}\n\n${sentencesBySecretHandling[secretHandling]()}\n\n${pathList}`
}

const formatLinkSection = ({ shareLink }: ReadmeDetails): string =>
  shareLink === null
    ? ''
    : `\n${t`## Edit this configuration`}\n\n${t`[Open this configuration in the wizard](${shareLink})`}\n`

/**
 * Adds sections about the secrets and the share link to the README of a bundle. Other files are returned
 * unchanged.
 */
export function appendReadmeSections(file: DownloadFile, details: ReadmeDetails): DownloadFile {
  if (file.language !== 'markdown') return file
  const extraSections = formatSecretsSection(details) + formatLinkSection(details)
  return extraSections === '' ? file : { ...file, text: file.text + extraSections }
}

/**
 * Matches the two lines that `withShareLink` writes, in any language. The first is like `# Made with vCluster
 * Wizard. Open this configuration again:`, and the second like `# https://example.com/#1.abc`.
 */
const linkHeaderPattern =
  /^# [^\r\n]{0,50}\bvCluster Wizard\. [^\r\n]{1,100}:\r?\n# https?:\S+#\d+\.[\w-]+\r?\n/
const byteOrderMark = '\ufeff'

/** Also removes a byte order mark, which would come before the link. */
export const removeShareLink = (text: string): string =>
  text.replace(/^\ufeff/, '').replace(linkHeaderPattern, '')

/**
 * Adds the link as a comment at the top, or replaces an earlier one. Formats in which comments would be
 * visible are left unchanged.
 */
export function withShareLink(file: DownloadFile, link: string | null): DownloadFile {
  if (link === null || file.language === 'markdown' || file.language === 'text') return file
  const leadingByteOrderMark = file.text.startsWith(byteOrderMark) ? byteOrderMark : ''
  const lineBreak = file.text.includes('\r\n') ? '\r\n' : '\n'
  const body = removeShareLink(file.text)
  const headerText = t`Made with vCluster Wizard. Open this configuration again:`
  return { ...file, text: `${leadingByteOrderMark}# ${headerText}${lineBreak}# ${link}${lineBreak}${body}` }
}

/**
 * Builds the README for the files of several virtual clusters. It goes into their folder, because the
 * repository has its own README.
 */
export function buildFleetReadme(installerTitle: string, extraParagraphs: readonly string[]): DownloadFile {
  const paragraphs = [
    `# ${t`Virtual clusters`}`,
    t`${installerTitle} installs one virtual cluster for each entry in the folder clusters. All share values.yaml; the version and the exceptions of each are in its own file.`,
    t`To change one or all, open this folder in the vCluster Wizard: it gives you a patch and the steps. Its Runbook page explains backups, restores and alerts.`,
    ...extraParagraphs,
  ]
  return { name: 'vclusters/README.md', text: `${paragraphs.join('\n\n')}\n`, language: 'markdown' }
}
