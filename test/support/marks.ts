// Marks that tell the runner in which of its passes a test belongs. AVA alone ignores them and runs the test.
import type {TestFn} from 'ava'

export type Mark = 'slow' | 'embedded-only' | 'both-databases'

/** The marks of the test that is being declared. */
export const marks = new Set<Mark>()

export function marked(mark: Mark, declare: (...args: never[]) => void): TestFn {
  return ((...args: never[]) => {
    marks.add(mark)
    declare(...args)
    marks.delete(mark)
  }) as unknown as TestFn
}
