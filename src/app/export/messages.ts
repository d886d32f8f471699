import { t } from '../../i18n/index.ts'

/** Messages of the exports and the secrets dialog. */
export const messages = {
  noManifests: (reason: string) => t`There are no manifests: ${reason}`,
  valuesElsewhere: () => t`Your file reads its values from another source. Copy those of values.yaml there.`,
  versionElsewhere: (version: string) =>
    t`Set version ${version} in the chart source that your file refers to.`,

  save: () => t`Save`,

  link: () => t`Add a link as a comment at the top`,
  tooLargeForLink: () => t`The configuration is too large for a link.`,

  saveTitle: {
    text: () => t`Save values.yaml`,
    values: () => t`Save values.yaml`,
    manifests: () => t`Save all manifests`,
    tool: () => t`Save the files`,
    everything: () => t`Save everything`,
  },
  anyway: () => t`Download anyway`,
  noUse: {
    refused: () => t`Helm will reject this file until you fix that.`,
    broken: () => t`Helm would install it, but it would not work.`,
    running: () => t`Follow the steps first.`,
  },
  cancel: () => t`Cancel`,
  saveAsZip: () => t`Save as zip`,
  zipHolds: () => t`The zip contains values.yaml, secrets.values.yaml and the Helm command that uses both.`,

  secretsFound: (count: number) => (count === 1 ? t`1 secret found` : t`${count} secrets found`),
  morePlaces: (count: number) => t`and ${count} more`,
  choiceTitle: {
    hidden: () => t`Leave secrets out`,
    apart: () => t`Put secrets in a separate file`,
    included: () => t`Include secrets`,
  },
  choiceDescription: {
    hidden: (placeholder: string) =>
      t`${placeholder} takes their place. The wizard reports an error until you replace it.`,
    apart: () =>
      t`Helm, Flux and Terraform read it along with the other files. Other tools get placeholders.`,
    included: () => t`The files contain them in plain text.`,
  },
}
