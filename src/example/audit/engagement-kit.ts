export type DemoProcedure = {
  subject: string
  purpose: string
  what: string
  population: string
  sample: string
  source: string
  result: string
  conclusion: string
  /**
   * The alternative result and conclusion for an example audit in which this procedure finds nothing wrong (see
   * `DemoEngagement.passed`).
   */
  whenPassed?: {result: string; conclusion: string}
  /** Set if this procedure tests a random sample: `size` items are drawn from a total of `count`. */
  drawn?: readonly [size: number, count: number]
}

export type DemoWorkProgramme = {scope: string; criteria: string; risks: string; procedures: readonly DemoProcedure[]}
