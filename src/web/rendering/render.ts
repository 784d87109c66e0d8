// Renders pages from Handlebars templates: strict, compiled once per language, with no computation in them.

import Handlebars from 'handlebars'
import {langs, translator} from '#core'
import {once} from '#lib'
import type {Lang} from '#thai'
import {cachedText} from './cached-text.ts'
import {compose} from './compose.ts'
import {englishView} from './english-view.ts'
import {readViews, viewsFolder} from './read-views.ts'
import {present, viewLabels} from './view-labels.ts'

/**
 * Fills a view, named by its path under `views/` without `.hbs`. Throws when the model lacks a name that the view uses.
 */
export type Render = (view: string, model: object, lang: Lang) => string

/** Built-in helpers that our templates may not use. */
const refused = ['with', 'lookup', 'log', 'helperMissing', 'blockHelperMissing']

/** What Handlebars calls a partial with; `hash` holds the values given by name. */
type RenderOptions = Handlebars.RuntimeOptions & {hash?: Record<string, unknown>}

/** Handlebars' way to change the code it writes, which its types leave out. */
type Extensible = {JavaScriptCompiler: new () => object}

/** Reads a model's values directly. Handlebars' own lookup guards against templates of strangers. */
class DirectCompiler extends (Handlebars as unknown as Extensible).JavaScriptCompiler {
  compiler = DirectCompiler
  nameLookup = (parent: unknown, name: string) => [parent, `[${JSON.stringify(name)}]`]
}

/** A third of the compiled code, and three objects for each value shown. They count lines of a source that is no file. */
const sourcePositions = /(,"loc":|, )\{"start":\{"line":\d+,"column":\d+\},"end":\{"line":\d+,"column":\d+\}\}/g

/** The templates in one language. Each is assembled and compiled when it is first shown. */
function templatesIn(lang: Lang, sources: ReadonlyMap<string, string>): Map<string, Handlebars.TemplateDelegate> {
  const handlebars = Object.assign(Handlebars.create(), {JavaScriptCompiler: DirectCompiler})
  const locale = viewLabels(lang)
  for (const name of refused) handlebars.unregisterHelper(name)
  handlebars.registerHelper(locale)
  const known = [...refused.map((name) => [name, false]), ...Object.keys(locale).map((name) => [name, true])]
  const options = {
    strict: true,
    assumeObjects: true,
    knownHelpersOnly: true,
    knownHelpers: Object.fromEntries(known),
    data: false,
    preventIndent: true,
  }
  const t = translator(lang)
  const templates = new Map<string, Handlebars.TemplateDelegate>()
  for (const [path, source] of sources) {
    const template = once(() => {
      const composed = compose(source, sources, t)
      const compile = () => String(handlebars.precompile(composed, options)).replace(sourcePositions, '')
      // compiling takes ten times as long as reading what an earlier start has compiled
      const code = cachedText(
        `${path.replaceAll('/', '.')}.${lang}.js`,
        import.meta.url,
        [composed, Handlebars.VERSION],
        compile,
      )
      return handlebars.template(new Function(`return ${code}`)())
    })
    templates.set(path, (model, input: RenderOptions = {}) => {
      for (const name in input.hash) present(input.hash[name], `> ${path} ${name}`)
      return template()(model, input)
    })
  }
  handlebars.registerPartial(Object.fromEntries(templates))
  return templates
}

/** Reads every template once. Each is compiled for a language when it is first shown in it. */
export function createRenderer(viewsDir: string = viewsFolder): Render {
  const sources = readViews(viewsDir)
  const english = () => new Map([...sources].map(([path, source]) => [path, englishView(path, source)]))
  const byLang = new Map(
    langs.map((lang) => [lang, once(() => templatesIn(lang, lang === 'en' ? english() : sources))]),
  )
  return (view, model, lang) => {
    const template = byLang.get(lang)?.().get(view)
    if (!template) throw new Error(`No such view: ${view}`)
    try {
      return template(model)
    } catch (error) {
      throw new Error(`View ${view}: ${(error as Error).message}`, {cause: error})
    }
  }
}

declare module '#core' {
  interface Deps {
    render: Render
  }
}
