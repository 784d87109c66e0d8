// Who may sign a document that needs no approval, such as a certificate: an office's holder or his stand-in.
import type {Deps, Office, Reader} from '#core'
import {penHolders} from './holders.ts'
import {officeNames} from './office-names.ts'
import {postOf, signatureLines, withoutName} from './signature.ts'

/**
 * `id` identifies the signer in a form. A signer without a name stands for an office whose holder is not known here.
 */
export type Signer = {id: string; office: Office; lines: string[]}

/** Today's possible signers of each office. When nobody holds the first office, the document bears its post alone. */
export async function signersOf(
  deps: Pick<Deps, 'abilityOf' | 'modules' | 'clock'>,
  db: Reader,
  {offices, unitId, matter}: {offices: readonly Office[]; unitId: string; matter: string},
): Promise<Signer[]> {
  const names = await officeNames(deps, db, unitId)
  const signers: Signer[] = []
  for (const office of offices) {
    const found = await penHolders(
      deps,
      db,
      {office, unitId, matter, amount: null, proposedBy: null},
      deps.clock.today(),
    )
    for (const {id, name, mandate} of found)
      signers.push({id: `${office}.${id}`, office, lines: signatureLines(name, office, mandate, names)})
    if (found.length === 0 && office === offices[0])
      signers.push({id: office, office, lines: [withoutName, postOf(office, names)]})
  }
  return signers
}
