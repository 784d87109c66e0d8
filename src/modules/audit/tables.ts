import type {Approved, Published, Recorded} from './paper-columns.ts'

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

/** A duty of an auditor besides auditing, both days inclusive. `toDay` is null until further notice. */
/** `agencyId`: the agency the duty belongs to. Null if it concerns everything that is audited. */
export type AuditorDutyTable = Recorded & {
  id: string
  officialId: string
  kind: string
  what: string
  agencyId: string | null
  fromDay: string
  toDay: string | null
  version: number
}

/** The fiscal year that an act counts for. It is null in rows from before the year could be stated. */
type ForYear = {fiscalYear: number | null}

export type AuditorTrainingTable = Recorded &
  ForYear & {
    id: string
    officialId: string
    topic: string
    heldOn: string
    minutes: number
  }

/** An auditor's acknowledgement of the code of ethics. */
export type AuditorAcknowledgementTable = Recorded & ForYear & {id: string; officialId: string; acknowledgedOn: string}

/** The head's confirmation that the audit unit is independent. */
export type IndependenceConfirmationTable = Recorded &
  ForYear & {
    id: string
    unitId: string
    confirmedOn: string
    limits: string | null
  }

export type AuditCharterTable = Approved &
  Published &
  Recorded & {
    id: string
    unitId: string
    provinceId: string
    edition: number
    text: string
    reviewedOn: string | null
    version: number
  }

/** A yearly review of the charter. */
export type AuditCharterReviewTable = Recorded &
  ForYear & {
    id: string
    charterId: string
    reviewedOn: string
    result: string
    note: string | null
  }

/**
 * The planning basis from a fiscal year on: factors with their weights (hundredths that add up to 100), the scale (3 or
 * 5), the limit for high risk (hundredths), and the budget sources the unit may audit. Rows are only added.
 */
export type PlanningBasisTable = Recorded & {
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
 * One item of a fiscal year's audit universe. Amounts are in satang, risk in hundredths. `lastAuditedOn` and
 * `openFindings` are what was typed; its track record adds the unit's own audits. `originId`: the first of a line of
 * copies. `carried...`: nobody scored it this year, and its risk is that of an earlier one.
 */
export type AuditableTable = Recorded & {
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

/** One auditor's assessment of one item. `scores` is JSON, by factor. */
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
 * A fiscal year of the universe. `completedOn`: the day its risk assessment was concluded; `frozenAt`: when its plan
 * was first proposed. It also has the numbers of items and of assessed items. `stamp` is not used.
 */
export type RiskAssessmentTable = {
  id: string
  unitId: string
  fiscalYear: number
  completedOn: string | null
  completedByName: string | null
  summary: string | null
  frozenAt: string | null
  /** Set while slips are put right under an approved plan. `completedOn` stays meanwhile. */
  correctingSince: string | null
  things: number
  assessed: number
  stamp: number
  version: number
}

/** A workbook of the universe, checked before it is applied. `content` holds its rows as JSON. */
export type UniverseImportTable = Recorded & {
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
