// Who may sign a committee's letters: its officers, and the offices of the province.
import type {Deps, Reader} from '#core'
import {type DocumentSigner, type DocumentSigning, loadDocumentSigning, toSignatureModel} from '#services/documents'
import {formatSignerNameLine} from '#services/signatures'
import {addDays, type Day} from '#thai'
import {prependSpaceIfAbbreviated} from './committee.ts'
import {listCommitteeMembersOn} from './member.store.ts'

/** The printed title of each seat whose holder may sign. A member-secretary comes first, since other secretaries assist. */
const titles = {chair: 'ประธาน', 'vice-chair': 'รองประธาน', 'member-secretary': 'เลขานุการ', secretary: 'เลขานุการ'}

type CommitteeLetter = {
  committeeId: string
  committeeName: string
  unitId: string
  /** The officer who normally signs. If that seat is vacant, it is offered with a blank name. */
  usual: 'chair' | 'secretary'
  /** Whether the governor, a deputy governor or the Chief of the Provincial Office may sign instead. */
  hasOffices: boolean
  day?: Day | null | undefined
  isBarred?(name: string): boolean
}

async function listOfficers(db: Reader, letter: CommitteeLetter, day: Day): Promise<DocumentSigner[]> {
  const {committeeId, committeeName, usual, isBarred} = letter
  const sign = (id: string, name: string | null, title: string): DocumentSigner => ({
    id,
    name,
    capacity: 'holder',
    lines: [formatSignerNameLine(name), title + prependSpaceIfAbbreviated(committeeName)],
  })
  const seats = await listCommitteeMembersOn(db, [committeeId], day)
  const officers = Object.entries(titles).flatMap(([role, title]) =>
    seats.flatMap(({id, capacity, name, accountId, officialId}) => {
      if (capacity !== role || !name) return []
      const personId = accountId ?? officialId
      return {...sign(`${role}.${personId ?? id}`, name, title), ...(personId && {personId}), title}
    }),
  )
  const {first = [sign(usual, null, titles[usual])], others = []} = Object.groupBy(officers, ({title}) =>
    title === titles[usual] ? 'first' : 'others',
  )
  return [...first, ...others].filter(({name}) => !name || !isBarred?.(name))
}

/** Loads the signers of a committee's letter. Only a letter that `hasOffices` may bar anybody. */
export async function loadCommitteeLetterSigning(
  deps: Deps,
  db: Reader,
  letter: CommitteeLetter,
): Promise<DocumentSigning> {
  const {unitId, hasOffices, isBarred} = letter
  const today = deps.clock.today()
  const day = letter.day ?? today
  const offices = hasOffices
    ? await loadDocumentSigning(deps, db, {
        offices: ['governor', 'deputy-governor', 'head-of-office'],
        unitId,
        matter: 'committee-letters',
        day,
        isBarred: ({name}) => isBarred?.(name) ?? false,
      })
    : undefined
  const signers = [...(await listOfficers(db, letter, day)), ...(offices?.signers ?? [])] as DocumentSigning['signers']
  return {
    unitId,
    signers,
    model: toSignatureModel(signers[0]),
    listSignersOn: async (on) => [
      ...(await listOfficers(db, letter, on)),
      ...((await offices?.listSignersOn(on)) ?? []),
    ],
    async listRecentSigners() {
      const days = [0, -120, -365].map((back) => addDays(today, back))
      const officers = (await Array.fromAsync(days, (on) => listOfficers(db, letter, on))).flat()
      const recent = [...signers, ...officers.filter(({name}) => name), ...((await offices?.listRecentSigners()) ?? [])]
      return recent.filter((signer, at) => recent.findIndex(({id}) => id === signer.id) === at)
    },
  }
}
