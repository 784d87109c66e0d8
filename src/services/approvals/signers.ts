// Lists who may sign a document on its date: the holder of an office, a delegate, or someone who acts for the holder.
import type {Deps, Office, Reader} from '#core'
import {listMandateStartDates, listRoleStartDates} from '#services/accounts'
import {type DocumentSigner, type DocumentSigning, toSignatureModel} from '#services/documents'
import {addYears, type Day} from '#thai'
import {loadOfficeNames, withPersonNameOnDate} from './office-names.ts'
import {type EligibleSigner, listEligibleSigners} from './paper-signers.ts'
import {blankNameLine, buildSignatureBlockLines, formatOfficePosition} from './signature.ts'
import type {AffectedUnitIds} from './signing-authority.ts'

export type SignerDeps = Pick<Deps, 'abilityOf' | 'modules' | 'clock'>

export type SignerQuery = {
  /** The positions in whose name the document can be signed, the usual one first. The default is the governor. */
  offices?: readonly [Office, ...Office[]]
  /** The unit that writes the document. */
  unitId: string
  /** What a delegation must cover: a module's `delegableDocuments`, or a type of approval request. One of several is enough. */
  matter: string | readonly string[]
  /** The date on the document. The default is today. */
  day?: Day | null | undefined
  /** The earliest date that the document can bear. Nobody is offered whose authority ended before it. */
  earliestDay?: Day | undefined
  /** The agencies that the document concerns. A delegation that is limited to those agencies is then enough. */
  concernedUnits?: AffectedUnitIds
  /** Leaves out a person who must not sign this document, for example because the document concerns that person. */
  isBarred?(signer: EligibleSigner): boolean
}

/** Someone who acts for the holder comes first, because the holder is away. A delegate signs routine documents. */
const capacities = ['acting-for', 'acting-in', 'delegated', 'holder']

const rankSigner = ({capacity, mandate}: EligibleSigner): number =>
  capacities.indexOf(capacity) * 2 + (mandate?.matters ? 0 : 1)

/** Sorts the people who may sign, the usual signer first. */
export const sortSignersByRank = (signers: readonly EligibleSigner[]): EligibleSigner[] =>
  signers.toSorted((one, other) => rankSigner(one) - rankSigner(other))

/**
 * Lists who may sign a document on its date, each with the lines under the signature. The usual signer comes first. If
 * nobody may sign for the first of the `offices`, the list has that position with a blank name.
 */
export async function listDocumentSigners(
  deps: SignerDeps,
  db: Reader,
  {offices = ['governor'], unitId, matter, day, concernedUnits, isBarred}: SignerQuery,
): Promise<DocumentSigning['signers']> {
  const on = day ?? deps.clock.today()
  const names = await loadOfficeNames(deps, db, unitId, day)
  const signers = new Map<string, DocumentSigner>()
  for (const office of offices) {
    const found: EligibleSigner[] = []
    for (const each of [matter].flat()) {
      const step = {office, unitId, matter: each, amount: null, proposedBy: null, concernedUnits}
      found.push(...(await listEligibleSigners(deps, db, step, on)).filter((signer) => !isBarred?.(signer)))
    }
    for (const signer of sortSignersByRank(found)) {
      const {name, mandate, capacity} = await withPersonNameOnDate(deps, db, signer, on)
      const id = `${office}.${signer.id}`
      signers.getOrInsert(id, {
        id,
        office,
        capacity,
        name,
        lines: buildSignatureBlockLines(name, office, mandate, names),
      })
    }
    if (office === offices[0] && found.every(({capacity}) => capacity === 'delegated')) {
      const lines = [blankNameLine, formatOfficePosition(office, names)]
      signers.set(office, {id: office, office, capacity: 'holder', name: null, lines})
    }
  }
  return [...signers.values()] as DocumentSigning['signers']
}

/** Lists everybody who could sign since `earliestDay`, or else in the last twelve months. An authority begins only with a role or a mandate. */
async function listRecentSigners(deps: SignerDeps, db: Reader, query: SignerQuery): Promise<DocumentSigner[]> {
  const today = deps.clock.today()
  const from = query.earliestDay ?? addYears(today, -1)
  const days = [today, query.day ?? today, from]
  for (const office of query.offices ?? (['governor'] as const))
    days.push(
      ...(await listRoleStartDates(db, office, from, today)),
      ...(await listMandateStartDates(db, office, from, today)),
    )
  const signers = new Map<string, DocumentSigner>()
  for (const day of new Set(days))
    for (const signer of await listDocumentSigners(deps, db, {...query, day}))
      if (signer.name || day === (query.day ?? today)) signers.getOrInsert(signer.id, signer)
  return [...signers.values()]
}

/** Loads the signers of a document, for a template to return as its `signing`. */
export async function loadDocumentSigning(deps: SignerDeps, db: Reader, query: SignerQuery): Promise<DocumentSigning> {
  const signers = await listDocumentSigners(deps, db, query)
  return {
    unitId: query.unitId,
    signers,
    model: toSignatureModel(signers[0]),
    listSignersOn: (day) => listDocumentSigners(deps, db, {...query, day}),
    listRecentSigners: () => listRecentSigners(deps, db, query),
  }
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
