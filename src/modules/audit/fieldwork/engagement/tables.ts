// The tables of engagements: who audits what and when, the progress, and what impairs an auditor's objectivity.

import type {Json} from '#lib'
import type {Recorded} from '../../paper-columns.ts'

declare module '#core' {
  interface Database {
    engagement: EngagementTable
    engagementStep: EngagementStepTable
    engagementObjective: EngagementObjectiveTable
    engagementMember: EngagementMemberTable
    engagementPeer: EngagementPeerTable
    engagementSlot: EngagementSlotTable
    impairment: ImpairmentTable
    auditorLeave: AuditorLeaveTable
    auditorKin: AuditorKinTable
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
 * An audit or consulting engagement. `planItemId` is the lineage of its item in the plan, which is the same in all
 * editions. An engagement outside the plan has a `specialReason` and the letter that ordered it. `atReport` holds the
 * facts the rules check, as JSON, frozen when the report went up. `askedBy`, `askedOn` and `answer` are for consulting.
 */
export type EngagementTable = Recorded & {
  id: string
  unitId: string
  provinceId: string
  fiscalYear: number
  number: number
  title: string
  kind: string
  agencyId: string
  planId: string | null
  planItemId: string | null
  specialReason: string | null
  specialLetter: string | null
  /** The day by which that order wants the report. */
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
  /** The last day on which an issued draft was taken back. */
  draftWithdrawnOn: string | null
  responseDueOn: string | null
  reportSubmittedOn: string | null
  reportDecidedOn: string | null
  closedOn: string | null
  cancelledOn: string | null
  cancelReason: string | null
  atReport: string | null
  /** Both are set when it is destroyed. `endedOn`: the last day of its findings, follow-up and tort cases too. */
  endedOn: string | null
  destroyedOn: string | null
  version: number
}

/** Each state an engagement has entered. Rows are only added. */
type EngagementStepTable = Recorded & {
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

/** An auditor's time on the team, both days inclusive. `reason`: why he left. */
export type EngagementMemberTable = Recorded & {
  id: string
  engagementId: string
  officialId: string
  role: 'lead' | 'member'
  /** When he affirmed that nothing impairs him. */
  affirmedOn: string | null
  fromDay: string
  toDay: string | null
  reason: string | null
  version: number
}

/** An auditor of another province or of the ministry who reviews only this engagement. `reason`: why this was ended. */
export type EngagementPeerTable = Recorded & {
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

/** When an auditor works on the engagement, both days inclusive. `reason`: why it was planned so despite a warning. */
export type EngagementSlotTable = Recorded & {
  id: string
  engagementId: string
  officialId: string
  fromDay: string
  toDay: string
  personDays: number
  /** As the calendar was when it was placed, so that a later holiday shows. */
  workingDays: number | null
  reason: string | null
  version: number
}

export type ImpairmentKind = 'declared' | 'look-back' | 'duty' | 'kin' | 'consulting'

/**
 * An impairment of an auditor's objectivity in one engagement. Either he declared it, or the program found it in the
 * record named by `reference`; the row then holds its disclosure to the governor and the safeguard.
 */
export type ImpairmentTable = Recorded & {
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
  /** Set if it was entered by mistake. The row stays, because it decides who may read its history. */
  withdrawnReason: string | null
  version: number
}

/** Days on which an auditor is absent (leave, training, other work), both inclusive. */
export type AuditorLeaveTable = Recorded & {
  id: string
  officialId: string
  kind: string
  fromDay: string
  toDay: string
  note: string | null
  version: number
}

/** An auditor's relative who works at an agency. Kept only for auditors, because their independence depends on it. */
export type AuditorKinTable = Recorded & {
  id: string
  officialId: string
  relation: string
  name: string
  agencyId: string
  post: string | null
  endedOn: string | null
  /** Set if it was entered by mistake. The row stays, because it decides who may read its history. */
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
  notDoneReason: string | null
  draftedBy: string | null
  redraftedBy: Json<string[]> | null
  version: number
}

/** A procedure in the library, to be used in later programmes. */
export type ProcedureTemplateTable = Recorded & {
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

/** Who received which issued paper, by which letter, when and how. */
export type DistributionTable = Recorded & {
  id: string
  engagementId: string
  paper: string
  recipient: string
  letter: string
  sentOn: string
  way: string
}

export type * from '../paper/tables.ts'
