// Determines who may sign a document that needs no approval, such as a certificate: an office's holder or someone
// acting on their behalf.
import type {Deps, Office, Reader} from '#core'
import type {Day} from '#thai'
import {loadOfficeNames, withPersonNameOnDate} from './office-names.ts'
import {type EligibleSigner, listEligibleSigners} from './paper-signers.ts'
import {blankNameLine, buildSignatureBlockLines, formatOfficePosition} from './signature.ts'

/**
 * A possible signer of a document. `id` identifies the signer in a form. If the office's holder is unknown, the name in
 * `lines` is blank.
 */
export type DocumentSigner = {id: string; office: Office; lines: string[]}

/**
 * Lists the people who may sign today for each of `offices`, such as the governor. If nobody may sign for the first of
 * them, the list gets a placeholder with that position's title and a blank name.
 */
export async function listDocumentSigners(
  deps: Pick<Deps, 'abilityOf' | 'modules' | 'clock'>,
  db: Reader,
  {offices, unitId, matter}: {offices: readonly Office[]; unitId: string; matter: string},
): Promise<DocumentSigner[]> {
  const names = await loadOfficeNames(deps, db, unitId)
  const signers: DocumentSigner[] = []
  for (const office of offices) {
    const found = await listEligibleSigners(
      deps,
      db,
      {office, unitId, matter, amount: null, proposedBy: null},
      deps.clock.today(),
    )
    for (const {id, name, mandate} of found)
      signers.push({id: `${office}.${id}`, office, lines: buildSignatureBlockLines(name, office, mandate, names)})
    if (found.length === 0 && office === offices[0])
      signers.push({id: office, office, lines: [blankNameLine, formatOfficePosition(office, names)]})
  }
  return signers
}

/**
 * Picks the expected signer. Someone acting for the office is preferred, because the holder is then away. Returns
 * undefined unless there is exactly one candidate.
 */
export function pickLikelySigner(candidates: readonly EligibleSigner[]): EligibleSigner | undefined {
  const acting = candidates.filter(({capacity}) => capacity === 'acting-for' || capacity === 'acting-in')
  const likely = acting.length > 0 ? acting : candidates.filter(({capacity}) => capacity === 'holder')
  return likely.length === 1 ? likely[0] : undefined
}

/**
 * Finds the name of the person who holds a position such as governor, for printing in a signature block. Returns null
 * if the holder is unknown, or if someone else is acting in the position on that date.
 */
export async function findOfficeHolderName(
  deps: Deps,
  db: Reader,
  office: Office,
  unitId: string,
  day = deps.clock.today(),
) {
  const signer = pickLikelySigner(
    await listEligibleSigners(deps, db, {office, unitId, matter: '', amount: null, proposedBy: null}, day),
  )
  return signer?.capacity === 'holder' ? (await withPersonNameOnDate(deps, db, signer, day)).name : null
}

/** Finds an office's actual holder on a date, even while someone else acts for them. */
export async function findOfficeHolderOn(
  deps: Pick<Deps, 'abilityOf' | 'modules' | 'clock'>,
  db: Reader,
  office: Office,
  unitId: string,
  day: Day,
) {
  const holders = await listEligibleSigners(deps, db, {office, unitId, matter: '', amount: null, proposedBy: null}, day)
  const holder = holders.find(({mandate}) => !mandate)
  return holder && withPersonNameOnDate(deps, db, holder, day)
}
