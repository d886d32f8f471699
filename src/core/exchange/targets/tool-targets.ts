import type { Installer } from '../../config.ts'

/** The target with the files of each tool. */
export const targetFor: Readonly<Record<Installer['tool'], string>> = {
  helm: 'helm',
  vcluster: 'vcluster',
  flux: 'flux',
  'argo-cd': 'argocd',
  terraform: 'terraform',
  'cluster-api': 'cluster-api',
  platform: 'platform',
  standalone: 'standalone',
  docker: 'docker',
}

/** The tool that a target is for; undefined for files that are applied by hand. */
export const toolFor = (target: string): Installer['tool'] | undefined =>
  (Object.keys(targetFor) as Installer['tool'][]).find((tool) => targetFor[tool] === target)

/** The file with the objects of a tool. It is named after its main object, so that several virtual clusters can share a folder. */
export const objectFile = ({ name }: Pick<Installer, 'name'>): string =>
  `${name.replaceAll(/[^\w.-]+/g, '-') || 'vcluster'}.yaml`

export const terraformFile = 'main.tf'
