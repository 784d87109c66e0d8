/**
 * Returns the number of runs for a property test: `count` for a file that is run alone or with the part `slow`, and a
 * fifth in the shorter runs and on a database server.
 */
export const getPropertyTestRunCount = (count: number): number =>
  process.env.TEST_FEW_RUNS ? Math.ceil(count / 5) : count
