// The tables of annual and long-term plans.

import type {Json} from '#lib'
import type {Approver} from '../../approver.ts'
import type {Approved, Published, Recorded} from '../../paper-columns.ts'

declare module '#core' {
  interface Database {
    longTermAuditPlan: LongTermAuditPlanTable
    longTermItem: LongTermItemTable
    annualAuditPlan: AnnualAuditPlanTable
    planEdition: PlanEditionTable
    planItem: PlanItemTable
    planDrop: PlanDropTable
    planOmission: {editionId: string; auditableId: string; reason: string}
  }
}

export type LongTermAuditPlanTable = Approved &
  Recorded & {
    id: string
    unitId: string
    fromYear: number
    toYear: number
    edition: number
    strategy: string
    version: number
  }

/** `years`: the fiscal years in which it is to be audited, as JSON. */
export type LongTermItemTable = {
  id: string
  planId: string
  position: number
  what: string
  agencyId: string
  auditableId: string | null
  kind: string
  years: Json<number[]>
  why: string | null
  version: number
}

/**
 * The plan of a fiscal year. `approvedOn` is the approval of its first edition, which the law requires by September.
 */
export type AnnualAuditPlanTable = Published &
  Recorded & {
    id: string
    unitId: string
    provinceId: string
    fiscalYear: number
    approvedOn: string | null
    approvedBy: Approver | null
  }

/**
 * One edition of a plan. A change after the approval makes a new edition. Days are person-days. `earlier...`: the
 * edition was approved before the office used this program and is recorded afterwards.
 */
export type PlanEditionTable = Approved &
  Recorded & {
    id: string
    planId: string
    unitId: string
    number: number
    longTermPlanId: string | null
    foundation: string | null
    auditors: number
    leaveDays: number
    trainingDays: number
    otherDays: number
    reserveDays: number
    reserveBudget: number
    changeReason: string | null
    earlierOn: string | null
    earlierBy: Approver | null
    earlierLetter: string | null
    version: number
  }

/**
 * `lineageId` is the same in all editions. `months` (1 to 12) and `auditors` (ids of officials) are JSON; the budget is
 * in satang. An item with `carriedFromYear` goes on with an unfinished audit, has its lineage, and says in `why` why.
 */
export type PlanItemTable = {
  id: string
  editionId: string
  lineageId: string
  position: number
  what: string
  agencyId: string
  auditableId: string | null
  kind: string
  objective: string
  why: string | null
  months: Json<number[]>
  times: number
  auditors: Json<string[]>
  personDays: number
  budget: number
  orderedBy: string | null
  orderLetter: string | null
  orderedOn: string | null
  carriedFromYear: number | null
  version: number
}

/** An unfinished audit of an earlier year that an edition gives up. */
type PlanDropTable = {
  id: string
  editionId: string
  lineageId: string
  fromYear: number
  what: string
  agencyId: string
  reason: string
}
