import type {Duty, Post} from '../model/records.ts'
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

/** No one reader sees all results. Unless a duty names its reader, audits are the chief auditor's and the rest is HR's. */
export const readerFor = ({rule, reader}: Duty): Post =>
  reader ?? (/^(comptroller-general|internal-auditors)/.test(rule) ? 'chiefAuditor' : 'hr')

/**
 * Returns a function that is asked once a month whether an item is to be checked again: after 1, 2, 4, 8, 16 … months.
 * Checking everything every month would make the time of a run grow with the square of its years.
 */
export function recheckSchedule(): (item: object) => boolean {
  const ages = new Map<object, number>()
  return (item) => {
    const months = (ages.get(item) ?? 0) + 1
    ages.set(item, months)
    return Number.isInteger(Math.log2(months))
  }
}
