import { defineConfig } from 'vitest/config'

const pages = 'src/**/*.page.test.tsx'
const processes = '{src,scripts}/**/*.process.test.ts'

export default defineConfig({
  test: {
    // Only against tests that hang: times are measured by the benchmarks.
    testTimeout: 60_000,
    hookTimeout: 120_000,
    benchmark: { include: ['src/**/*.bench.ts'] },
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
          setupFiles: ['src/properties.setup.ts'],
          // The core is pure, so one context serves all of its tests: half of the time.
          isolate: false,
        },
      },
      {
        extends: true,
        test: {
          // The whole page without a browser: what it says and writes. What only a browser decides stands in e2e.
          name: 'page',
          include: [pages],
          environment: 'happy-dom',
          setupFiles: ['src/app/page.setup.ts'],
        },
      },
      {
        extends: true,
        // The built command line, started as users start it.
        test: { name: 'process', include: [processes], globalSetup: ['src/cli/build.setup.ts'] },
      },
    ],
  },
})
