// Reads the signatures of all parties to a document, for the record's page and its printout.
import type {Reader} from '#core'
import {readSignatureLines} from '#services/documents'
import type {Day} from '#thai'
import {listDecisionSteps} from './decision.store.ts'
import {listLatestApprovalSteps} from './decision.ts'
import type {DecisionStepTable} from './tables.ts'

/** One party's signature. `lines` are the lines under the signature, starting with the name in brackets. */
export type PartySignature = {office: DecisionStepTable['office']; lines: string[]; signedOn: Day}

/** Lists the parties' signatures on a request, in the order of signing. */
export async function listPartySignatures(db: Reader, decisionId: string): Promise<PartySignature[]> {
  return listLatestApprovalSteps(await listDecisionSteps(db, decisionId)).flatMap(
    ({office, outcome, signature, signedOn}) =>
      outcome === 'sign' && signedOn ? {office, signedOn, lines: readSignatureLines(signature ?? '[]')} : [],
  )
}
