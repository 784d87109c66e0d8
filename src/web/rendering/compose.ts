// Preprocesses each Handlebars template once, so that rendering a page is faster. Layout slots, partials without
// arguments and constant messages are inlined into the template's source.
import type {Translate} from '#core'
import {assetUrl} from './assets.ts'
import {handlebarsRuntime} from './handlebars.ts'

type Sources = ReadonlyMap<string, string>

const slot = /\{\{#\*inline "(\w+)"\}\}([\s\S]*?)\{\{\/inline\}\}/g
const layoutCall = /\{\{> (layouts\/[\w-]+)\}\}/
const slotPlace = /\{\{#> (\w+)\}\}([\s\S]*?)\{\{\/\1\}\}|\{\{> (\w+)\}\}/g
const plainPart = /\{\{> ([\w-]+(?:\/[\w-]+)+)\}\}/g
const fixedMessage = /\{\{t "([^"]+)"\}\}/g
const staticFile = /\{\{asset "([^"]+)"\}\}/g

const lastCall = /\{\{> ([\w-]+(?:\/[\w-]+)*)\}\}\s*$/

/**
 * Resolves view inheritance. A view extends another by defining some slots and then calling the other view instead of a
 * layout.
 */
function extendParentView(source: string, sources: Sources): string {
  const [call, path] = lastCall.exec(source) ?? []
  const other = call && path && source.startsWith('{{#*inline') ? sources.get(path) : undefined
  const [layout] = (other && layoutCall.exec(other)) ?? []
  return call && other && layout ? other.replace(layout, () => `${source.slice(0, -call.length)}${layout}`) : source
}

/**
 * Merges a view's source with its layout, by pasting each `{{#*inline}}` block where the layout calls it, as in `{{>
 * main}}`. Handlebars would otherwise repeat this work on every render.
 */
function inLayout(source: string, sources: Sources): string {
  const [call, path] = layoutCall.exec(source) ?? []
  const layout = path && sources.get(path)
  if (!call || !layout) return source
  const slots = new Map([...source.matchAll(slot)].map(([, name, content]) => [name, content?.trim()]))
  const rest = source.replace(slot, '')
  // A slot's content can have slots of its own, for the views that extend this one.
  const fill = (text: string): string =>
    text.replace(slotPlace, (place, optional, otherwise, required) => {
      const content = slots.get(optional ?? required)
      if (content === undefined) return optional ? otherwise : place
      return fill(content)
    })
  return rest.replace(call, () => fill(layout))
}

/**
 * Replaces each partial call that has no arguments with the partial's source, down to the given nesting depth. A
 * template can prevent inlining by passing `this` as an argument. The partials used on every page are called that way,
 * so that their code is compiled only once.
 */
function withPartials(source: string, sources: Sources, depth: number): string {
  if (depth === 0) return source
  return source.replace(plainPart, (call, path) => {
    const part = sources.get(path)
    return part === undefined ? call : withPartials(part, sources, depth - 1)
  })
}

/**
 * Prepares a Handlebars template for compiling in one language. Its layout, partials, fixed translations and asset URLs
 * are inlined into the source.
 */
export const inlineLayoutAndPartials = (source: string, sources: Sources, t: Translate): string =>
  withPartials(inLayout(extendParentView(source, sources), sources), sources, 5)
    .replace(fixedMessage, (_, key) => handlebarsRuntime.escapeExpression(t(key)))
    .replace(staticFile, (_, name) => assetUrl(name))
