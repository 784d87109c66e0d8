// Decides who signs a notice of a resolution. A letter stores its signer's position, and its draft the chosen person.
import type {Deps, Reader} from '#core'
import {type DocumentSigner, type DocumentSigning, toSignatureModel} from '#services/documents'
import {formatSignerNameLine} from '#services/signatures'
import {type Day, isSameName} from '#thai'
import {listAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {isRecusalActive} from '../agenda/recusal.ts'
import {findSeatHolderName, secretaryRolesByPreference} from '../committee/chair.ts'
import {loadCommitteeLetterSigning} from '../committee/letter-signing.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import {listItemRecusals, type ResolutionForLetter} from './resolution-letter.store.ts'

/** `signer` is the position that a stored letter bears. */
type SignedLetter = {signer?: string | undefined; sentOn: Day | null}

export const getSignerPosition = ({lines}: DocumentSigner): string => lines.at(-1) ?? ''

/** Lists the names of the people whom the item concerns, and of the members who were recused from it. */
async function listBarredNames(db: Reader, {itemId, committeeId, heldOn}: ResolutionForLetter): Promise<string[]> {
  const recused = (await listItemRecusals(db, itemId)).filter(isRecusalActive).map(({memberId}) => memberId)
  const seats = recused.length > 0 ? await listSeatsOnDate(db, committeeId, heldOn) : []
  const people = [...(await listAgendaItemParties(db, [itemId])), ...seats.filter(({id}) => recused.includes(id))]
  return people.map(({name}) => name)
}

/** Builds a `DocumentSigning` whose every list passes through `select`, which must leave at least one signer. */
function selectSigners(
  signing: DocumentSigning,
  select: (signers: DocumentSigner[]) => DocumentSigner[],
): DocumentSigning {
  const signers = select(signing.signers) as DocumentSigning['signers']
  return {
    unitId: signing.unitId,
    signers,
    model: toSignatureModel(signers[0]),
    listSignersOn: async (day) => select(await signing.listSignersOn(day)),
    listRecentSigners: async () => select(await signing.listRecentSigners()),
  }
}

/**
 * Loads everybody who may sign a letter. Earlier releases let the secretary type any position. If no signer has a stored
 * letter's position, that position is offered too, with the name of the officer whom it describes.
 */
export async function loadPossibleSigners(
  deps: Deps,
  db: Reader,
  resolution: ResolutionForLetter,
  {signer: position, sentOn: day}: SignedLetter,
): Promise<DocumentSigning> {
  const barred = await listBarredNames(db, resolution)
  const isBarred = (name: string) => barred.some((each) => isSameName(each, name))
  const signing = await loadCommitteeLetterSigning(deps, db, {
    ...resolution,
    usual: 'chair',
    hasOffices: true,
    day,
    isBarred,
  })
  if (position === undefined) return signing
  const capacities = parseSignerCapacities(position, resolution.committeeName)
  const name = await findSeatHolderName(db, resolution.committeeId, capacities, day ?? deps.clock.today())
  const stored: DocumentSigner = {id: 'stored', name, capacity: 'holder', lines: [formatSignerNameLine(name), position]}
  return selectSigners(signing, (signers) =>
    signers.some((each) => getSignerPosition(each) === position) ? signers : [stored, ...signers],
  )
}

/** Loads those who may sign a stored letter in the position that it bears. */
export const loadResolutionLetterSigning = async (
  deps: Deps,
  db: Reader,
  resolution: ResolutionForLetter,
  letter: SignedLetter & {signer: string},
) =>
  selectSigners(await loadPossibleSigners(deps, db, resolution, letter), (signers) =>
    signers.filter((each) => getSignerPosition(each) === letter.signer),
  )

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
