import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    issuedPaper: IssuedDocumentTable
  }
}

/** A document as it was issued. A corrected one is a further `edition`, with its reason. */
export type IssuedDocumentTable = {
  id: string
  /** The name of its `DocumentTemplate`. */
  kind: string
  subjectId: string
  edition: number
  issuedOn: Day
  reason: string | null
  /** 1 when it was issued before the program archived documents, and was rebuilt from the records of its day. */
  afterwards: number
  /** The view model, as programs read it. */
  model: string
  /** The elements of the sheet, from which the page and the Word file are made, and the hash of this text. */
  sheet: string
  hash: string
  /** `Named[]` */
  named: string
  recordedAt: string
  recordedByName: string
}
