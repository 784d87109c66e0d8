// Who may sign a document that needs no approval, such as a certificate: an office's holder or his stand-in.
import type {Deps, Office, Reader} from '#core'
import {entitled} from './entitled.ts'
import {officeNames} from './office-names.ts'
import {postOf, signatureLines} from './signature.ts'

/**
 * `id` identifies the signer in a form. A signer without a name stands for an office whose holder is not known here.
 */
export type Signer = {id: string; office: Office; lines: string[]}

const noName = ' '.repeat(46)

/** Today's possible signers of each office. When nobody holds the first office, the document bears its post alone. */
export async function signersOf(
  deps: Pick<Deps, 'abilityOf' | 'modules' | 'clock'>,
  db: Reader,
  {offices, unitId, matter}: {offices: readonly Office[]; unitId: string; matter: string},
): Promise<Signer[]> {
  const names = await officeNames(deps, db, unitId)
  const signers: Signer[] = []
  for (const office of offices) {
    const found = await entitled(deps, db, {office, unitId, matter, amount: null, proposedBy: null}, deps.clock.today())
    for (const {accountId, name, mandate} of found)
      signers.push({id: `${office}.${accountId}`, office, lines: signatureLines(name, office, mandate, names)})
    if (found.length === 0 && office === offices[0])
      signers.push({id: office, office, lines: [`(${noName})`, postOf(office, names)]})
  }
  return signers
}
