// Who signs the letters that notify officials of their salary results.
import type {Deps, Reader} from '#core'
import {type DocumentSigner, type DocumentSigning, findStatedSignerId, loadDocumentSigning} from '#services/documents'
import {formatSignerNameLine} from '#services/signatures'
import {type Day, isSameName} from '#thai'
import {ordersOfRound} from '../round/round.store.ts'
import type {SalaryRoundTable} from '../tables.ts'

export const salaryLettersName = 'salary-letter'

const matter = ['salary-documents', 'personnel-order']

const isNamed = (name: string | null | undefined) => (signer: DocumentSigner) =>
  signer.name !== null && isSameName(signer.name, name ?? '')

/** Whether the signer holds the office while somebody acts for it. */
const isAway = ({capacity}: DocumentSigner, [usual]: readonly DocumentSigner[]): boolean =>
  capacity === 'holder' && usual?.capacity !== 'holder' && usual?.capacity !== 'delegated'

/** Loads the signers that the wording editor offers. The signer of the round's latest order is the usual one. */
export async function loadSalaryLetterSigning(deps: Deps, db: Reader, {id, unitId}: SalaryRoundTable) {
  const signing = await loadDocumentSigning(deps, db, {unitId, matter})
  const name = (await ordersOfRound(db, id)).findLast(({signedByName}) => signedByName)?.signedByName
  const ofOrder = signing.signers.find(isNamed(name))
  if (!ofOrder || isAway(ofOrder, signing.signers)) return signing
  const signers: DocumentSigning['signers'] = [ofOrder, ...signing.signers.filter((each) => each !== ofOrder)]
  return {...signing, signers}
}

type Letter = {name: string; datedOn: Day; orderedOn: Day | null; signerName: string | null; signerPost: string | null}

/**
 * Creates a function that finds a letter's signature: the person chosen for the round, or else the order's signer. If
 * that signer is away or has left office by the letter's date, the usual signer signs. Nobody signs their own letter.
 */
export async function createSalaryLetterSignatureFinder(deps: Deps, {id, unitId}: SalaryRoundTable) {
  const chosenId = await findStatedSignerId(deps.db, {kind: salaryLettersName, subjectId: id}, false)
  const lists = new Map<string, Promise<DocumentSigning['signers']>>()
  const listOn = (day: Day, concernedUnits?: 'any') =>
    lists.getOrInsertComputed(`${day} ${concernedUnits}`, () =>
      loadDocumentSigning(deps, deps.db, {unitId, matter, day, concernedUnits}).then(({signers}) => signers),
    )
  async function keepsOrderSigner({datedOn, orderedOn, signerName}: Letter): Promise<boolean> {
    const now = (await listOn(datedOn, 'any')).find(isNamed(signerName))
    // Nothing is known about a signer who had no recorded authority even on the order's date.
    if (!now) return !(await listOn(orderedOn ?? datedOn, 'any')).some(isNamed(signerName))
    return !isAway(now, await listOn(datedOn))
  }
  return async (letter: Letter) => {
    const {name, datedOn, signerName, signerPost} = letter
    const all = await listOn(datedOn)
    const signers = all.filter((each) => !isNamed(name)(each))
    const chosen = signers.find((each) => each.id === chosenId)
    if (!chosen && !isSameName(name, signerName ?? '') && (await keepsOrderSigner(letter)))
      return {
        signerName,
        signerPost,
        signature: [formatSignerNameLine(signerName), ...(signerPost ? [signerPost] : [])],
      }
    const signer = chosen ?? signers[0]
    const lines = signer?.lines ?? [formatSignerNameLine(), ...all[0].lines.slice(-1)]
    return {signerName: signer?.name ?? null, signerPost: lines.slice(1).join(' '), signature: lines}
  }
}
