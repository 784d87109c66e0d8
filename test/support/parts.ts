// Defines the groups (parts) into which `npm run test:all` divides the tests. A test's part depends on its file name
// and on markers such as `quick` or `slow`.
import type {TestCategoryTag} from './marks.ts'

export const testSuiteParts = [
  'quick',
  'embedded',
  'browser-main',
  'mariadb-main',
  'browser-rest',
  'every-page',
  'mariadb-rest',
  'mysql',
  'galera',
  'package',
  'windows-clone',
  'node-24',
] as const

export type TestSuitePart = (typeof testSuiteParts)[number]

export const isDatabaseTestFile = (file: string): boolean => /\.(db|http)\.test\.ts$/.test(file)

/**
 * Returns the part of the test suite, such as `quick` or `embedded`, to which a test belongs when the runner provides
 * no database server.
 */
export function findSuitePart(file: string, marks: ReadonlySet<TestCategoryTag>): TestSuitePart {
  if (file.startsWith('test/browser/every-page')) return 'every-page'
  if (file.startsWith('test/browser/')) return file.endsWith('.main.test.ts') ? 'browser-main' : 'browser-rest'
  if (file.endsWith('.galera.test.ts')) return 'galera'
  if (marks.has('slow')) return 'embedded'
  return marks.has('quick') || !isDatabaseTestFile(file) ? 'quick' : 'embedded'
}

/**
 * Chooses the part of the test suite in which a database test is repeated on MariaDB: 'mariadb-main' or 'mariadb-rest'.
 */
export function chooseMariadbTestSuitePart(file: string, marks: ReadonlySet<TestCategoryTag>): TestSuitePart {
  if (marks.has('slow')) return 'mariadb-rest'
  return file.startsWith('test/core/') || marks.has('quick') || marks.has('server') ? 'mariadb-main' : 'mariadb-rest'
}

/**
 * Lists the parts of the test suite to which a file's tests may belong. The answer comes from the file's source text,
 * so that the runner need not load files that it will not run.
 */
export function listSuitePartsInFile(file: string, source: string, partOfTest = findSuitePart): TestSuitePart[] {
  // Helpers such as `testIfLibreOfficeInstalled` mark tests as slow, so any file may have such tests.
  const possibleMarks: TestCategoryTag[][] = [[], ['slow']]
  if (/\bquick\(/.test(source)) possibleMarks.push(['quick'])
  if (/\b(onBoth|onServer)\(/.test(source)) possibleMarks.push(['server'])
  return possibleMarks.map((marks) => partOfTest(file, new Set(marks)))
}

/** The file of the running test, as set by the test runner. */
export const runningTest: {file?: string} = {}

/**
 * Asserts that the running test's file is named as a database test. Otherwise it would never run on MariaDB.
 * @throws Error if the file's name marks it as a test without a database.
 */
export function assertRunningInDatabaseTestFile(): void {
  const {file} = runningTest
  if (file && findSuitePart(file, new Set()) === 'quick')
    throw new Error(`${file} uses a database, so its name must end in .db.test.ts or .http.test.ts`)
}
