import {buildAcceptAttribute} from '#lib/file-kinds'
import {field, type Upload} from '#web'

export const scanFileExtensions = ['pdf', 'png', 'jpg'] as const

/**
 * The options of the number, date and scan in every form that copies them from a signed paper. A date that is about a
 * year old raises a question, because its year is probably mistyped.
 */
export const signedPaperFieldOptions = {
  number: {label: 'original.field.letter', help: 'original.help.letter', optional: true},
  date: {label: 'original.field.signedOn', usualWithin: 330},
  scan: {label: 'original.field.scan', accept: buildAcceptAttribute(scanFileExtensions)},
} as const

/**
 * The fields for the signer, the scan and the signer's handwritten changes, shared by all forms that record a signed
 * document's number and date. `signedDocumentPart` shows the signer's field.
 */
export const signedOriginalFields = {
  signerId: field.text(200, {kind: 'hidden', label: 'original.field.signerId', optional: true}),
  scan: field.file({...signedPaperFieldOptions.scan, optional: true}),
  signerChanges: field.textarea(2000, {
    label: 'original.field.signerChanges',
    help: 'original.help.signerChanges',
    optional: true,
    rows: 2,
  }),
}

export type SignedOriginalScanInput = {
  signerId?: string | null | undefined
  scan?: Upload | null | undefined
  signerChanges?: string | null | undefined
}
