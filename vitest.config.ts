import { resolve } from 'node:path'
import { defineConfig } from 'vitest/config'
import { buildClockEnv } from './src/testing/clock.setup.ts'

const pages = 'src/**/*.page.test.tsx'
const processes = '{src,scripts}/**/*.process.test.ts'
const productionJsx = resolve('node_modules/react/cjs/react-jsx-runtime.production.js')

export default defineConfig({
  test: {
    // Long timeouts that only catch hanging tests. The benchmarks measure speed.
    testTimeout: 60_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000 } },
    // The tests create many short-lived objects. They also run so much code, each part briefly, that inlining
    // it takes longer than it saves.
    execArgv: ['--max-semi-space-size=64', '--no-turbo-inlining'],
    // Keeps compiled modules for the next run.
    fsModuleCache: true,
    // Failures show whole values.
    chaiConfig: { truncateThreshold: 1000 },
    env: buildClockEnv(),
    setupFiles: ['src/testing/running-test.setup.ts'],
    coverage: {
      include: ['src/**/*.{ts,tsx}'],
      exclude: ['**/*.{test,bench,arbitrary,fixture,setup,d}.{ts,tsx}', 'src/i18n/*/**'],
      reporter: ['text-summary', 'html'],
    },
    projects: [
      {
        extends: true,
        test: {
          name: 'core',
          include: ['src/**/*.test.{ts,tsx}', 'scripts/**/*.test.ts'],
          exclude: [pages, processes],
          setupFiles: ['src/testing/chart.setup.ts', 'src/testing/properties.setup.ts'],
          // The core is pure, so its tests need no isolation. This halves the run time.
          isolate: false,
        },
      },
      {
        extends: true,
        test: {
          // Tests of the whole page in a simulated DOM. Tests that need a real browser are in e2e/.
          name: 'page',
          include: [pages],
          environment: 'happy-dom',
          setupFiles: ['src/testing/chart.setup.ts', 'src/app/page.setup.ts'],
          // The setup file resets what has state.
          isolate: false,
          // For development, React records a stack trace with every element.
          alias: { 'react/jsx-runtime': productionJsx },
        },
        oxc: { jsx: { runtime: 'automatic', development: false, importSource: '#jsx' } },
      },
      {
        extends: true,
        // Tests that run the built command line as a child process.
        test: { name: 'process', include: [processes], globalSetup: ['src/cli/build.setup.ts'] },
      },
    ],
  },
})
