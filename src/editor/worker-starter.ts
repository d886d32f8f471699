// Starts web workers under a Content Security Policy that requires Trusted Types for script URLs.

interface TrustedTypes {
  createPolicy(
    name: string,
    rules: { createScriptURL(url: string): string },
  ): { createScriptURL(url: string): string }
}

const trustedTypes = (globalThis as { trustedTypes?: TrustedTypes }).trustedTypes

/**
 * Returns the URL of a script in the form that a worker accepts. Each script has its own Trusted Types
 * policy, which the page's CSP lists and which allows no other script. Call it once per policy.
 */
export function createTrustedScriptUrl(policyName: string, scriptUrl: string): string {
  const rules = {
    createScriptURL(url: string): string {
      if (url !== scriptUrl) throw new TypeError('This script may not run as a worker')
      return url
    },
  }
  // A browser without Trusted Types needs no policy, so there the rules are called directly.
  const policy = trustedTypes?.createPolicy(policyName, rules) ?? rules
  return policy.createScriptURL(scriptUrl)
}

interface WorkerScript {
  /** The name of the script's Trusted Types policy in the page's CSP. */
  readonly policyName: string
  readonly scriptUrl: string
  /** The name under which the browser's developer tools list the worker. */
  readonly workerName: string
}

/** Returns a function that starts one specific script as a worker. Call it once per policy. */
export function createWorkerStarter({ policyName, scriptUrl, workerName }: WorkerScript): () => Worker {
  const trustedUrl = createTrustedScriptUrl(policyName, scriptUrl)
  return () => new Worker(trustedUrl, { type: 'module', name: workerName })
}
