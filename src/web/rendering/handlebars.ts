// The Handlebars runtime and compiler. The compiler is loaded only for a template that is not yet in the disk cache.
import {createRequire} from 'node:module'
import type Handlebars from 'handlebars'
import {cacheTextOnDisk} from './cached-text.ts'

const require = createRequire(import.meta.url)

export const handlebarsRuntime = require('handlebars/runtime') as typeof Handlebars

/** Built-in helpers that our templates may not use. */
export const forbiddenHandlebarsHelpers = ['with', 'lookup', 'log', 'helperMissing', 'blockHelperMissing']

function compile(source: string, helpers: readonly string[]): string {
  const known = [...forbiddenHandlebarsHelpers.map((name) => [name, false]), ...helpers.map((name) => [name, true])]
  const options = {
    strict: true,
    assumeObjects: true,
    knownHelpersOnly: true,
    knownHelpers: Object.fromEntries(known),
    data: false,
    preventIndent: true,
  }
  const compiler = require('handlebars') as typeof Handlebars
  return String(compiler.precompile(source, options))
}

/**
 * Compiles a template and caches the result on disk under `name`, because compiling takes ten times as long as reading
 * the cache.
 */
export function loadCompiledTemplate(name: string, source: string, helpers: readonly string[]): TemplateSpecification {
  const code = cacheTextOnDisk(name, import.meta.url, [source, handlebarsRuntime.VERSION, ...helpers], () =>
    compile(source, helpers),
  )
  return new Function(`return ${code}`)()
}
