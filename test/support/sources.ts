// The files of the source with what they import, for the tests of the architecture.
import {globSync} from 'node:fs'
import {dirname, join, relative, sep} from 'node:path'
import {fileURLToPath} from 'node:url'
import {readText} from '#lib'

/** `name` is as written; `target` is the file it leads to, or the name of a package. */
type Import = {name: string; target: string; kind: 'value' | 'type' | 'lazy'}

export type Source = {path: string; text: string; imports: Import[]}

const statement = /^(?:import|export)\s+(type\s+)?(?:[^'"=]*?from\s+)?'([^']+)'/gm
const augmentation = /^declare module '([^']+)'/gm
const dynamic = /import\('([^']+)'\)/g

/** The rules name paths with `/`, on Windows too. */
const withSlashes = (path: string) => path.replaceAll(sep, '/')

function targetOf(path: string, name: string): string {
  if (name.startsWith('#')) return relative('.', fileURLToPath(import.meta.resolve(name)))
  return name.startsWith('.') ? join(dirname(path), name) : name
}

function sourceAt(path: string): Source {
  const text = readText(path)
  const found = (name = '', kind: Import['kind'] = 'type'): Import => ({
    name,
    target: withSlashes(targetOf(path, name)),
    kind,
  })
  const imports = [
    ...[...text.matchAll(statement)].map(([, type, name]) => found(name, type ? 'type' : 'value')),
    ...[...text.matchAll(augmentation)].map(([, name]) => found(name)),
    ...[...text.matchAll(dynamic)].map(([, name]) => found(name, 'lazy')),
  ]
  return {path, text, imports}
}

export const sourcesIn = (folder: string): Source[] =>
  globSync(`${folder}/**/*.ts`).map(withSlashes).sort().map(sourceAt)

/** The nodes on circles: what is left without those that point nowhere, or that nothing points to. */
export function circles(arrows: ReadonlyMap<string, string[]>): string[] {
  const pointedAt = new Set([...arrows.values()].flat())
  const left = [...arrows]
    .map(([node, targets]): [string, string[]] => [node, targets.filter((target) => arrows.has(target))])
    .filter(([node, targets]) => targets.length > 0 && pointedAt.has(node))
  if (left.length < arrows.size) return circles(new Map(left))
  return left.map(([node, targets]) => `${node} -> ${[...new Set(targets)].join(', ')}`)
}
