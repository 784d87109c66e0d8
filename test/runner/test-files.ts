// Finds test files by their own name or by the name of a folder.
import {globSync} from 'node:fs'
import {normalize} from 'node:path/posix'
import {withoutTestEnding} from './parts.ts'

/** Converts a path to forward slashes, also on Windows, because paths are part of test titles. */
const withSlashes = (path: string) => path.replaceAll('\\', '/')

export const allTestFiles = (): string[] => globSync('test/**/*.test.ts').map(withSlashes).sort()

/**
 * Whether `name` selects a test file: as one of its folders, as several consecutive folders, or as the file's own name.
 */
export function matchesTestSelector(file: string, name: string): boolean {
  const steps = (path: string) => `/${normalize(withSlashes(path)).split('/').filter(Boolean).join('/')}/`
  return [file, withoutTestEnding(file)].some((path) => steps(path).includes(steps(name)))
}
