// Finds template conditions such as `{{#if score}}` whose value is a number, because they treat 0 as missing. Templates
// have no types, so the check inspects the view models of pages that are actually rendered.

import Handlebars from 'handlebars'
import type {Deps} from '#core'
import {createPageBlockHelpers} from '#web/rendering/parts.ts'
import {readViews, viewsFolder} from '#web/rendering/read-views.ts'
import {createTemplateHelpers} from '#web/rendering/view-labels.ts'

const modelsPerView = 5

const marked = (path: string, source: string) =>
  source.replace(/(\{\{(?:#|else )(?:if|unless)) ([\w./]+)\}\}/g, `$1 $2 place="${path}: $2"}}`)

/**
 * Starts recording rendered pages.
 * @returns A function that lists the `if` and `unless` conditions in those pages whose value was a number.
 */
export function watchNumbersInTemplateConditions(deps: Deps): () => string[] {
  const {render} = deps
  const models = new Map<string, object[]>()
  deps.render = (view, model, lang) => {
    const earlier = models.getOrInsert(view, [])
    if (earlier.length < modelsPerView) earlier.push(model)
    return render(view, model, lang)
  }
  return () => {
    const places = new Set<string>()
    const handlebars = Handlebars.create()
    const helpers = createTemplateHelpers('th')
    handlebars.registerHelper({
      ...helpers,
      ...createPageBlockHelpers((path, model) => handlebars.partials[path](model)),
    })
    for (const block of ['if', 'unless'] as const)
      handlebars.registerHelper(block, function (this: unknown, value: unknown, options: Handlebars.HelperOptions) {
        if (typeof value === 'number' && options.hash.place) places.add(options.hash.place)
        return helpers[block].call(this, value, options)
      })
    for (const [path, source] of readViews(viewsFolder))
      handlebars.registerPartial(path, handlebars.compile(marked(path, source)))
    for (const [view, list] of models) for (const model of list) handlebars.partials[view](model)
    return [...places].sort()
  }
}
