import type {ExpectedLegalDuty, SimulatedStaffPosition} from '../model/records.ts'
import type {SimulatedOffice} from '../office.ts'

/**
 * Compares `found` with `expected` and counts the comparison in the category `what`. A mismatch is reported with the
 * location `where`.
 */
export type CompareValues<What extends string = string> = (
  what: What,
  where: string,
  found: unknown,
  expected: unknown,
) => void

export type SimulationCheck<What extends string = string> = {
  name: string
  /** The check's categories of comparison. A run fails if it makes no comparison in one of them. */
  compares: What[]
  /** Returns the function that runs the check each month. That function may keep state from earlier months. */
  begin(office: SimulatedOffice, compare: CompareValues<NoInfer<What>>): () => Promise<void>
}

export const defineSimulationCheck = <What extends string>(check: SimulationCheck<What>): SimulationCheck => check

export type RuleResultItem = {dueOn: string | null; nextOn: string | null}

/**
 * Returns the staff position whose user can see the compliance results for a duty. No single user sees the results of
 * all rules. The position is the duty's `reader` if set, and otherwise the chief auditor for audit rules and HR for all
 * other rules.
 */
export const getDutyResultViewerPosition = ({rule, reader}: ExpectedLegalDuty): SimulatedStaffPosition =>
  reader ?? (/^(comptroller-general|internal-auditors)/.test(rule) ? 'chiefAuditor' : 'hr')

/**
 * Returns a predicate, to be called once a month per item, that says whether the item is due for a recheck: after 1, 2,
 * 4, 8, 16 … months. Checking everything every month would make the run time quadratic in the number of years.
 */
export function createRecheckSchedule(): (item: object) => boolean {
  const ages = new Map<object, number>()
  return (item) => {
    const months = (ages.get(item) ?? 0) + 1
    ages.set(item, months)
    return Number.isInteger(Math.log2(months))
  }
}
