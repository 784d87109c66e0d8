// Lists who may sign a matter on a day: the holder of an office, a delegate, or someone who acts for the holder.
import {type Actor, cached, type Deps, type Mandate, type Office, type Reader} from '#core'
import {readJson} from '#lib'
import {excludeDepartedOfficials} from '#services/accounts'
import {type Day, isSameName} from '#thai'
import {buildSignatureBlockLines, loadOfficeNames, withPersonNameOnDate} from './signature-block.ts'
import {findOpenAccountIdByOfficial} from './signer.store.ts'
import {
  findSigningAuthority,
  listAuthorisedAccounts,
  type SignableMatter,
  type SigningAuthority,
} from './signing-authority.ts'

/** A query for the holders of an office over a unit on any date from `from` to `to`. */
export type OfficeHolderQuery = {office: Office; unitId: string; from: Day; to: Day}

/**
 * An official who holds an office over the unit `unitId`. `mandate` is set if the official only acts for the office.
 */
export type OfficeHolder = {officialId: string; name: string; unitId: string; mandate: Mandate | null}

declare module '#core' {
  interface Module {
    /** Lists an office's holders according to this module's records, whether or not they have an account. */
    officeHolders?(db: Reader, sought: OfficeHolderQuery): Promise<OfficeHolder[]>
  }
}

export type SignerDeps = Pick<Deps, 'abilityOf' | 'modules' | 'clock'>

export type SignerQuery = Partial<Omit<SignableMatter, 'office' | 'unitId' | 'matter'>> & {
  /** The offices in whose name the matter can be signed, the usual one first. The default is the governor. */
  offices?: readonly Office[]
  /** The unit that writes the document. */
  unitId: string
  /** What a delegation must cover. One of several is enough. */
  matter: string | readonly string[]
  /** Leaves out a person who must not sign, for example because the document concerns that person. */
  isBarred?: ((signer: Signer) => boolean) | undefined
}

/**
 * A person who may sign in the name of `office`. `id` is the account's ID, or else the official's. `lines` are printed
 * under the signature. `onScreen` is true if the person may also sign in Mukda.
 */
export type Signer = Omit<SigningAuthority, 'accountId'> & {
  id: string
  accountId: string | null
  office: Office
  lines: string[]
  onScreen: boolean
}

/** Someone who acts for the holder comes first, because the holder is away. A delegate signs routine documents. */
const capacities = ['acting-for', 'acting-in', 'delegated', 'holder']

const rankSigner = ({capacity, mandate}: Signer): number =>
  capacities.indexOf(capacity) * 2 + (mandate?.matters ? 0 : 1)

/**
 * Lists everybody who may sign a matter, with or without an account, under the names that they had on that day. The
 * usual signer comes first.
 * @param when a day, or the first day of a period that ends today, for a form that also asks for the date
 */
export async function listSigners(
  {abilityOf, modules, clock}: SignerDeps,
  db: Reader,
  query: SignerQuery,
  when: Day | {since: Day},
): Promise<Signer[]> {
  const {offices = ['governor'], unitId, amount = null, proposedBy = null, decisionId, kind, concernedUnits} = query
  const today = clock.today()
  const [from, to] = typeof when === 'string' ? [when, when] : [when.since, today]
  const signers = new Map<string, Signer>()
  for (const office of offices) {
    const found: Signer[] = []
    for (const matter of [query.matter].flat()) {
      const signable = JSON.stringify({office, unitId, matter, amount, proposedBy, decisionId, kind, concernedUnits})
      found.push(...structuredClone(await listOfficeSigners(db, abilityOf, modules, signable, from, to, today)))
    }
    for (const signer of found.sort((one, other) => rankSigner(one) - rankSigner(other)))
      if (!query.isBarred?.(signer)) signers.getOrInsert(`${office}.${signer.id}`, signer)
  }
  return [...signers.values()]
}

/** Finds an office's actual holder on a date, even while someone else acts for them. */
export const findOfficeHolderOn = async (deps: SignerDeps, db: Reader, office: Office, unitId: string, day: Day) =>
  (await listSigners(deps, db, {offices: [office], unitId, matter: ''}, day)).find(({mandate}) => !mandate)

/** A candidate's ability, shared by all matters and dates. Abilities depend on the date, so `_today` is in the key. */
const loadCandidateAbility = cached((db, build: Deps['abilityOf'], actorJson: string, _today: Day) =>
  build(readJson<Actor>(actorJson), db),
)

/** Lists the signers of one office. Outside a transaction the list is cached, because each candidate takes an ability. */
const listOfficeSigners = cached(
  async (db, build: Deps['abilityOf'], modules: Deps['modules'], json: string, from: Day, to: Day, today: Day) => {
    const abilityOf = (actor: Actor) => loadCandidateAbility(db, build, JSON.stringify(actor), today)
    const deps = {abilityOf, modules, clock: {today: () => today}}
    const signable = readJson<SignableMatter>(json)
    const {office, unitId} = signable
    const accounts = await excludeDepartedOfficials(
      deps,
      db,
      await listAuthorisedAccounts(deps, db, signable, from, to),
      from,
    )
    const found = accounts.map(
      (each): Omit<Signer, 'office' | 'lines'> => ({...each, id: each.accountId, onScreen: !each.isByConcernedUnits}),
    )
    for (const module of modules)
      for (const holder of (await module.officeHolders?.(db, {office, unitId, from, to})) ?? []) {
        if (found.some(({officialId}) => officialId === holder.officialId)) continue
        // An account with the same name is taken to be this official, even if it is not linked to the personnel file.
        if (accounts.some(({name}) => isSameName(name, holder.name))) continue
        const accountId = await findOpenAccountIdByOfficial(db, holder.officialId)
        const id = accountId ?? holder.officialId
        const authority = await findSigningAuthority(deps, db, buildHolderActor(holder, id, office, from), signable)
        if (authority) found.push({...authority, id, accountId, onScreen: false})
      }
    if (found.length === 0) return []
    const names = await loadOfficeNames(deps, db, unitId, to)
    return Array.fromAsync(found, async (each): Promise<Signer> => {
      const signer = await withPersonNameOnDate(deps, db, each, to)
      return {...signer, office, lines: buildSignatureBlockLines(signer.name, office, signer.mandate, names)}
    })
  },
)

/**
 * Builds a stand-in `Actor` for an office holder who signs on paper. Their authority to sign can then be checked with
 * the same limits and exclusions as for a signed-in user.
 */
const buildHolderActor = (
  {officialId, name, unitId, mandate}: OfficeHolder,
  id: string,
  role: Office,
  from: Day,
): Actor => ({
  kind: 'account',
  accountId: id,
  name,
  officialId,
  grants: mandate ? [] : [{id, role, scopeKind: 'unit', scopeId: unitId, from, to: null}],
  mandates: mandate ? [mandate] : [],
})
