// Shared code for recording a control report or a risk plan that the governor signed on paper.

import {readSignatureLines} from '#services/documents'
import type {PaperDocumentDetails, ScannedPaper} from '#services/from-paper'

export type ControlPaperApproval = ScannedPaper & {signer: string; signerPost: string | null}

/** Returns a record's signature columns with the corrected date and signer's name. */
export const buildCorrectedSignatureColumns = (
  {signature}: {signature: string | null},
  {doneOn, signer}: PaperDocumentDetails,
) => ({
  signedOn: doneOn,
  signature: JSON.stringify([`(${signer})`, ...readSignatureLines(signature ?? '[]').slice(1)]),
})
