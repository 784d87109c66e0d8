// The tables of engagements: who audits what and when, the progress, and what impairs an auditor's objectivity.

import type {Json} from '#lib'
import type {AuditRecordMetadataColumns} from '../../paper-columns.ts'

declare module '#core' {
  interface Database {
    engagement: EngagementTable
    engagementAgency: EngagementAgencyTable
    engagementStep: EngagementStepTable
    engagementObjective: EngagementObjectiveTable
    engagementMember: EngagementMemberTable
    engagementPeer: EngagementPeerReviewerTable
    engagementSlot: EngagementSlotTable
    impairment: ImpairmentTable
    auditorLeave: AuditorLeaveTable
    auditorKin: AuditorRelativeTable
    auditProcedure: AuditProcedureTable
    procedureTemplate: ProcedureTemplateTable
    distribution: DistributionTable
  }
}

export type EngagementState =
  | 'planned'
  | 'notified'
  | 'programme-approved'
  | 'fieldwork'
  | 'draft-report'
  | 'response'
  | 'final-report'
  | 'follow-up'
  | 'closed'
  | 'cancelled'

/**
 * An audit or consulting engagement. `planItemId` is the lineage id of its plan item, which stays the same in all
 * versions of the plan. An engagement outside the plan has a `specialReason` and the letter that ordered it. `atReport`
 * holds the compliance facts as JSON, frozen when the report was submitted. `askedBy`, `askedOn` and `answer` are for
 * consulting.
 */
export type EngagementTable = AuditRecordMetadataColumns & {
  id: string
  unitId: string
  provinceId: string
  fiscalYear: number
  number: number
  title: string
  kind: string
  /** The first of the audited agencies, which `engagementAgency` lists. */
  agencyId: string
  planId: string | null
  planItemId: string | null
  specialReason: string | null
  specialLetter: string | null
  /** The report's due date, as set by the order for an engagement outside the plan. */
  specialDueOn: string | null
  personDays: number
  state: EngagementState
  scope: string | null
  criteria: string | null
  risks: string | null
  conclusion: string | null
  askedBy: string | null
  askedOn: string | null
  answer: string | null
  notifiedOn: string | null
  noticeLetter: string | null
  programmeApprovedOn: string | null
  startedOn: string | null
  fieldworkEndedOn: string | null
  draftIssuedOn: string | null
  /** The latest date on which an issued draft report was withdrawn. */
  draftWithdrawnOn: string | null
  responseDueOn: string | null
  reportSubmittedOn: string | null
  reportDecidedOn: string | null
  closedOn: string | null
  cancelledOn: string | null
  cancelReason: string | null
  /** What `buildReportComplianceSnapshot` counted when the report was submitted. */
  atReport: string | null
  /**
   * The date on which the engagement ended, including its findings, follow-up and tort cases. Set with `destroyedOn`
   * when the engagement is destroyed.
   */
  endedOn: string | null
  destroyedOn: string | null
  version: number
}

/**
 * An agency that takes part in an engagement. The first row has the engagement's own ID. An agency that only received
 * findings or orders is not `isAudited`. `fromDay` and `toDay` are the dates of the visit, if several agencies are
 * audited. A withdrawn agency was to be audited, but was not.
 */
export type EngagementAgencyTable = {
  id: string
  engagementId: string
  agencyId: string
  position: number
  isAudited: number
  fromDay: string | null
  toDay: string | null
  withdrawnOn: string | null
  withdrawnReason: string | null
  version: number
}

/** Each state an engagement has entered. Rows are only added. */
type EngagementStepTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  state: EngagementState
  onDay: string
  note: string | null
  accountId: string | null
}

/** An objective of the engagement, and its conclusion. */
export type EngagementObjectiveTable = {
  id: string
  engagementId: string
  position: number
  objective: string
  conclusion: string | null
  version: number
}

