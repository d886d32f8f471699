import { ensureBrowser } from './find-browser.ts'

// A step of `npm test`, so that the other ones need not wait for the installation.
try {
  console.log(ensureBrowser())
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 1
}
