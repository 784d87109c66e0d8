import {readdirSync} from 'node:fs'
import {join} from 'node:path'
import {fileURLToPath} from 'node:url'
import {readText} from '#lib'

export const viewsFolder = fileURLToPath(new URL('../../../views/', import.meta.url))

const tagOrMustache = /<[a-z](?:\{\{[^}]*\}\}|[^>])*>|\{\{[^}]*\}\}/g

/**
 * Removes line breaks and indentation from a template's source, because a browser would show them as unwanted spaces in
 * Thai sentences. Inside an HTML tag or a Handlebars expression, they are replaced by one space.
 */
export const joinTemplateLines = (source: string): string =>
  source
    .replace(tagOrMustache, (tag) => tag.replace(/\n */g, ' '))
    .replace(/\n */g, '')
    .replaceAll('{{space}}', ' ')
    .replaceAll('{{lineEnd}}', '\n')

const viewsByFolder = new Map<string, ReadonlyMap<string, string>>()

/** `{path: source}` of every template, read once; a template's path is also its name as a partial. */
export function readViews(viewsDir: string): ReadonlyMap<string, string> {
  const known = viewsByFolder.get(viewsDir)
  if (known) return known
  const names = readdirSync(viewsDir, {recursive: true, encoding: 'utf8'}).filter((name) => name.endsWith('.hbs'))
  const views = new Map(
    names.map((name) => [name.slice(0, -4).replaceAll('\\', '/'), joinTemplateLines(readText(join(viewsDir, name)))]),
  )
  viewsByFolder.set(viewsDir, views)
  return views
}
