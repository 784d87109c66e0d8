import type {Office} from '../office.ts'

/** Counts a comparison under `what`, and reports a difference with `where`. */
export type Compare<What extends string = string> = (
  what: What,
  where: string,
  found: unknown,
  expected: unknown,
) => void

export type Check<What extends string = string> = {
  name: string
  /** A run in which one of these was never compared fails. */
  compares: What[]
  /** @returns what runs each month, and may remember the months before */
  begin(office: Office, compare: Compare<NoInfer<What>>): () => Promise<void>
}

export const defineCheck = <What extends string>(check: Check<What>): Check => check

export type Result = {
  id: string
  outcome: string
  dueOn: string | null
  nextOn: string | null
  sentence: string
  rule: {id: string}
  record: {id: string; label: string}
}

/** No one reader knows of all: HR has those of cases and salaries, the chief auditor those of audits. */
export const readerOf = (rule: string) =>
  /^(comptroller-general|internal-auditors)/.test(rule) ? 'chiefAuditor' : 'hr'
