import type {ApprovalColumns, AuditRecordMetadataColumns, PublicationColumns} from './paper-columns.ts'

declare module '#core' {
  interface Database {
    auditorDuty: AuditorDutyTable
    auditorTraining: AuditorTrainingTable
    auditorAcknowledgement: AuditorAcknowledgementTable
    independenceConfirmation: IndependenceConfirmationTable
    auditCharter: AuditCharterTable
    auditCharterReview: AuditCharterReviewTable
    planningBasis: PlanningBasisTable
    auditable: AuditableTable
    auditTie: {id: string; auditableId: string; engagementId: string}
    riskOpinion: RiskOpinionTable
    universeImport: UniverseImportTable
    riskAssessment: RiskAssessmentTable
  }
}

/**
 * A duty that an auditor has besides auditing. Both dates are inclusive, and `toDay` is null for an open-ended duty.
 * `agencyId` is the agency that the duty concerns, or null if it concerns all audited agencies.
 */
export type AuditorDutyTable = AuditRecordMetadataColumns & {
  id: string
  officialId: string
  kind: string
  what: string
  agencyId: string | null
  fromDay: string
  toDay: string | null
  version: number
}

/**
 * The fiscal year towards which a training, acknowledgement, confirmation or review counts. Null in rows written before
 * users could choose the year.
 */
type ForYear = {fiscalYear: number | null}

export type AuditorTrainingTable = AuditRecordMetadataColumns &
  ForYear & {
    id: string
    officialId: string
    topic: string
    heldOn: string
    minutes: number
  }

/** An auditor's acknowledgement of the code of ethics. */
export type AuditorAcknowledgementTable = AuditRecordMetadataColumns &
  ForYear & {id: string; officialId: string; acknowledgedOn: string}

/** The head's confirmation that the audit unit is independent. */
export type IndependenceConfirmationTable = AuditRecordMetadataColumns &
  ForYear & {
    id: string
    unitId: string
    confirmedOn: string
    limits: string | null
  }

export type AuditCharterTable = ApprovalColumns &
  PublicationColumns &
  AuditRecordMetadataColumns & {
    id: string
    unitId: string
    provinceId: string
    edition: number
    text: string
    reviewedOn: string | null
    version: number
  }

/** A yearly review of the charter. */
export type AuditCharterReviewTable = AuditRecordMetadataColumns &
  ForYear & {
    id: string
    charterId: string
    reviewedOn: string
    result: string
    note: string | null
  }

/**
 * An audit unit's criteria for assessing risk, valid from a fiscal year onwards. They consist of the risk factors with
 * their weights in percent, the top of the scoring scale (3 or 5), the score from which a risk is high (in hundredths),
 * and the budget sources that the unit may audit. A change adds a new row.
 */
export type PlanningBasisTable = AuditRecordMetadataColumns & {
  id: string
  unitId: string
  fromYear: number
  scale: number
  highFrom: number
  factors: string
  sources: string
  reason: string
}

/**
 * An area that could be audited in a fiscal year. Amounts are in satang, and risk scores in hundredths. `lastAuditedOn`
 * and `openFindings` hold only manually entered history; the unit's own audits are added when the area's track record
 * is built. If the area is copied from year to year, `originId` is its first row. If its score comes from an earlier
 * year, `carriedFromYear` and `carriedReason` are set.
 */
export type AuditableTable = AuditRecordMetadataColumns & {
  id: string
  unitId: string
  fiscalYear: number
  agencyId: string
  kind: string
  name: string
  sortKey: string
  budgetSource: string | null
  withinRemit: number
  budget: number | null
  disbursed: number | null
  contract: string | null
  detail: string | null
  lastAuditedOn: string | null
  openFindings: number
  copiedFrom: string | null
  originId: string | null
  carriedFromYear: number | null
  carriedReason: string | null
  lastRisk: number | null
  risk: number | null
  assessors: number
  version: number
}

/** One auditor's risk scores for one auditable area. `scores` is JSON, keyed by risk factor. */
export type RiskOpinionTable = {
  id: string
  auditableId: string
  accountId: string
  accountName: string
  scores: string
  risk: number
  reason: string
  evidence: string | null
  givenAt: string
}

/**
 * The risk assessment of a fiscal year. `completedOn` is the date on which it was finalised, and `frozenAt` the time at
 * which the year's plan was first submitted. `things` counts the auditable areas, and `assessed` those with a score.
 * `stamp` is unused.
 */
export type RiskAssessmentTable = {
  id: string
  unitId: string
  fiscalYear: number
  completedOn: string | null
  completedByName: string | null
  summary: string | null
  frozenAt: string | null
  /**
   * If this risk assessment is being corrected after the audit plan was approved, the date on which the correction
   * began. Otherwise null. `completedOn` keeps its value in the meantime.
   */
  correctingSince: string | null
  things: number
  assessed: number
  stamp: number
  version: number
}

/**
 * An uploaded spreadsheet of auditable areas, stored so that the user can preview it before importing. `content` holds
 * the parsed rows as JSON.
 */
export type UniverseImportTable = AuditRecordMetadataColumns & {
  id: string
  unitId: string
  fiscalYear: number
  fileName: string
  content: string
  state: 'read' | 'applied'
  version: number
}

export type * from './fieldwork/engagement/tables.ts'
export type * from './fieldwork/matrix/tables.ts'
export type * from './follow-up/finding/tables.ts'
export type * from './paper-columns.ts'
export type * from './planning/plan/tables.ts'
