// Finds test files: by the name of their folder, and by what they import.
import {existsSync, globSync, readFileSync} from 'node:fs'
import {dirname, join, normalize} from 'node:path/posix'

/** Converts a path to forward slashes, also on Windows, because paths are part of test titles. */
const withSlashes = (path: string) => path.replaceAll('\\', '/')

export const allTestFiles = (): string[] => globSync('test/**/*.test.ts').map(withSlashes).sort()

/**
 * Whether `name` selects a test file: as one of its folders, as several consecutive folders, or as the file's own name.
 */
export function matchesTestSelector(file: string, name: string): boolean {
  const steps = (path: string) => `/${normalize(withSlashes(path)).split('/').filter(Boolean).join('/')}/`
  return [file, file.replace(/(\.(http|db|galera|main))?\.test\.ts$/, '')].some((path) =>
    steps(path).includes(steps(name)),
  )
}

/** Returns the files that import `helper`, directly or indirectly. */
export function findImportingTests(helper: string, files: readonly string[]): string[] {
  return files.filter((file) => {
    const reached = new Set([file])
    for (const each of reached) for (const imported of importsOf(each)) reached.add(imported)
    return reached.has(helper)
  })
}

const imports = new Map<string, string[]>()

function importsOf(file: string): string[] {
  const found =
    imports.get(file) ??
    [...readFileSync(file, 'utf8').matchAll(/^(?:import|export|\}).* from '(\.[^']+\.ts)'$/gm)]
      .map(([, path = '']) => join(dirname(file), path))
      .filter((path) => path.startsWith('test/') && existsSync(path))
  imports.set(file, found)
  return found
}
