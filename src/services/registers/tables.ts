import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    registerKind: RegisterKindTable
    register: RegisterTable
    registerNumber: RegisterNumberTable
    registerOutside: ExternalDocumentNumberTable
  }
}

/**
 * A type of numbered document in one province, such as orders (คำสั่งจังหวัด), announcements (ประกาศ) or letters
 * (หนังสือ).
 */
export type RegisterKindTable = {
  id: string
  unitId: string
  code: string
  nameTh: string
  nameEn: string
  closed: number
  recordedAt: string
  version: number
}

/**
 * The sequence of document numbers for one type of document in one calendar year (Buddhist Era). Numbers up to
 * `begunAfter` were issued before the office started numbering in Mukda.
 */
export type RegisterTable = {
  id: string
  kindId: string
  unitId: string
  year: number
  begunAfter: number
  lastNumber: number
  version: number
}

/**
 * The status of a register number. A `released` number was reserved or entered by mistake, and may be issued later with
 * a reason.
 */
export type NumberState = 'taken' | 'reserved' | 'released'

/**
 * How a document got its number. `next` is the next in sequence, `reserved` was set aside in advance, and `back-filled`
 * had been skipped earlier. `external` came from e-saraban, the electronic correspondence system.
 */
export type NumberIssueMethod = 'next' | 'reserved' | 'back-filled' | 'external'

type NumberAssignment = {
  subject: string | null
  subjectId: string | null
  /** The subject of the numbered document, or the purpose of the reservation. */
  label: string
  takenOn: Day
  recordedAt: string
  recordedByName: string
}

export type RegisterNumberTable = NumberAssignment & {
  id: string
  registerId: string
  unitId: string
  number: number
  state: NumberState
  manner: NumberIssueMethod
  reason: string | null
  reservedBy: string | null
  version: number
}

/** A number of another office's register, as written on its document. */
export type ExternalDocumentNumberTable = NumberAssignment & {
  id: string
  unitId: string
  issuer: string
  year: number
  number: string
}
