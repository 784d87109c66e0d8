// The tables of annual and long-term plans.

import type {Json} from '#lib'
import type {Approver} from '../../approver.ts'
import type {ApprovalColumns, AuditRecordMetadataColumns, PublicationColumns} from '../../paper-columns.ts'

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

export type LongTermAuditPlanTable = ApprovalColumns &
  AuditRecordMetadataColumns & {
    id: string
    unitId: string
    fromYear: number
    toYear: number
    edition: number
    strategy: string
    version: number
  }

/** An item of a long-term plan. `years` is a JSON list of the fiscal years in which the item is to be audited. */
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
export type AnnualAuditPlanTable = PublicationColumns &
  AuditRecordMetadataColumns & {
    id: string
    unitId: string
    provinceId: string
    fiscalYear: number
    approvedOn: string | null
    approvedBy: Approver | null
    /** 1 if the chief audit executive stated that the plan was approved on paper without a risk assessment. */
    withoutRiskAssessment: number | null
  }

/**
 * One edition of an annual plan. A change after approval creates a new edition. Days are person-days. The `earlier…`
 * columns record an approval given before the office used Mukda.
 */
export type PlanEditionTable = ApprovalColumns &
  AuditRecordMetadataColumns & {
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
 * One audit in an edition of an annual plan. `lineageId` identifies the same audit across editions. `months` (1 to 12)
 * and `auditors` (IDs of officials) are JSON, and `budget` is in satang. An item with `carriedFromYear` continues an
 * unfinished audit: it keeps that audit's `lineageId`, and `why` holds the reason for carrying it over.
 */
export type PlanItemTable = {
  id: string
  editionId: string
  lineageId: string
  position: number
  what: string
  agencyId: string
  /** The further agencies that are audited with the same programme. */
  otherAgencyIds: Json<string[]> | null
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

/** Records that an edition of the annual plan abandons an unfinished audit from an earlier year, and why. */
type PlanDropTable = {
  id: string
  editionId: string
  lineageId: string
  fromYear: number
  what: string
  agencyId: string
  reason: string
}
