// Who may sign with a pen: whoever may sign on screen, and the people whom a register shows in the office.
import type {Actor, Deps, Mandate, Office, Reader} from '#core'
import {withoutDeparted} from '#services/accounts'
import {type Day, isSameName} from '#thai'
import {accountOfOfficial, decisionById} from './decision.store.ts'
import {approvalKinds} from './decision.ts'
import {type Entitled, entitled, entitledSince, entitlement, type Signed} from './entitled.ts'
import type {DecisionStepTable} from './tables.ts'

/** An office over a unit, on some day from `from` to `to`. */
export type HoldersSought = {office: Office; unitId: string; from: Day; to: Day}

/** `unitId`: the unit over which he holds the office. `mandate`: the order by which he only acts for it. */
export type OfficeHolder = {officialId: string; name: string; unitId: string; mandate: Mandate | null}

declare module '#core' {
  interface Module {
    /** The people in an office by its own records, with or without an account. */
    officeHolders?(db: Reader, sought: HoldersSought): Promise<OfficeHolder[]>
  }
}

/** `id` names him in a form: that of his account, or else that of his file. `onScreen`: he can also sign on the page. */
export type PenHolder = Omit<Entitled, 'accountId'> & {
  id: string
  accountId: string | null
  onScreen: boolean
}

type HoldersDeps = Pick<Deps, 'abilityOf' | 'modules'>

/** Everybody who may sign this step on a day. */
export async function penHolders(deps: HoldersDeps, db: Reader, step: Signed, day: Day): Promise<PenHolder[]> {
  const signed = await withConcernedUnits(deps, db, step)
  return withRegister(deps, db, signed, {from: day, to: day}, await entitled(deps, db, signed, day))
}

/** Everybody who could sign on some day since the request reached this step. */
export async function penHoldersSince(deps: HoldersDeps, db: Reader, step: DecisionStepTable, today: Day) {
  const signed = await withConcernedUnits(deps, db, step)
  const accounts = await entitledSince(deps, db, signed, today)
  return withRegister(deps, db, signed, {from: step.sinceOn ?? today, to: today}, accounts)
}

/** Adds the units that the request concerns to a deciding step, if the kind of request names them. */
async function withConcernedUnits<S extends Signed>({modules}: HoldersDeps, db: Reader, step: S): Promise<S> {
  if (!step.decisionId || step.kind === 'opinion') return step
  const kind = (await approvalKinds(modules)).get(step.matter)
  if (!kind?.concernedUnits) return step
  const decision = await decisionById(db, step.decisionId)
  return decision ? {...step, concernedUnits: await kind.concernedUnits(db, decision.subjectId)} : step
}

async function withRegister(
  deps: HoldersDeps,
  db: Reader,
  step: Signed,
  days: {from: Day; to: Day},
  accounts: Entitled[],
): Promise<PenHolder[]> {
  const {office, unitId} = step
  const serving = await withoutDeparted(deps, db, accounts, days.from)
  const found: PenHolder[] = serving.map((each) => ({...each, id: each.accountId, onScreen: !each.isByConcernedUnits}))
  for (const module of deps.modules)
    for (const holder of (await module.officeHolders?.(db, {office, unitId, ...days})) ?? []) {
      const accountId = await accountOfOfficial(db, holder.officialId)
      const id = accountId ?? holder.officialId
      if (found.some(({officialId}) => officialId === holder.officialId)) continue
      // an account that is not tied to its file is the same person under the same name
      if (serving.some((each) => isSameName(each.name, holder.name))) continue
      const as = await entitlement(deps, db, actorOf(holder, id, office, days.from), step)
      if (as) found.push({...as, id, accountId, onScreen: false})
    }
  return found
}

/** The holder as if he had signed in with his office, so that limits and bars hold for him as for an account. */
const actorOf = ({officialId, name, unitId, mandate}: OfficeHolder, id: string, role: Office, from: Day): Actor => ({
  kind: 'account',
  accountId: id,
  name,
  officialId,
  grants: mandate ? [] : [{id, role, scopeKind: 'unit', scopeId: unitId, from, to: null}],
  mandates: mandate ? [mandate] : [],
})
