// Permissions for editing the wording of a matter's letters and for opening their scans.
import {type Ability, type Caller, can, type Deps, type Reader} from '#core'
import type {DocumentAuthorAccess} from '#services/documents'
import {loadPetitioner, matters} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import {getIdentityAccessWindowStart} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {hasRevealedPetitioner, listPetitionerIdentityViewers} from '../notification/notification.store.ts'
import {validateWordingHidesPetitioners} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {hasMatterRedactions} from './letters.store.ts'

const isReservedForHead = async (db: Reader, ability: Ability, matter: MatterTable): Promise<boolean> =>
  !can(ability, 'settle', matterSubject, matter) && (await hasMatterRedactions(db, matter.joinedToId ?? matter.id))

/**
 * Returns the IDs of the accounts that may open scans of a matter's signed letters. If the petitioner's identity is
 * protected, these are the accounts that recently asked to reveal it; otherwise the result is 'all'. The same rule
 * applies when editing the letters.
 */
export async function listAccountsAllowedToOpenScans(
  {db, clock}: {db: Reader; clock: Deps['clock']},
  ability: Ability,
  matter: MatterTable,
): Promise<string[] | 'all'> {
  if (!can(ability, 'edit', matterSubject, matter) || (await isReservedForHead(db, ability, matter))) return []
  if ((await loadPetitioner(db, matter.id)).identitySealed === null) return 'all'
  return listPetitionerIdentityViewers(db, matter.id, getIdentityAccessWindowStart(clock.now()))
}

/**
 * Checks that the caller may edit a matter's letters, and returns the restrictions common to those letters. Edited
 * wording is stored unencrypted, so it must not name a petitioner. Scans of signed letters and the signer's amendments
 * may name the petitioner, so a user sees them only after a logged request to reveal the petitioner's identity. If any
 * of the matter's text was redacted, only the head of the centre sees them.
 * @throws Refusal not-found, forbidden
 */
export async function requireMatterLetterEditor(
  {keys, clock}: Deps,
  db: Reader,
  {ability, actor}: Caller,
  matterId: string,
): Promise<Omit<DocumentAuthorAccess, 'href' | 'stage'>> {
  const matter = await matters.require(db, ability, matterId, 'edit')
  const petitioners = await listJoinedPetitioners(db, keys, matter)
  const people = petitioners.filter(({petitionerKind}) => petitionerKind !== 'group' && petitionerKind !== 'agency')
  async function scanRefusal() {
    if (await isReservedForHead(db, ability, matter)) return 'counter.scanForHead'
    if (!petitioners.find((each) => each.matterId === matterId)?.identity) return null
    const isRevealed = await hasRevealedPetitioner(
      db,
      matterId,
      actor.accountId,
      getIdentityAccessWindowStart(clock.now()),
    )
    return isRevealed ? null : 'counter.scanAfterReveal'
  }
  return {
    record: {subject: matterSubject, subjectId: matterId, unitId: matter.unitId},
    // Show all restricted passages to anyone who may edit these letters. This is safe because the passages contain only
    // placeholders. The real values are stored encrypted elsewhere.
    may: () => true,
    checkText: (text) => validateWordingHidesPetitioners(text, people).map(({message}) => message),
    scanRefusal: await scanRefusal(),
  }
}
