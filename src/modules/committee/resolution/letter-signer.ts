// Decides who signs a notice of a resolution, from the position that the secretary typed.
import type {Deps, Reader} from '#core'
import {loadDocumentSigning} from '#services/documents'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {type Day, isSameName} from '#thai'
import {listAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {isRecusalActive} from '../agenda/recusal.ts'
import {findSeatHolderName, secretaryRolesByPreference} from '../committee/chair.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import {listItemRecusals, type ResolutionForLetter} from './resolution-letter.store.ts'

type SignedLetter = {signer: string; sentOn: Day | null}

const signingOffices = ['governor', 'deputy-governor', 'head-of-office'] as const

/** Lists the names of the people whom the item concerns, and of the members who were recused from it. */
async function listBarredNames(db: Reader, {itemId, committeeId, heldOn}: ResolutionForLetter): Promise<string[]> {
  const recused = (await listItemRecusals(db, itemId)).filter(isRecusalActive).map(({memberId}) => memberId)
  const seats = recused.length > 0 ? await listSeatsOnDate(db, committeeId, heldOn) : []
  const people = [...(await listAgendaItemParties(db, [itemId])), ...seats.filter(({id}) => recused.includes(id))]
  return people.map(({name}) => name)
}

/** Loads the signers of a letter in the name of an office. Returns undefined for any other position, such as the chair. */
export async function loadResolutionLetterSigning(
  deps: Deps,
  db: Reader,
  resolution: ResolutionForLetter,
  {signer, sentOn}: SignedLetter,
) {
  const {unitId} = resolution
  const names = await loadOfficeNames(deps, db, unitId)
  const office = signingOffices.find((each) => formatOfficePosition(each, names) === signer)
  if (!office) return undefined
  const barred = await listBarredNames(db, resolution)
  return loadDocumentSigning(deps, db, {
    offices: [office],
    unitId,
    matter: 'committee-letters',
    day: sentOn,
    isBarred: ({name}) => barred.some((each) => isSameName(each, name)),
  })
}

/** Finds the member who holds the typed position on the committee, such as its chair. */
export const findCommitteeSignerName = (db: Reader, resolution: ResolutionForLetter, post: string, day: Day) =>
  findSeatHolderName(db, resolution.committeeId, parseSignerCapacities(post, resolution.committeeName), day)

/**
 * Returns the committee roles, such as chair, that match the title typed for a letter's signer. Returns an empty list
 * if the title is not recognised.
 */
function parseSignerCapacities(post: string, committeeName: string): string[] {
  const title = post.replace(committeeName, '').trim()
  if (/^ประธาน(กรรมการ)?$/.test(title)) return ['chair']
  if (/^รองประธาน(กรรมการ)?$/.test(title)) return ['vice-chair']
  if (title === 'กรรมการและเลขานุการ') return ['member-secretary']
  return title === 'เลขานุการ' ? secretaryRolesByPreference : []
}
