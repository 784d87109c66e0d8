// Determines who may sign on paper: everyone who may sign on screen, and the officials whom a module's records show as
// holding the office.

import {type Actor, cached, type Deps, type Mandate, type Office, type Reader} from '#core'
import {readJson} from '#lib'
import {excludeDepartedOfficials} from '#services/accounts'
import {type Day, isSameName} from '#thai'
import {decisionById, findOpenAccountIdByOfficial} from './decision.store.ts'
import {loadApprovalKinds} from './decision.ts'
import {
  type AuthorisedApprover,
  findSigningAuthority,
  listAuthorisedSigners,
  listAuthorisedSignersSinceArrival,
  type SignableStep,
} from './signing-authority.ts'
import type {DecisionStepTable} from './tables.ts'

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

/**
 * A person who may sign a step on paper. `id` identifies them in forms: the account id, or else the official id.
 * `onScreen` is true if they may also sign in Mukda.
 */
export type EligibleSigner = Omit<AuthorisedApprover, 'accountId'> & {
  id: string
  accountId: string | null
  onScreen: boolean
}

type HoldersDeps = Pick<Deps, 'abilityOf' | 'modules'>

/**
 * A candidate's ability, shared by all steps and dates that a form asks about. `_today` is part of the cache key,
 * because abilities depend on the current date.
 */
const loadCandidateAbility = cached((db, build: Deps['abilityOf'], actorJson: string, _today: Day) =>
  build(readJson<Actor>(actorJson), db),
)

const listCachedSigners = cached(
  async (db, build: Deps['abilityOf'], modules: Deps['modules'], stepJson: string, day: Day, today: Day) => {
    const abilityOf = (actor: Actor) => loadCandidateAbility(db, build, JSON.stringify(actor), today)
    const deps = {abilityOf, modules}
    const step = await withConcernedUnits(deps, db, readJson<SignableStep>(stepJson))
    return addRegisteredHolders(deps, db, step, {from: day, to: day}, await listAuthorisedSigners(deps, db, step, day))
  },
)

/**
 * Lists everyone who may sign a step on paper on a date, with or without an account. Outside a transaction the list is
 * cached, because it takes an ability for each candidate.
 */
export const listEligibleSigners = async (
  {abilityOf, modules, clock}: HoldersDeps & Pick<Deps, 'clock'>,
  db: Reader,
  step: SignableStep,
  day: Day,
): Promise<EligibleSigner[]> =>
  structuredClone(await listCachedSigners(db, abilityOf, modules, JSON.stringify(step), day, clock.today()))

/** Lists everyone who could sign on paper on any date since the request reached this step. */
export async function listSignersSinceStepBegan(deps: HoldersDeps, db: Reader, step: DecisionStepTable, today: Day) {
  const signed = await withConcernedUnits(deps, db, step)
  const accounts = await listAuthorisedSignersSinceArrival(deps, db, signed, today)
  return addRegisteredHolders(deps, db, signed, {from: step.sinceOn ?? today, to: today}, accounts)
}

/**
 * Adds the IDs of the units that a request affects to its final approval step, if the request type provides them. A
 * delegate for all of those units may then sign.
 */
async function withConcernedUnits<S extends SignableStep>({modules}: HoldersDeps, db: Reader, step: S): Promise<S> {
  if (!step.decisionId || step.kind === 'opinion') return step
  const kind = (await loadApprovalKinds(modules)).get(step.matter)
  if (!kind?.concernedUnits) return step
  const decision = await decisionById(db, step.decisionId)
  return decision ? {...step, concernedUnits: await kind.concernedUnits(db, decision.subjectId)} : step
}

async function addRegisteredHolders(
  deps: HoldersDeps,
  db: Reader,
  step: SignableStep,
  days: {from: Day; to: Day},
  accounts: AuthorisedApprover[],
): Promise<EligibleSigner[]> {
  const {office, unitId} = step
  const serving = await excludeDepartedOfficials(deps, db, accounts, days.from)
  const found: EligibleSigner[] = serving.map((each) => ({
    ...each,
    id: each.accountId,
    onScreen: !each.isByConcernedUnits,
  }))
  for (const module of deps.modules)
    for (const holder of (await module.officeHolders?.(db, {office, unitId, ...days})) ?? []) {
      const accountId = await findOpenAccountIdByOfficial(db, holder.officialId)
      const id = accountId ?? holder.officialId
      if (found.some(({officialId}) => officialId === holder.officialId)) continue
      // An account with the same name is taken to be this official, even if it is not linked to the personnel file.
      if (serving.some((each) => isSameName(each.name, holder.name))) continue
      const as = await findSigningAuthority(deps, db, buildHolderActor(holder, id, office, days.from), step)
      if (as) found.push({...as, id, accountId, onScreen: false})
    }
  return found
}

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
