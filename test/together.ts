// Runs the test files named in TEST_FILES in one process: loading the program takes longer than most tests.
import {registerHooks} from 'node:module'
import {relative} from 'node:path'
import {fileURLToPath, pathToFileURL} from 'node:url'
import fc from 'fast-check'
import {declareAll} from './support/collected.ts'

// the same cases in every run; a file that is run alone tries new ones
fc.configureGlobal({seed: 2570})

const own = 'tests-of:'
const collected = JSON.stringify(new URL('support/collected.ts', import.meta.url))

/** The test file that a module is loaded for: itself, or the one its address names. */
const testFileOf = (address = '') =>
  /^[^?]*\.test\.ts$/.test(address) ? address : decodeURIComponent(address.split('?of=')[1] ?? '')

registerHooks({
  resolve(name, context, next) {
    const file = testFileOf(context.parentURL)
    if (name === 'ava' && file) return {url: own + file, shortCircuit: true}
    const found = next(name, context)
    // the helpers of the browser tests declare hooks and tests, so each file has them to itself
    const declares = file && /\/browser\/(support|every-page)\.ts$/.test(found.url)
    return declares ? {...found, url: `${found.url}?of=${encodeURIComponent(file)}`} : found
  },
  load(url, context, next) {
    if (!url.startsWith(own)) return next(url, context)
    const file = JSON.stringify(relative('test', fileURLToPath(url.slice(own.length))).replaceAll('\\', '/'))
    const source = `import {testOf} from ${collected}; export default testOf(${file})`
    return {format: 'module', source, shortCircuit: true}
  },
})

for (const file of (process.env.TEST_FILES ?? '').split(' ')) await import(pathToFileURL(file).href)
declareAll()
