// Who may sign the centre's letters. Nobody whom a matter concerns is offered.
import type {Deps, Office, Reader} from '#core'
import {
  applyWording,
  type BuiltDocument,
  type DocumentSigner,
  type DocumentSignerQuery,
  type DocumentSigning,
  loadDocumentSigning,
  loadLastEditionModel,
  toSignatureModel,
} from '#services/documents'
import {formatSignerNameLine, listSigners} from '#services/signatures'
import {type Day, isSameName} from '#thai'
import {listMatterAccessExclusions, listMatterRoleHolders} from '../concern/concern.store.ts'
import {type BarredPerson, isRoleHolderBarredBy} from '../concern/concern.ts'
import {referralSignerPositions} from '../link/link.ts'
import {resolveMatterSigner} from '../link/signer.ts'
import {centreDelegableDocuments} from './delegable.ts'

type CentreLetter = Pick<DocumentSignerQuery, 'earliestDay'> & {
  unitId: string
  day: Day
  /** The matter that the letter is about, if any. */
  matterId?: string | undefined
  /** The position in whose name the letter is signed, unless the matter concerns an official. The default is the governor. */
  office?: Office
  /** A type of approval request whose delegation covers this letter too. */
  approvalType?: string
}

export const isActingCapacity = ({capacity}: DocumentSigner): boolean =>
  capacity === 'acting-for' || capacity === 'acting-in'

/** Lists the people whom a matter concerns, with everybody who holds or acts in a position that it concerns. */
async function listConcernedPeople(deps: Deps, db: Reader, matterId: string, {unitId, day}: CentreLetter) {
  const bars = await listMatterAccessExclusions(db, matterId)
  const holders = await listMatterRoleHolders(db, day)
  const people: BarredPerson[] = [
    ...bars,
    ...holders.filter((each) => bars.some((bar) => isRoleHolderBarredBy(bar, each))),
  ]
  for (const office of referralSignerPositions.filter((each) => bars.some(({post}) => post === each)))
    for (const signer of await listSigners(deps, db, {offices: [office], unitId, matter: ''}, day))
      if (isActingCapacity(signer)) people.push({accountId: null, officialId: null, name: signer.name})
  return people
}

/** Leaves both the name and the position blank, for a matter that concerns every possible signer. */
function buildBlankSigning(unitId: string): DocumentSigning {
  const lines = [formatSignerNameLine(), `ตำแหน่ง ${'.'.repeat(40)}`]
  const blank: DocumentSigner = {id: 'blank', office: 'governor', capacity: 'holder', name: null, lines}
  const list = async () => [blank]
  return {unitId, signers: [blank], model: toSignatureModel(blank), listSignersOn: list, listRecentSigners: list}
}

/**
 * Loads the signers of a letter. If its matter concerns any official, the letter is signed in the name of the position
 * that `resolveMatterSigner` chooses, and never by a delegate, who may have no right to read the matter.
 */
export async function loadCentreLetterSigning(deps: Deps, db: Reader, letter: CentreLetter): Promise<DocumentSigning> {
  const {unitId, day, matterId, office = 'governor', approvalType, earliestDay} = letter
  const query = {
    unitId,
    day,
    earliestDay,
    matter: [centreDelegableDocuments.matter, ...(approvalType ? [approvalType] : [])],
  }
  const resolved = matterId ? await resolveMatterSigner(db, matterId, day) : undefined
  if (!matterId || !resolved?.isSecret) return loadDocumentSigning(deps, db, {...query, offices: [office]})
  if (!resolved.office) return buildBlankSigning(unitId)
  const concerned = await listConcernedPeople(deps, db, matterId, letter)
  return loadDocumentSigning(deps, db, {
    ...query,
    offices: [resolved.office],
    isBarred: ({accountId, officialId, name, capacity}) =>
      capacity === 'delegated' ||
      concerned.some(
        (each) =>
          (accountId !== null && each.accountId === accountId) ||
          (officialId !== null && each.officialId === officialId) ||
          isSameName(each.name, name),
      ),
  })
}

/**
 * Builds a further copy of an archived letter. The copy names the archived signer, unless that person may no longer sign
 * the letter.
 */
export async function buildCopyOfArchivedLetter<D extends BuiltDocument>(
  db: Reader,
  kind: string,
  id: string,
  drawn: D,
) {
  const archived = (await loadLastEditionModel<{signature?: string[]}>(db, kind, id))?.signature?.join('\n')
  const signer = drawn.signing?.signers.find(({lines}) => lines.join('\n') === archived)
  return (await applyWording(db, kind, id, drawn, signer)).model
}
