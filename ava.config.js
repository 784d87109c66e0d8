// The browser tests run only when they are named: `npx ava test/browser/*.test.ts`.
const named = process.argv.some((argument) => argument.includes('test/browser'))

// biome-ignore lint/style/noDefaultExport: AVA reads it so
export default {
  extensions: ['ts'],
  files: process.env.TEST_FILES
    ? ['test/runner/together.ts']
    : ['test/**/*.test.ts', ...(named ? [] : ['!test/browser/**'])],
  // Run tests one at a time, as `test/runner/together.ts` does. `test/support/permissions/replay.ts` repeats each request as unauthorised
  // users and watches for database writes. With concurrent tests, it would blame one test's writes on another.
  serial: true,
  timeout: '10m',
  nodeArguments: ['--import=./src/quick-start.js'],
}
