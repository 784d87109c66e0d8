// The tables of fieldwork: working papers with evidence, notes and signatures, hours, requests to the agency, meetings.

import type {Json} from '#lib'
import type {Recorded} from '../../paper-columns.ts'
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

/**
 * `reference` is its number in the file (`A-1`) and `referenceKey` the same in sortable form. `sample` is JSON:
 * population, size, seed and the items drawn. `preparerId`, `reviewerId` and `editedById` are accounts; `hands` lists
 * all accounts that wrote in it, as JSON. `preparedOn` is the day of the preparer's valid signature. A change after a
 * signature makes the paper a draft again; the signature is kept with the text that was signed.
 */
export type WorkingPaperTable = Recorded & {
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
  /** The results of tests and samples of ledgers that it holds, as JSON. */
  ledgerResults: string | null
  /** What the examination of its samples showed, as JSON. */
  tickSheets: string | null
  /** Corrections after the report, as JSON. No signature covers them. */
  addenda: string | null
  workDone: string | null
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
 * A file of a working paper. A replaced file is kept and points to its replacement. With an `origin`, the file is one
 * that an agency sent and stays with that record; `originWords` say who sent it, when, and with what.
 */
export type EvidenceTable = Recorded & {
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
 * 'own' is the preparer's signature. The others are reviews: by another auditor of the unit, by a peer from outside, or
 * by the preparer himself after a set time.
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

/** A reference from one thing in the file to another: a paper, a finding or a piece of evidence. */
export type CrossReferenceTable = Recorded & {
  engagementId: string
  unitId: string
  fromKind: 'paper' | 'finding'
  fromId: string
  toKind: 'paper' | 'finding' | 'evidence'
  toId: string
}

type WorkHoursTable = Recorded & {
  id: string
  engagementId: string
  unitId: string
  officialId: string
  workedOn: string
  minutes: number
  what: string
}

/** A document requested from the agency. It is late from `dueOn` until `deliveredOn`. */
export type DocumentRequestTable = Recorded & {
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

export type AuditMeetingTable = Recorded & {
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
