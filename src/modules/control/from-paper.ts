// The input for recording a control report or a risk plan that the governor signed on paper.

import type {ScannedPaper, StatedSigner} from '#services/signatures'

export type ControlPaperApproval = ScannedPaper & StatedSigner & {signer: string}
