import type {Json} from '#lib'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    salaryTable: SalaryTableTable
    salaryRound: SalaryRoundTable
    salaryPool: SalaryPoolTable
    salaryLine: SalaryLineTable
  }
}

type Recorded = {recordedAt: string; recordedByName: string; version: number}

/** The bases and ceilings that HR confirmed, from a day until the next table. `table/salary-table.ts` reads its JSON. */
export type SalaryTableTable = Recorded & {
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
  /** 1 if HR has declared that positions with no recorded administration belong to the provincial administration. */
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
  /** The ids of the orders that were in an earlier list for the payer, as JSON. Their arrears are not listed again. */
  sentOrders?: Json<string[]> | null
}

/** The people of one parent department, who share a budget. Percentages are in hundredths; `rates` is JSON. */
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
   * Both are JSON. `recorded` is the latest snapshot of the official's records, and `answers` holds HR's answers for
   * missing facts.
   */
  recorded: string
  answers: string
  /** The columns from `verdict` to `retires` are derived from `recorded` and `answers`. */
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
  /** The result, once it is in an order. */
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
