// The replacement for AVA that test files import when `test/runner/together.ts` runs them. It queues their tests until all
// files are loaded, because AVA accepts no new tests once the first has started.
import test, {type ExecutionContext} from 'ava'
import {recordFormWrites} from './form-writes.ts'
import {runningTest} from './parts.ts'

type Exec = (t: ExecutionContext, ...args: unknown[]) => unknown
type Run = Exec | {exec: Exec; title?: (raw?: string, ...args: unknown[]) => string}

const kept: (() => void)[] = []

if (process.env.TEST_RECORDS) recordFormWrites()

/**
 * Creates the `test` function for one file, which prefixes titles with the file's name. Tests run serially, because
 * their files share a process. Hooks run only around the tests of their own file.
 */
export function createTestFunctionForFile(file: string) {
  const before: Exec[] = []
  const afterEach: Exec[] = []
  const after: Exec[] = []
  let begun: Promise<void> | undefined
  let left = 0

  const around = (exec: Exec) => {
    left++
    return async (t: ExecutionContext, ...args: unknown[]) => {
      runningTest.file = `test/${file}`
      begun ??= inTurn(before, t)
      let context = failing(t)
      try {
        await begun
        await exec(t, ...args)
        context = t
      } finally {
        // Run the `after` hooks even if an `afterEach` hook fails, because a server left open keeps the process alive.
        await inTurn(afterEach, context).finally(() => --left === 0 && inTurn(after, t))
      }
    }
  }
  const keeping =
    (declare: (title: string, exec: Exec, ...args: unknown[]) => void) =>
    (...all: unknown[]) => {
      const raw = typeof all[0] === 'string' ? (all.shift() as string) : undefined
      const [run, ...given] = all as [Run, ...unknown[]]
      const {exec, title}: Exclude<Run, Exec> = typeof run === 'function' ? {exec: run} : run
      const name = `${file} › ${title?.(raw, ...given) ?? raw}`
      const within = around(exec)
      kept.push(() => declare(name, within, ...given))
    }
  const one = test.serial as (title: string, exec: Exec, ...args: unknown[]) => void
  const skip = (title: string) => kept.push(() => test.skip(`${file} › ${title}`, () => {}))
  return Object.assign(keeping(one), {
    skip,
    serial: Object.assign(keeping(one), {skip}),
    before: (hook: Exec) => before.push(hook),
    afterEach: {always: (hook: Exec) => afterEach.push(hook)},
    after: {always: (hook: Exec) => after.push(hook)},
    macro: test.macro,
  })
}

/** Wraps a test's context so that `passed` is false, for the hooks that run after the test has thrown. */
const failing = (t: ExecutionContext): ExecutionContext =>
  new Proxy(t, {
    get(target, name) {
      const value = name === 'passed' ? false : Reflect.get(target, name, target)
      return typeof value === 'function' ? value.bind(target) : value
    },
  })

async function inTurn(hooks: Exec[], t: ExecutionContext): Promise<void> {
  for (const hook of hooks) await hook(t)
}

export function declareCollectedTests(): void {
  for (const declare of kept) declare()
  // AVA fails a run that has no tests, as happens when all tests of the files are for another database.
  if (kept.length === 0) test.skip('these files have no test for this database', () => {})
}
