// Defines the groups (parts) into which `npm run test:all` divides the tests. A test's part follows from its file name:
// `<subject>[.main|.server|.slow][.db|.http].test.ts`.

export const testSuiteParts = [
  'quick',
  'embedded',
  'browser-main',
  'mariadb-main',
  'modules',
  'slow',
  'browser-rest',
  'every-page',
  'mariadb-rest',
  'mysql',
  'galera',
  'package',
  'windows-clone',
] as const

export type TestSuitePart = (typeof testSuiteParts)[number]

const ending = /(?:\.(main|server|slow|galera))?(?:\.(db|http))?\.test\.ts$/

/** Returns a test file's path without the ending that states its tier and kind. */
export const withoutTestEnding = (file: string): string => file.replace(ending, '')

const tierOf = (file: string): string | undefined => ending.exec(file)?.[1]

export const isDatabaseTestFile = (file: string): boolean => ending.exec(file)?.[2] !== undefined

/** Returns the part in which a file runs when the runner provides no database server. */
export function findSuitePart(file: string): TestSuitePart {
  const tier = tierOf(file)
  if (file.startsWith('test/browser/every-page')) return 'every-page'
  if (file.startsWith('test/browser/')) return tier === 'main' ? 'browser-main' : 'browser-rest'
  if (tier === 'galera' || tier === 'slow') return tier
  if (tier === 'main' || !isDatabaseTestFile(file)) return 'quick'
  return file.startsWith('test/modules/') ? 'modules' : 'embedded'
}

/** Returns the part in which a file is repeated on MariaDB, or undefined for a file without a database. */
export function findMariadbSuitePart(file: string): TestSuitePart | undefined {
  if (!isDatabaseTestFile(file)) return undefined
  return ['main', 'server'].includes(tierOf(file) ?? '') ? 'mariadb-main' : 'mariadb-rest'
}

/** The file of the running test, as set by the test runner. */
export const runningTest: {file?: string} = {}

/**
 * Asserts that the running test's file is named as a database test. Otherwise it would never run on MariaDB.
 * @throws Error if the file's name marks it as a test without a database.
 */
export function assertRunningInDatabaseTestFile(): void {
  const {file} = runningTest
  if (file && !isDatabaseTestFile(file) && ['quick', 'slow'].includes(findSuitePart(file)))
    throw new Error(`${file} uses a database, so its name must end in .db.test.ts or .http.test.ts`)
}
