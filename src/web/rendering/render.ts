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

/**
 * Lets templates read inherited properties, such as the size of a set. This is safe because all templates are Mukda's
 * own.
 */
const runtimeOptions = {allowProtoPropertiesByDefault: true}

/** The templates in one language. Each is assembled and compiled when it is first shown. */
function buildTemplates(lang: Lang, sources: ReadonlyMap<string, string>): Map<string, Handlebars.TemplateDelegate> {
  const handlebars = handlebarsRuntime.create()
  const helpers = {
    ...createTemplateHelpers(lang),
    ...createPageBlockHelpers((path, model) => handlebars.partials[path](model)),
  }
  for (const name of forbiddenHandlebarsHelpers) handlebars.unregisterHelper(name)
  handlebars.registerHelper(helpers)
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
      return template()(model, input)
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
