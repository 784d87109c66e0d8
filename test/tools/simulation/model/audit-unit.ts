// The simulation's model of what the audit unit must do and by when. It covers the duties that recur every year and the
// duty to carry out each audit plan.
import {addMonths, type Day, dayInFiscalYear, fiscalYearOf} from './days.ts'
import type {ExpectedLegalDuty, OfficeModel} from './records.ts'

export const buildDutyDueAtYearEnd = (rule: string, year: number): ExpectedLegalDuty => ({
  rule,
  dueOn: dayInFiscalYear(year, '09-30'),
})

/**
 * Builds the expected deadline of a yearly duty in fiscal year `year`. The duty is due twelve months after it was last
 * performed in the previous fiscal year, according to the dates in `previousActs`. If it was not performed in that
 * year, it is due at the end of `year`.
 */
export function buildDutyDueOnAnniversary(rule: string, year: number, previousActs: Day[]): ExpectedLegalDuty {
  const lastOn = previousActs.findLast((day) => fiscalYearOf(day) === year - 1)
  return lastOn ? {rule, dueOn: addMonths(lastOn, 12)} : buildDutyDueAtYearEnd(rule, year)
}

/**
 * Returns a function that records that a yearly duty was performed for a year. This fulfils that year's duty and sets
 * the next year's deadline.
 */
export function trackYearlyDuty(model: OfficeModel, rule: string): (year: number, day: Day) => void {
  const duties = new Map<number, ExpectedLegalDuty>()
  const acts = new Map<number, Day[]>()
  return (year, day) => {
    const duty = duties.get(year)
    if (duty) duty.doneOn ??= day
    const days = acts.getOrInsert(year, [])
    days.push(day)
    model.release(duties.get(year + 1))
    duties.set(year + 1, model.owe(buildDutyDueOnAnniversary(rule, year + 1, days)))
  }
}

/**
 * Tracks the completion of annual audit plans. A plan is complete once each item's fieldwork has ended, or a later
 * approved plan has dropped the item.
 */
export class PlanProgress {
  #itemsByDuty = new Map<ExpectedLegalDuty, Set<string>>()
  #finishedItems = new Set<string>()

  /**
   * Adds an approved audit plan to the simulation's model, and returns the compliance duty to complete the plan.
   * `items` are the keys of its audits. An audit carried over to a later year's plan keeps the same key.
   */
  approve(year: number, day: Day, items: string[], droppedItems: string[]): ExpectedLegalDuty {
    const duty = buildDutyDueAtYearEnd('comptroller-general/annual-plan-carried-out', year)
    this.#itemsByDuty.set(duty, new Set(items))
    this.finish(droppedItems, day)
    return duty
  }

  finish(items: string[], day: Day): void {
    for (const item of items) this.#finishedItems.add(item)
    for (const [duty, planned] of this.#itemsByDuty) if (planned.isSubsetOf(this.#finishedItems)) duty.doneOn ??= day
  }
}
