import {optionalSignerField, signedPaperFieldOptions, signerChangesField} from '#services/signatures'
import {field, type Upload} from '#web'

/** The fields for the scan and the signer's handwritten changes, for a document whose template has no `signing`. */
export const signedCopyFields = {
  scan: field.file({...signedPaperFieldOptions.scan, optional: true}),
  signerChanges: signerChangesField,
}

/**
 * The fields for the signer, the scan and the signer's handwritten changes, shared by all forms that issue a document
 * which Mukda printed. `signedDocumentPart` shows the signer's field.
 */
export const signedOriginalFields = {signer: optionalSignerField, ...signedCopyFields}

export type SignedOriginalScanInput = {
  signer?: string | null | undefined
  scan?: Upload | null | undefined
  signerChanges?: string | null | undefined
}

/** The choice in `signer` that keeps, for each of several documents, the signer whom its printout named. */
export const printedSignersId = 'printed'
