export const listCommand = 'helm list --all-namespaces'

/** The commands that print the version and the values of a release. */
export const getCommands = (name: string, namespace: string): string =>
  ['metadata', 'values'].map((what) => `helm get ${what} ${name} --namespace=${namespace}`).join('\n')
