// What the report and the plan share when the governor signed them on paper.

import {readSignatureLines} from '#services/documents'
import type {Paper, PaperFacts} from '#services/from-paper'

export type Approval = Paper & {signer: string; signerPost: string | null}

/** The day and the lines of a signature, with a corrected day and name. */
export const signedAs = ({signature}: {signature: string | null}, {doneOn, signer}: PaperFacts) => ({
  signedOn: doneOn,
  signature: JSON.stringify([`(${signer})`, ...readSignatureLines(signature ?? '[]').slice(1)]),
})
