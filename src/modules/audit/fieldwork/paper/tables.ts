// The tables of fieldwork: working papers with evidence, notes and signatures, hours, requests to the agency, meetings.

import type {Json} from '#lib'
import type {AuditRecordMetadataColumns} from '../../paper-columns.ts'
import type {Sample} from './sample.ts'

declare module '#core' {
  interface Database {
    workingPaper: WorkingPaperTable
    evidence: EvidenceTable
    reviewNote: ReviewNoteTable
    signOff: SignOffTable
    crossReference: CrossReferenceTable
    workHours: WorkHoursTable
    documentRequest: DocumentRequestTable
    auditMeeting: AuditMeetingTable
  }
}

/** The agency's name is kept as it was signed. */
export type AgencyResult = {
  agencyId: string
  agencyName: string
  outcome: 'passed' | 'failed' | 'not-applicable'
  note: string | null
}

/**
 * A working paper. `reference` is its number in the engagement (`A-1`), and `referenceKey` is that number in sortable
 * form. `sample` is JSON: population, size, seed and drawn items. `preparerId`, `reviewerId` and `editedById` are
 * account ids, and `hands` lists all authors' account ids as JSON. `preparedOn` is the date of the preparer's valid
 * signature. A change after signing returns the paper to draft, and the signature is kept with the signed text.
 */
export type WorkingPaperTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  unitId: string
  procedureId: string | null
  reference: string
  referenceKey: string
  title: string
  purpose: string | null
  source: string | null
  sample: Json<Sample> | null
  /** The ledger test results and ledger samples attached to the working paper, as JSON. */
  ledgerResults: string | null
  /** The tick sheets, which hold the test results for each sampled item, as JSON. */
  tickSheets: string | null
  /**
   * Corrections added to the working paper after the audit report was submitted, as JSON. They are not part of the
   * signed content.
   */
  addenda: string | null
  workDone: string | null
  /** The result at each agency, if the engagement audits several. */
  agencyResults: Json<AgencyResult[]> | null
  result: string | null
  conclusion: string | null
  state: 'draft' | 'prepared' | 'reviewed'
  preparerId: string | null
  reviewerId: string | null
  editedById: string | null
  hands: Json<string[]>
  preparedOn: string | null
  version: number
}

/**
 * An evidence file of a working paper. A replaced file is kept and points to its replacement. If `origin` is set, an
 * agency sent the file, which stays attached to the agency's record, and `originWords` describes who sent it, when and
 * in what context. Several working papers of one engagement can have the same `fileId`.
 */
export type EvidenceTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  unitId: string
  paperId: string
  fileId: string
  name: string
  edition: number
  replacesId: string | null
  replacedById: string | null
  sha256: string
  origin: 'answer' | 'delivery' | 'progress' | null
  originWords: string | null
}

/** A reviewer's note, the preparer's answer, and when the note was cleared. */
export type ReviewNoteTable = {
  id: string
  engagementId: string
  unitId: string
  paperId: string
  note: string
  notedBy: string | null
  notedByName: string
  notedAt: string
  answer: string | null
  answeredByName: string | null
  answeredAt: string | null
  clearedByName: string | null
  clearedAt: string | null
  version: number
}

/**
 * How a sign-off was made. 'own' is the preparer's signature. The others are reviews: by another auditor of the unit,
 * by an outside peer, by the preparer after a waiting period ('second-look'), or signed on paper.
 */
export type SignOffMethod = 'own' | 'colleague' | 'peer' | 'second-look' | 'paper'

/**
 * A signature on a programme or a working paper, with the version and the text that were signed. Rows are only added.
 * Returning a programme is also recorded here, with the role 'returner' and the reason as the note.
 */
export type SignOffTable = {
  id: string
  engagementId: string
  unitId: string
  subject: 'programme' | 'paper'
  subjectId: string
  signedVersion: number
  content: string
  role: 'preparer' | 'reviewer' | 'returner'
  way: SignOffMethod
  accountId: string | null
  officialId: string | null
  name: string
  signedOn: string
  checklist: Json<string[]> | null
  note: string | null
  recordedAt: string
}

/**
 * A cross-reference from a working paper or finding to a working paper, finding or piece of evidence of the same
 * engagement.
 */
export type CrossReferenceTable = AuditRecordMetadataColumns & {
  engagementId: string
  unitId: string
  fromKind: 'paper' | 'finding'
  fromId: string
  toKind: 'paper' | 'finding' | 'evidence'
  toId: string
}

type WorkHoursTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  unitId: string
  officialId: string
  workedOn: string
  minutes: number
  what: string
  /** 1 if the row is a part of the auditor's stated person-days (see `actual-days.ts`), and otherwise null. */
  isSpread: number | null
}

/** A document requested from the agency. It is late from `dueOn` until `deliveredOn`. */
export type DocumentRequestTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  unitId: string
  provinceId: string
  agencyId: string
  what: string
  letter: string | null
  askedOn: string
  dueOn: string
  deliveredOn: string | null
  deliveryNote: string | null
  deliveredByName: string | null
  withdrawnReason: string | null
  version: number
}

export type AuditMeetingTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  unitId: string
  kind: 'opening' | 'closing'
  heldOn: string
  place: string | null
  attendees: string
  minutes: string
  version: number
}
