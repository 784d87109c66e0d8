// The signatures of all sides under a document, for the record's page and its print.
import type {Reader} from '#core'
import {readSignatureLines} from '#services/documents'
import type {Day} from '#thai'
import {stepsOf} from './decision.store.ts'
import {currentRound} from './decision.ts'
import type {DecisionStepTable} from './tables.ts'

/** `lines`: the lines under the signature, the name in brackets first. */
export type SignedSide = {office: DecisionStepTable['office']; lines: string[]; signedOn: Day}

/** In the order of signing. */
export async function signedSides(db: Reader, decisionId: string): Promise<SignedSide[]> {
  return currentRound(await stepsOf(db, decisionId)).flatMap(({office, outcome, signature, signedOn}) =>
    outcome === 'sign' && signedOn ? {office, signedOn, lines: readSignatureLines(signature ?? '[]')} : [],
  )
}
