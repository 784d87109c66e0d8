// Runs the test files named in `TEST_FILES` in one process, because loading Mukda takes longer than most tests.
import {registerHooks} from 'node:module'
import {relative} from 'node:path'
import {fileURLToPath, pathToFileURL} from 'node:url'
import * as fc from 'fast-check'
import {declareCollectedTests} from './collected.ts'

// A fixed seed gives property tests the same cases in every run. A file that is run alone gets new cases.
fc.configureGlobal({seed: 2570})

const own = 'tests-of:'
const collected = JSON.stringify(new URL('collected.ts', import.meta.url))

/**
 * Returns the test file for which a module is loaded: the module itself, or the file named in its URL's `of` parameter.
 */
const testFileOf = (address = '') =>
  /^[^?]*\.test\.ts$/.test(address) ? address : decodeURIComponent(address.split('?of=')[1] ?? '')

registerHooks({
  resolve(name, context, next) {
    const file = testFileOf(context.parentURL)
    if (name === 'ava' && file) return {url: own + file, shortCircuit: true}
    const found = next(name, context)
    // The support modules of the browser tests declare hooks and tests, so each test file needs its own instance of
    // them.
    const declares = file && /\/browser\/(support|every-page)\.ts$/.test(found.url)
    return declares ? {...found, url: `${found.url}?of=${encodeURIComponent(file)}`} : found
  },
  load(url, context, next) {
    if (!url.startsWith(own)) return next(url, context)
    const file = JSON.stringify(relative('test', fileURLToPath(url.slice(own.length))).replaceAll('\\', '/'))
    const source = `import {createTestFunctionForFile} from ${collected}; export default createTestFunctionForFile(${file})`
    return {format: 'module', source, shortCircuit: true}
  },
})

for (const file of (process.env.TEST_FILES ?? '').split(' ')) await import(pathToFileURL(file).href)
declareCollectedTests()
