// Who may sign with a pen: whoever may sign on screen, and the people whom a register shows in the office.
import type {Actor, Deps, Mandate, Office, Reader} from '#core'
import {withoutDeparted} from '#services/accounts'
import {type Day, isSameName} from '#thai'
import {accountOfOfficial} from './decision.store.ts'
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
export const penHolders = async (deps: HoldersDeps, db: Reader, step: Signed, day: Day): Promise<PenHolder[]> =>
  withRegister(deps, db, step, {from: day, to: day}, await entitled(deps, db, step, day))

/** Everybody who could sign on some day since the request reached this step. */
export const penHoldersSince = async (deps: HoldersDeps, db: Reader, step: DecisionStepTable, today: Day) =>
  withRegister(deps, db, step, {from: step.sinceOn ?? today, to: today}, await entitledSince(deps, db, step, today))

async function withRegister(
  deps: HoldersDeps,
  db: Reader,
  step: Signed,
  days: {from: Day; to: Day},
  accounts: Entitled[],
): Promise<PenHolder[]> {
  const {office, unitId} = step
  const serving = await withoutDeparted(deps, db, accounts, days.from)
  const found: PenHolder[] = serving.map((each) => ({...each, id: each.accountId, onScreen: true}))
  for (const module of deps.modules)
    for (const holder of (await module.officeHolders?.(db, {office, unitId, ...days})) ?? []) {
      const accountId = await accountOfOfficial(db, holder.officialId)
      const id = accountId ?? holder.officialId
      if (found.some(({officialId}) => officialId === holder.officialId)) continue
      // an account that is not tied to its file is the same person under the same name
      if (found.some((each) => each.onScreen && isSameName(each.name, holder.name))) continue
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
