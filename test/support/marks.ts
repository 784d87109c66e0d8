// Marks on single tests, which `parts.ts` uses to decide where a test runs. AVA alone ignores the marks.
import type {TestFn} from 'ava'

export type TestCategoryTag = 'quick' | 'slow' | 'server'

/** The marks of the test that is being declared. */
export const currentTestMarks = new Set<TestCategoryTag>()

export function withTestMark(mark: TestCategoryTag, declare: (...args: never[]) => void): TestFn {
  return ((...args: never[]) => {
    currentTestMarks.add(mark)
    declare(...args)
    currentTestMarks.delete(mark)
  }) as unknown as TestFn
}

/**
 * Includes a test from a database test file in `npm test`, as in `quick(test)('…', …)`. Use it for main workflows,
 * confidentiality checks and tests that need no database.
 */
export const quick = (test: TestFn | TestFn['serial']): TestFn => withTestMark('quick', test)

/** Keeps a test that takes many seconds out of `npm test` and out of the main MariaDB tests. */
export const slow = (test: TestFn | TestFn['serial']): TestFn => withTestMark('slow', test)
