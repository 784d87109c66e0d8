// Lists source files with their imports, for the architecture tests.
import {globSync} from 'node:fs'
import {dirname, join, relative, sep} from 'node:path'
import {fileURLToPath} from 'node:url'
import {readText} from '#lib'

/** An import. `name` is the specifier as written, and `target` is the resolved file or the package name. */
type Import = {name: string; target: string; kind: 'value' | 'type' | 'lazy'}

export type ParsedSourceFile = {path: string; text: string; imports: Import[]}

const statement = /^(?:import|export)\s+(type\s+)?(?:[^'"=]*?from\s+)?'([^']+)'/gm
const augmentation = /^declare module '([^']+)'/gm
const dynamic = /import\(\s*'([^']+)'\s*\)/g

/** Converts a path to forward slashes, which the architecture rules use on Windows too. */
const withSlashes = (path: string) => path.replaceAll(sep, '/')

function targetOf(path: string, name: string): string {
  if (name.startsWith('#')) return relative('.', fileURLToPath(import.meta.resolve(name)))
  return name.startsWith('.') ? join(dirname(path), name) : name
}

function sourceAt(path: string): ParsedSourceFile {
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

export const listSourceFiles = (folder: string): ParsedSourceFile[] =>
  globSync(`${folder}/**/*.ts`).map(withSlashes).sort().map(sourceAt)

/**
 * Finds the cycles in a directed graph, by repeatedly removing nodes without incoming or outgoing edges. Returns the
 * remaining nodes with their edges.
 */
export function findGraphCycles(arrows: ReadonlyMap<string, string[]>): string[] {
  const pointedAt = new Set([...arrows.values()].flat())
  const left = [...arrows]
    .map(([node, targets]): [string, string[]] => [node, targets.filter((target) => arrows.has(target))])
    .filter(([node, targets]) => targets.length > 0 && pointedAt.has(node))
  if (left.length < arrows.size) return findGraphCycles(new Map(left))
  return left.map(([node, targets]) => `${node} -> ${[...new Set(targets)].join(', ')}`)
}
