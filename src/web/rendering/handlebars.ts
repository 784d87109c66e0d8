// The Handlebars runtime and compiler. The compiler is loaded only for a template that is not yet in the disk cache.
import {createRequire} from 'node:module'
import type Handlebars from 'handlebars'
import {once} from '#lib'
import {cacheTextOnDisk} from './cached-text.ts'

const require = createRequire(import.meta.url)

export const handlebarsRuntime = require('handlebars/runtime') as typeof Handlebars

/** Built-in helpers that our templates may not use. */
export const forbiddenHandlebarsHelpers = ['with', 'lookup', 'log', 'helperMissing', 'blockHelperMissing']

/** A piece of JavaScript that Handlebars' code generator joins to a text. */
type Code = unknown

/** The part of Handlebars' code generator that `loadCompiler` changes. */
type CodeGenerator = {
  compiler: unknown
  popStack(): Code
  push(code: Code): void
  nameLookup(parent: Code, name: string): Code
  resolvePath(type: string, parts: string[], from: number, falsy: boolean, isStrict: boolean): void
}

/**
 * Loads a compiler whose templates read a property directly. Handlebars reads all properties through one function,
 * which V8 cannot optimise. That function guards against hostile templates, and all templates are Mukda's own.
 */
const loadCompiler = once(() => {
  const handlebars = (require('handlebars') as typeof Handlebars).create()
  const {JavaScriptCompiler} = handlebars as unknown as {JavaScriptCompiler: new () => CodeGenerator}
  class DirectLookups extends JavaScriptCompiler {
    override compiler = DirectLookups

    override nameLookup(parent: Code, name: string): Code {
      return [parent, `[${JSON.stringify(name)}]`]
    }

    /** Only a value that is null or undefined goes to `strict`, which throws if the model lacks the name. */
    override resolvePath(_type: string, parts: string[], from: number, _falsy: boolean, isStrict: boolean): void {
      const path = parts.slice(from)
      const last = isStrict ? path.pop() : undefined
      const parent = path.reduce(this.nameLookup, this.popStack())
      if (last === undefined) this.push(parent)
      else
        this.push(['(', this.nameLookup(parent, last), ' ?? container.strict(', parent, `, ${JSON.stringify(last)}))`])
    }
  }
  return Object.assign(handlebars, {JavaScriptCompiler: DirectLookups})
})

/** The source position that a template would allocate for every call of a helper. No helper reads it. */
const sourcePosition = /,"loc":\{"start":\{[^}]*\},"end":\{[^}]*\}\}/g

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
  return String(loadCompiler().precompile(source, options)).replace(sourcePosition, '')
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
