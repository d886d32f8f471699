import { readFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { delimiter, join } from 'node:path'

/** Matches the line `current-context: NAME`, with or without quotes. */
const currentContextPattern = /^["']?current-context["']?:[ \t]*["']?(?<name>[^"'\r\n]*?)["']?[ \t]*$/m

/**
 * Returns the context that kubectl uses by default: that of the first file in KUBECONFIG that names one, or
 * null. Nothing else in these files is used.
 */
export async function readCurrentContext(): Promise<string | null> {
  for (const filePath of listKubeconfigPaths()) {
    const text = await readFile(filePath, 'utf8').catch(() => '')
    const contextName = currentContextPattern.exec(text)?.groups?.['name']
    if (contextName) return contextName
  }
  return null
}

function listKubeconfigPaths(): readonly string[] {
  const pathsFromEnvironment = process.env['KUBECONFIG']?.split(delimiter).filter(Boolean) ?? []
  if (pathsFromEnvironment.length > 0) return pathsFromEnvironment
  return [join(homedir(), '.kube', 'config')]
}