/** An auditor's membership of an engagement team, both dates inclusive. `reason` is why the auditor left the team. */
export type EngagementMemberTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  officialId: string
  role: 'lead' | 'member'
  /** The date on which the auditor affirmed having no impairment to independence. */
  affirmedOn: string | null
  fromDay: string
  toDay: string | null
  reason: string | null
  version: number
}

/**
 * A peer reviewer: an auditor of another province or of the ministry who reviews only this engagement. `reason` is why
 * the assignment was ended.
 */
export type EngagementPeerReviewerTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  accountId: string
  name: string
  office: string
  fromDay: string
  toDay: string | null
  reason: string | null
  version: number
}

/**
 * A period in which an auditor is scheduled for the engagement, both dates inclusive. `reason` explains why it was
 * scheduled despite a warning.
 */
export type EngagementSlotTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  officialId: string
  fromDay: string
  toDay: string
  personDays: number
  /**
   * The number of working days in the slot when it was scheduled, so that a holiday announced later can be detected.
   */
  workingDays: number | null
  /** The day on which the slot got its start date. Null in older rows, for which `recordedAt` stands in. */
  scheduledOn: string | null
  reason: string | null
  version: number
}

export type ImpairmentKind = 'declared' | 'look-back' | 'duty' | 'kin' | 'consulting'

/**
 * An impairment of an auditor's objectivity in one engagement. Either the auditor declared it, or Mukda detected it in
 * the record named by `reference`. The row also holds the disclosure to the governor and the safeguard.
 */
export type ImpairmentTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  officialId: string
  kind: ImpairmentKind
  reference: string | null
  what: string
  declaredOn: string
  endedOn: string | null
  endReason: string | null
  disclosedOn: string | null
  disclosureLetter: string | null
  safeguard: string | null
  /**
   * The reason for withdrawal, set if the impairment was entered by mistake. The row is not deleted, because the audit
   * trail shows a record's events only to users who can read its row.
   */
  withdrawnReason: string | null
  version: number
}

/** Days on which an auditor is absent (leave, training, other work), both inclusive. */
export type AuditorLeaveTable = AuditRecordMetadataColumns & {
  id: string
  officialId: string
  kind: string
  fromDay: string
  toDay: string
  note: string | null
  version: number
}

/** An auditor's relative who works at an agency. Kept only for auditors, because their independence depends on it. */
export type AuditorRelativeTable = AuditRecordMetadataColumns & {
  id: string
  officialId: string
  relation: string
  name: string
  agencyId: string
  post: string | null
  endedOn: string | null
  /**
   * The reason for withdrawal, set if the relative was entered by mistake. The row is not deleted, because the audit
   * trail shows a record's events only to users who can read its row.
   */
  withdrawnReason: string | null
  version: number
}

/**
 * A procedure of the work programme. `officialId` is assigned to it, `draftedBy` is the account that wrote it, and
 * `redraftedBy` lists the accounts that changed its text later, as JSON.
 */
export type AuditProcedureTable = {
  id: string
  engagementId: string
  position: number
  subject: string
  purpose: string
  what: string
  population: string | null
  sample: string | null
  officialId: string | null
  dueOn: string | null
  /**
   * Where a due date that Mukda derived lies in the scheduled working days, in ten-thousandths. Null if a person typed
   * the date.
   */
  dueShare: number | null
  notDoneReason: string | null
  draftedBy: string | null
  redraftedBy: Json<string[]> | null
  version: number
}

/** A procedure in the library, to be used in later programmes. */
export type ProcedureTemplateTable = AuditRecordMetadataColumns & {
  id: string
  unitId: string
  sortKey: string
  subject: string
  purpose: string
  what: string
  population: string | null
  sample: string | null
  withdrawn: number
  version: number
}

/** An entry of the distribution list: who received an issued document, by which letter, when and how. */
export type DistributionTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  paper: string
  recipient: string
  letter: string
  sentOn: string
  way: string
  /** The ID of the further letter that was sent (see `agency-letter.ts`). Null for the engagement's own documents. */
  letterId: string | null
}

export type * from '../paper/tables.ts'
