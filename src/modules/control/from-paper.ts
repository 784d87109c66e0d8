// Shared code for recording a control report or a risk plan that the governor signed on paper.

import {readSignatureLines} from '#services/documents'
import type {PaperDocumentDetails, ScannedPaper, StatedSigner} from '#services/signatures'

export type ControlPaperApproval = ScannedPaper & StatedSigner & {signer: string}

/** Returns a record's signature columns with the corrected date and signer's name. */
export const buildCorrectedSignatureColumns = (
  {signature}: {signature: string | null},
  {doneOn, signer}: PaperDocumentDetails,
) => ({
  signedOn: doneOn,
  signature: JSON.stringify([`(${signer})`, ...readSignatureLines(signature ?? '[]').slice(1)]),
})
