// Renders pages from Handlebars templates: strict, compiled once per language, with no computation in them.

import type Handlebars from 'handlebars'
import {langs, translator} from '#core'
import {once} from '#lib'
import type {Lang} from '#thai'
import {inlineLayoutAndPartials} from './compose.ts'
import {addTermTranslationToTemplate} from './english-view.ts'
import {forbiddenHandlebarsHelpers, handlebarsRuntime, loadCompiledTemplate} from './handlebars.ts'
import {createPageBlockHelpers} from './parts.ts'
import {readViews, viewsFolder} from './read-views.ts'
import {createTemplateHelpers, requireTemplateValue} from './view-labels.ts'

/**
 * Fills a view, named by its path under `views/` without `.hbs`. Throws when the model lacks a name that the view uses.
 */
export type Render = (view: string, model: object, lang: Lang) => string

/** HTML that a view shows unescaped. Only for the program's own files, never for what somebody typed. */
export const trustedHtml = (html: string) => ({toHTML: () => html, toJSON: () => html})

/** What Handlebars calls a partial with; `hash` holds the values given by name. */
type RenderOptions = Handlebars.RuntimeOptions & {hash?: Record<string, unknown>}

/** The HTML of each model that `markModelReusable` has marked, by template. */
const htmlByModel = new WeakMap<object, Map<unknown, string>>()

/**
 * Marks a cached view model that is never changed. A partial that gets only this model is then rendered once, and its
 * HTML is kept as long as the model.
 */
export function markModelReusable<Model extends object>(model: Model): Model {
  htmlByModel.set(model, new Map())
  return model
}

/** V8 keeps a concatenated string as a tree of its pieces, which every page would walk again. A copy has no pieces. */
const flatten = (html: string): string => structuredClone(html)

/** The templates in one language. Each is assembled and compiled when it is first shown. */
function buildTemplates(lang: Lang, sources: ReadonlyMap<string, string>): Map<string, Handlebars.TemplateDelegate> {
  const handlebars = handlebarsRuntime.create()
  const helpers = {
    ...createTemplateHelpers(lang),
    ...createPageBlockHelpers((path, model) => handlebars.partials[path](model)),
  }
  for (const name of forbiddenHandlebarsHelpers) handlebars.unregisterHelper(name)
  handlebars.registerHelper(helpers)
  // Every template is called as a partial, because Handlebars otherwise wraps all helpers anew for each page and card.
  const {partials, decorators} = handlebars
  const runtimeOptions: RenderOptions = {partial: true, helpers: handlebars.helpers, partials, decorators}
  const t = translator(lang)
  const templates = new Map<string, Handlebars.TemplateDelegate>()
  for (const [path, source] of sources) {
    const template = once(() => {
      const name = `${path.replaceAll('/', '.')}.${lang}.js`
      return handlebars.template(
        loadCompiledTemplate(name, inlineLayoutAndPartials(source, sources, t), Object.keys(helpers)),
      )
    })
    templates.set(path, (model, input: RenderOptions = runtimeOptions) => {
      for (const name in input.hash) requireTemplateValue(input.hash[name], `> ${path} ${name}`)
      const cachedHtml = htmlByModel.get(model)
      return (
        cachedHtml?.getOrInsertComputed(template, () => flatten(template()(model, input))) ?? template()(model, input)
      )
    })
  }
  handlebars.registerPartial(Object.fromEntries(templates))
  return templates
}

/** Reads every template once. Each is compiled for a language when it is first shown in it. */
export function createRenderer(viewsDir: string = viewsFolder): Render {
  const sources = readViews(viewsDir)
  const english = () =>
    new Map([...sources].map(([path, source]) => [path, addTermTranslationToTemplate(path, source)]))
  const byLang = new Map(
    langs.map((lang) => [lang, once(() => buildTemplates(lang, lang === 'en' ? english() : sources))]),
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
