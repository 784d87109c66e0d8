// Parses AVA's output into counts and timings, and summarises a test run.

/** The result of one AVA run. `times` has the duration of each test that was slow enough for AVA to print it. */
export type TestRunOutcome = {
  title: string
  passed: number
  skipped: number
  failed: string[]
  /** The files of the failed tests, or undefined if a failure belongs to no test, such as an error while loading. */
  failedFiles?: string[]
  /** The beginning of what the failed tests logged, and of AVA's report on them. */
  cause?: string
  times: {file: string; ms: number}[]
}

const seconds = {ms: 0.001, s: 1, m: 60} as const

/** Converts a duration such as `1m 2.5s` to milliseconds. */
const lasting = (text: string) =>
  [...text.matchAll(/([\d.]+)(ms|s|m)/g)].reduce(
    (sum, [, number, unit]) => sum + Number(number) * 1000 * seconds[unit as keyof typeof seconds],
    0,
  )

function causeOf(out: string): string {
  const [results = '', report = ''] = out.split('\n  ─\n')
  // A test's log output is indented below its result line.
  const logs = results.match(/^ {2}✘.*\n(?: {4}.*\n|\n)+/gm) ?? []
  return logs.join('').slice(0, 2000) + report.slice(0, 3000)
}

/**
 * Parses the output of one AVA run. `title` is the job's name, which is the file's name if the job ran only one file.
 */
export function parseAvaOutput(title: string, out: string, code: number): TestRunOutcome {
  const fileOf = (test: string) => (test.includes('.test.ts › ') ? `test/${test.split(' › ')[0]}` : title)
  const lines = out.split('\n').map((line) => line.trim())
  const failed = lines.filter((line) => line.startsWith('✘')).map((line) => `${title}: ${line.slice(2)}`)
  const failedFiles = failed.map((line) => /(\S+\.test\.ts) › /.exec(line)?.[1])
  const isExplained = code === 0 || (failed.length > 0 && !failedFiles.includes(undefined))
  return {
    title,
    // Count the result lines, because AVA omits its number of passed tests when any test fails.
    passed: lines.filter((line) => line.startsWith('✔')).length,
    skipped: Number(/^ +(\d+) tests? skipped$/m.exec(out)?.[1] ?? 0),
    failed: code !== 0 && failed.length === 0 ? [`${title}: ended with ${code}`] : failed,
    failedFiles: isExplained ? failedFiles.map((file) => `test/${file}`) : undefined,
    cause: failed.length > 0 ? causeOf(out) : '',
    times: lines.flatMap((line) => {
      const [, test = '', took = ''] = /^[✔✘] (.*) \(([\d.]+(?:ms|s|m)(?: [\d.]+s)?)\)$/.exec(line) ?? []
      return test ? [{file: fileOf(test), ms: lasting(took)}] : []
    }),
  }
}

export function formatTestSummary(outcomes: readonly TestRunOutcome[], ms: number): string {
  const sum = (of: (outcome: TestRunOutcome) => number) => outcomes.reduce((total, each) => total + of(each), 0)
  const byFile = new Map<string, number>()
  for (const {file, ms} of outcomes.flatMap(({times}) => times)) byFile.set(file, (byFile.get(file) ?? 0) + ms)
  const slowest = [...byFile].sort(([, one], [, other]) => other - one).slice(0, 10)
  const failed = outcomes.flatMap((each) => each.failed)
  // Repeat the failure details here, because a CI service may keep only the end of the output.
  return `${outcomes.map(({cause}) => cause).join('')}
${failed.map((line) => `✘ ${line}\n`).join('')}
The ten slowest files, on all databases together:
${slowest.map(([file, took]) => `${(took / 1000).toFixed(0).padStart(5)} s  ${file}\n`).join('')}
It took ${(ms / 60_000).toFixed(1)} minutes.
${sum(({passed}) => passed)} passed, ${failed.length} failed, ${sum(({skipped}) => skipped)} skipped
`
}
