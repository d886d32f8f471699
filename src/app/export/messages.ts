import { secretPlaceholder } from '../../core/exchange/share/index.ts'
import { privateFolder, type TargetFile } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'

/** Messages of the exports and the secrets dialog. */
export const messages = {
  download: ([first, ...others]: readonly Pick<TargetFile, 'name'>[]) =>
    first && others.length === 0 ? t`Download ${first.name}` : t`Download ${others.length + 1} files`,
  save: () => t`Save`,

  link: () => t`Start each file with a link that opens this configuration`,
  tooLargeForLink: () => t`The configuration is too large for a link.`,

  saveTitle: {
    text: () => t`Save values.yaml`,
    manifests: () => t`Save all manifests`,
    tool: () => t`Save the files`,
    everything: () => t`Save everything`,
  },
  anyway: () => t`Download anyway`,
  corrected: () => t`The file now has the same values as the form.`,
  noUse: {
    refused: () => t`Helm will reject this file until you fix that.`,
    broken: () => t`Helm would install it, but it would not work.`,
    running: () => t`Follow the steps first.`,
  },
  cancel: () => t`Cancel`,
  saveAsZip: () => t`Save as zip`,
  zipHolds: (names: string) => t`The zip contains ${names}.`,

  secretsFound: (count: number) => (count === 1 ? t`1 secret found` : t`${count} secrets found`),
  morePlaces: (count: number) => t`and ${count} more`,
  inText: () => t`in a comment, or in text that is not valid yet`,
  choiceTitle: {
    placeholders: () => t`Use placeholders`,
    separateFiles: () => t`Keep secrets out of Git`,
    included: () => t`Include secrets`,
  },
  choiceDescription: {
    placeholders: () => t`${secretPlaceholder} takes their place. Replace it before you install.`,
    separateFiles: () => t`They go into the folder ${privateFolder}, which Git ignores.`,
    included: () => t`The files contain them in plain text. If you commit them, they are in Git.`,
  },
}
