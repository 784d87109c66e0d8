// The simulation's expectations for internal control and risk management: the deadlines, and the unresolved control
// weaknesses that carry over to the next year.
import {addDays, dayInFiscalYear} from './days.ts'
import type {Agency, ExpectedLegalDuty} from './records.ts'

const planRule = 'comptroller-general/risk-plan-yearly'

/**
 * Builds the duties of internal control and risk management. The report's 90 days are set by law. The risk plan's two
 * deadlines are Mukda's default settings.
 */
export const internalControlDutyBuilders = {
  report: (year: number): ExpectedLegalDuty => ({
    rule: 'comptroller-general/internal-control-report-in-90-days',
    dueOn: addDays(dayInFiscalYear(year, '09-30'), 90),
    reader: 'secretary',
  }),
  plan: (year: number): ExpectedLegalDuty => ({
    rule: planRule,
    dueOn: addDays(dayInFiscalYear(year, '10-01'), 90),
    reader: 'secretary',
  }),
  results: (year: number): ExpectedLegalDuty => ({
    rule: planRule,
    dueOn: dayInFiscalYear(year, '09-30'),
    reader: 'secretary',
  }),
}

/**
 * An internal control weakness. It is followed up in each later assessment of its agency, or of the successor agency,
 * until it is resolved.
 */
export type Weakness = {risk: string; agency: Agency; foundIn: number; resolvedIn?: number}

/**
 * Counts the rows expected in the province's internal control assessment report (form ปค.5) for a year. `weaknesses`
 * has all weaknesses of the agencies that submitted their own reports.
 */
export function countWeaknesses(weaknesses: Weakness[], year: number) {
  const rows = weaknesses.filter(({foundIn, resolvedIn = year}) => foundIn <= year && year <= resolvedIn)
  const resolved = rows.filter(({resolvedIn}) => resolvedIn === year).length
  const followedUp = rows.filter(({foundIn}) => foundIn < year).length
  return {rows: rows.length, toImprove: rows.length - resolved, followedUp, resolved}
}
