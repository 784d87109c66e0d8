// A program may filter a list by the label that the English page shows, as it may in a form.
import {idPattern} from '#lib'
import {type Ctx, listEnglishOptions, type Option, parseQueryParams, resolveEnglishLabel, wantsJson} from '#web'

export type FilterChoices = readonly {name: string; options: readonly Option[]}[]

/** English labels begin with a capital letter and stored codes do not, so most requests need not load the filters. */
const mayBeLabel = ([name, text]: [string, string]) => name !== 'q' && /^[A-Z]/.test(text) && !idPattern.test(text)

/**
 * Replaces the English labels in a request's query by their values. `loadFilters` is called with a copy of the request
 * that is in English and lacks those labels.
 */
export async function replaceFilterLabels(ctx: Ctx, loadFilters: (ctx: Ctx) => Promise<FilterChoices>): Promise<void> {
  if (!wantsJson(ctx)) return
  const labels = Object.entries(parseQueryParams(ctx)).filter(mayBeLabel)
  if (labels.length === 0) return
  const rest = new URLSearchParams(ctx.querystring)
  for (const [name] of labels) rest.delete(name)
  const english = {state: {...ctx.state, lang: 'en'}, query: Object.fromEntries(rest), querystring: String(rest)}
  const filters = await loadFilters(Object.create(ctx, Object.getOwnPropertyDescriptors(english)))
  const query = new URLSearchParams(ctx.querystring)
  for (const [name, text] of labels) {
    const filter = filters.find((each) => each.name === name)
    if (filter) query.set(name, resolveEnglishLabel(listEnglishOptions({options: filter.options}), text))
  }
  ctx.querystring = String(query)
}
