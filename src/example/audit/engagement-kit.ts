export type DemoProcedure = {
  subject: string
  purpose: string
  what: string
  population: string
  sample: string
  source: string
  result: string
  conclusion: string
  /** The result and conclusion in a story that names this procedure as `passed`. */
  whenPassed?: {result: string; conclusion: string}
  /** A random sample: how many out of how many. */
  drawn?: readonly [size: number, count: number]
}

export type DemoWorkProgramme = {scope: string; criteria: string; risks: string; procedures: readonly DemoProcedure[]}
