import { execFileSync } from 'node:child_process'

// Reads the releases in a clone of vCluster's repository.

export const runGit = (checkout: string, ...args: string[]): Buffer =>
  execFileSync('git', ['-C', checkout, ...args], { maxBuffer: 2 ** 28 })

/** Lists the final releases of a minor version, oldest first. */
export const listTaggedVersions = (checkout: string, minor: string): string[] =>
  String(runGit(checkout, 'tag', '--list', `v${minor}.*`, '--sort=version:refname'))
    .split('\n')
    .filter((tag) => /^v[\d.]+$/.test(tag))
    .map((tag) => tag.slice(1))
