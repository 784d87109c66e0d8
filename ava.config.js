// The browser tests run only when they are named: `npx ava test/browser/*.test.ts`.
const named = process.argv.some((argument) => argument.includes('test/browser'))

// biome-ignore lint/style/noDefaultExport: AVA reads it so
export default {
  extensions: {ts: 'module'},
  files: process.env.TEST_FILES ? ['test/together.ts'] : ['test/**/*.test.ts', ...(named ? [] : ['!test/browser/**'])],
  // as in `test/together.ts`; the replay would take one test's writes for another's
  serial: true,
  timeout: '10m',
  nodeArguments: ['--import=./src/quick-start.js', '--import=./src/lib/polyfills.ts'],
}
