// Tallies a soak test's timings and the changes that Mukda confirmed to users, so that the changes can be checked
// against the database at the end.
type Rows = {execute(): Promise<unknown[]>}

export type SoakTally = ReturnType<typeof createSoakTally>

export function createSoakTally(say: (line: string) => void) {
  const times: number[] = []
  const confirmed: {kind: string; name: string; rows: Rows}[] = []
  const figures = new Map<string, number>()
  const problems: string[] = []
  const count = (name: string, more = 1) => void figures.set(name, (figures.get(name) ?? 0) + more)
  return {
    figures,
    problems,
    /** The duration of each request in milliseconds. */
    times,
    time(path: string, ms: number) {
      times.push(ms)
      if (ms > 10_000) say(`  ${Math.round(ms)} ms for ${path}`)
    },
    count,
    /**
     * Registers a change that Mukda reported as saved. At the end of the test, the query `rows` must find exactly one
     * row for the change.
     */
    once: (kind: string, name: string, rows: Rows) => void confirmed.push({kind, name, rows}),
    async check() {
      for (const {kind, name, rows} of confirmed) {
        const {length} = await rows.execute()
        if (length === 1) count(`exactly once, ${kind}`)
        else problems.push(`${kind}: ${name} is there ${length} times`)
      }
    },
  }
}
