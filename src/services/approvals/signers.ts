// Who may sign a document that needs no approval, such as a certificate: an office's holder or his stand-in.
import type {Deps, Office, Reader} from '#core'
import type {Day} from '#thai'
import {type PenHolder, penHolders} from './holders.ts'
import {asNamedOn, officeNames} from './office-names.ts'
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

/** Whoever acts for an office does so because its holder is away. Among several of a kind nobody is guessed. */
export function likelySigner(able: readonly PenHolder[]): PenHolder | undefined {
  const acting = able.filter(({capacity}) => capacity === 'acting-for' || capacity === 'acting-in')
  const likely = acting.length > 0 ? acting : able.filter(({capacity}) => capacity === 'holder')
  return likely.length === 1 ? likely[0] : undefined
}

/** The name to print above an office's post. Null if it is not known, or somebody acts in the holder's place that day. */
export async function holderName(deps: Deps, db: Reader, office: Office, unitId: string, day = deps.clock.today()) {
  const signer = likelySigner(
    await penHolders(deps, db, {office, unitId, matter: '', amount: null, proposedBy: null}, day),
  )
  return signer?.capacity === 'holder' ? (await asNamedOn(deps, db, signer, day)).name : null
}

/** Who holds an office himself, even while another acts for him. */
export async function holderOn(
  deps: Pick<Deps, 'abilityOf' | 'modules'>,
  db: Reader,
  office: Office,
  unitId: string,
  day: Day,
) {
  const holders = await penHolders(deps, db, {office, unitId, matter: '', amount: null, proposedBy: null}, day)
  const holder = holders.find(({mandate}) => !mandate)
  return holder && asNamedOn(deps, db, holder, day)
}
