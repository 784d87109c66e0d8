// Halves the time of a start. Loaded before the program, and no TypeScript itself: what takes the types away is 20 MB that a
// start from the cache never needs.
import {readFileSync} from 'node:fs'
import {enableCompileCache, registerHooks} from 'node:module'
import {join} from 'node:path'
import {fileURLToPath} from 'node:url'

// what Node compiled is kept for the next start
enableCompileCache(join(import.meta.dirname, '..', 'node_modules', '.cache', 'mukda'))

const own = import.meta.url.slice(0, import.meta.url.lastIndexOf('/') + 1)

/** Where `name`, './a.ts' or '../../a.ts', leads from a module's address. */
function besides(address, name) {
  let folder = address.lastIndexOf('/')
  let from = name.startsWith('./') ? 2 : 0
  for (; name.startsWith('../', from); from += 3) folder = address.lastIndexOf('/', folder - 1)
  return address.slice(0, folder + 1) + name.slice(from)
}

/** What the names of packages lead to: the same for all modules of the program. */
const packages = new Map()

function packageOf(name, context, next) {
  const known = packages.get(name)
  if (known) return known
  const found = {...next(name, context), shortCircuit: true}
  packages.set(name, found)
  return found
}

/** The messages of zod in fifty languages. We have our own (`zod-problems.ts`). */
const unused = '../locales/index.js'

// A module that names its neighbour in full leaves nothing to look for on the disk, where Node would ask for each of some
// 1,000 files whether it is there, a link, and of which kind. A package's '.js' that imports is of a package of modules,
// except in tslib, whose module wraps a script.
registerHooks({
  resolve(name, context, next) {
    const {parentURL = '', conditions} = context
    if (!conditions.includes('import')) return next(name, context)
    if (!name.startsWith('.')) return parentURL.startsWith(own) ? packageOf(name, context, next) : next(name, context)
    if (name === unused && parentURL.includes('/zod/')) return {url: 'data:text/javascript,', shortCircuit: true}
    if (name.endsWith('.ts')) return {url: besides(parentURL, name), format: 'module-typescript', shortCircuit: true}
    if (name.endsWith('.js') && parentURL.endsWith('.js') && !parentURL.includes('/tslib/'))
      return {url: besides(parentURL, name), format: 'module', shortCircuit: true}
    return next(name, context)
  },
  // Node would read each file in four steps, as bytes, and decode it afterwards
  load(url, context, next) {
    const {format} = context
    if (!url.startsWith('file:') || (format !== 'module' && format !== 'module-typescript')) return next(url, context)
    return {format, source: readFileSync(fileURLToPath(url), 'utf8'), shortCircuit: true}
  },
})
