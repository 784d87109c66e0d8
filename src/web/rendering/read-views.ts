import {readdirSync, readFileSync} from 'node:fs'
import {join} from 'node:path'
import {fileURLToPath} from 'node:url'

export const viewsFolder = fileURLToPath(new URL('../../../views/', import.meta.url))

const read = new Map<string, ReadonlyMap<string, string>>()

/** `{path: source}` of every template, read once; a template's path is also its name as a partial. */
export function readViews(viewsDir: string): ReadonlyMap<string, string> {
  const known = read.get(viewsDir)
  if (known) return known
  const names = readdirSync(viewsDir, {recursive: true, encoding: 'utf8'}).filter((name) => name.endsWith('.hbs'))
  const views = new Map(
    names.map((name) => [
      name.slice(0, -4).replaceAll('\\', '/'),
      readFileSync(join(viewsDir, name), 'utf8').trimEnd(),
    ]),
  )
  read.set(viewsDir, views)
  return views
}
