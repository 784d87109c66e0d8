import {optionalSignerField, signedPaperFieldOptions, signerChangesField} from '#services/signatures'
import {field, type Upload} from '#web'
/**
 * The fields for the signer, the scan and the signer's handwritten changes, shared by all forms that issue a document
 * which Mukda printed. `signedDocumentPart` shows the signer's field.
 */
export const signedOriginalFields = {
  signer: optionalSignerField,
  scan: field.file({...signedPaperFieldOptions.scan, optional: true}),
  signerChanges: signerChangesField,
}

export type SignedOriginalScanInput = {
  signer?: string | null | undefined
  scan?: Upload | null | undefined
  signerChanges?: string | null | undefined
}
