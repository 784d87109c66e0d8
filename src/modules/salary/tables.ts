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

/** 'open': the figures of those who are in no order can change. 'settled': its orders are drafted. 'ordered': one of them is issued. */
export type RoundState = 'open' | 'settled' | 'ordered'

export type SalaryRoundTable = Recorded & {
  id: string
  unitId: string
  staffKind: string
  effectiveOn: Day
  state: RoundState
  /** The levels of result as JSON, `{grade, from}[]` from the highest. */
  grades: string
  limitsWrittenOn: Day | null
  leaveTimesLimit: number | null
  lateTimesLimit: number | null
  /** 1: HR states that posts whose administration is not recorded are the province's. */
  postsDeclared: number
  /** 1: HR states that there is no penalty or sentence but those recorded. */
  conductDeclared: number
  committeeId: string | null
  screenedOn: Day | null
  screening: string | null
  /** Tells whether the figures are still those that the committee saw. */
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

/** 'unanswered': something is not recorded. 'elsewhere': not the governor's to order. 'left': gone before the day. */
export const verdicts = ['eligible', 'not-eligible', 'unanswered', 'elsewhere', 'left'] as const
export type Verdict = (typeof verdicts)[number]

/** 'replaced' by an amendment that was issued; 'dropped': an amendment whose order was given up. */
export type LineState = 'open' | 'drafted' | 'ordered' | 'replaced' | 'dropped'

/** One person in a round; an amendment is his next `edition`. Amounts are in satang a month. */
export type SalaryLineTable = {
  id: string
  roundId: string
  poolId: string
  officialId: string
  unitId: string
  edition: number
  state: LineState
  /** JSON: what the records said when they were last taken over, and what HR answered where they were silent. */
  recorded: string
  answers: string
  /** From here to `retires` all follows from these two. */
  verdict: Verdict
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
  /** 1: the records no longer give this result. 0: the records have changed, but give the same result. */
  toAmend?: number | null
  version: number
}
