// Lets individual tests be tagged as `quick`, `slow` or `server`. `parts.ts` reads the tags to choose which test runs
// include a test. They have no effect when AVA is run directly.
import type {TestFn} from 'ava'

export type TestCategoryTag = 'quick' | 'slow' | 'server'

/** The marks, such as 'quick' or 'slow', of the test that is currently being registered with AVA. */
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
