import type {Json} from '#lib'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    salaryTable: SalaryScaleTable
    salaryRound: SalaryRoundTable
    salaryPool: SalaryPoolTable
    salaryLine: SalaryLineTable
  }
}

type Recorded = {recordedAt: string; recordedByName: string; version: number}

/**
 * A salary table confirmed by HR. It holds the maximum salaries, and the base amounts from which increases are
 * calculated. It applies from `validFrom` until the next table starts. `table/salary-table.ts` parses its JSON columns.
 */
export type SalaryScaleTable = Recorded & {
  id: string
  unitId: string
  validFrom: Day
  source: string
  levels: string
  groupMaxima: Json<Record<string, number>>
}

/**
 * The status of a salary round. 'open': HR can still change the increases that are not yet in an order. 'settled': the
 * orders are drafted. 'ordered': at least one order is issued.
 */
export type RoundState = 'open' | 'settled' | 'ordered'

export type SalaryRoundTable = Recorded & {
  id: string
  unitId: string
  staffKind: string
  effectiveOn: Day
  state: RoundState
  /** The rating bands as JSON, `{grade, from}[]`, highest first. */
  grades: string
  limitsWrittenOn: Day | null
  leaveTimesLimit: number | null
  lateTimesLimit: number | null
  /**
   * A position belongs to either the central or the provincial administration. This is 1 if HR has declared that
   * positions for which this is not recorded are provincial.
   */
  postsDeclared: number
  /** 1 if HR has declared that there are no penalties or criminal sentences other than those recorded. */
  conductDeclared: number
  committeeId: string | null
  screenedOn: Day | null
  screening: string | null
  /** A hash of the figures that the screening committee saw, used to detect later changes. */
  screenedFigures: string | null
  orderedOn: Day | null
  publishedOn: Day | null
  sentToPayerOn: Day | null
  /**
   * The IDs of the salary orders already reported to the paying office, as JSON. Later lists for that office leave out
   * the arrears from these orders.
   */
  sentOrders?: Json<string[]> | null
}

/**
 * A budget pool in a salary round: the officials of one parent department, whose increases share a budget. Percentages
 * are stored in hundredths, so 300 means 3%. `rates` is JSON.
 */
export type SalaryPoolTable = {
  id: string
  roundId: string
  name: string
  reservePercent: number
  rates: Json<Record<string, number>>
  version: number
}

/**
 * The eligibility verdicts of a line. 'unanswered': a required fact is missing. 'elsewhere': the governor has no
 * authority to order the increase. 'left': the official left before the effective date.
 */
export const eligibilityVerdicts = ['eligible', 'not-eligible', 'unanswered', 'elsewhere', 'left'] as const
export type EligibilityVerdict = (typeof eligibilityVerdicts)[number]

/**
 * The status of a salary line. 'replaced': superseded by an issued amendment. 'dropped': an amendment whose order was
 * abandoned.
 */
export type LineState = 'open' | 'drafted' | 'ordered' | 'replaced' | 'dropped'

/**
 * One official's result in a round. An amendment is a new row with the next `edition`. Amounts are in satang per month.
 */
export type SalaryLineTable = {
  id: string
  roundId: string
  poolId: string
  officialId: string
  unitId: string
  edition: number
  state: LineState
  /**
   * The inputs for deciding whether the official is eligible for a salary increase, both as JSON. `recorded` is the
   * latest snapshot of the official's records. `answers` holds what HR entered where those records lack information.
   */
  recorded: string
  answers: string
  /**
   * This column and the following ones, down to `retires`, are calculated from the `recorded` and `answers` columns.
   */
  verdict: EligibilityVerdict
  reasons: Json<string[]>
  payroll: number
  salary: number | null
  positionType: string
  grade: string | null
  base: number | null
  ceiling: number | null
  retires: number
  ownPercent: number | null
  remark: string | null
  /**
   * The columns from `percent` to `specialPay` hold the official's salary increase. They are set once the increase is
   * included in an order.
   */
  percent: number | null
  calculated: number | null
  raised: number | null
  specialPay: number | null
  orderId: string | null
  letterSentOn: Day | null
  /**
   * Set when the official's records change after the increase was ordered. 1 means that the increase is now wrong and
   * needs an amending order. 0 means that the change does not affect the increase.
   */
  toAmend?: number | null
  version: number
}
