// Determines who may sign an approval step, and in what capacity: as the post holder, as a delegate within the
// delegation's limits, or acting for the office.
import {type Ability, type Actor, can, type Deps, grantProvinceKey, type Mandate, type Reader} from '#core'
import {
  findHistoricalActor,
  listGrantsHeldOn,
  listMandateHolderIds,
  listMandateStartDates,
  listRoleStartDates,
} from '#services/accounts'
import type {DecisionStepTable, SigningCapacity} from './tables.ts'

export type AuthorisedApprover = {
  accountId: string
  officialId: string | null
  name: string
  capacity: SigningCapacity
  mandate: Mandate | null
  /**
   * Set if the person's delegated authority covers the units that the document affects, but not the unit that owns the
   * request. For example, a province-level document may affect only the agencies that a delegate oversees.
   */
  isByConcernedUnits?: true
}

type AuthorityDeps = Pick<Deps, 'abilityOf' | 'modules'>

/** The part of a step that decides who may sign it. */
export type SignableStep = Pick<DecisionStepTable, 'office' | 'unitId' | 'matter' | 'amount' | 'proposedBy'> &
  Partial<Pick<DecisionStepTable, 'decisionId' | 'kind'>> & {concernedUnits?: AffectedUnitIds | undefined}

/**
 * The IDs of the units that a province-level document affects, which a delegate's authority must cover. With 'any',
 * authority for any one agency of the province is enough.
 */
export type AffectedUnitIds = readonly string[] | 'any'

/**
 * Returns the capacity in which the actor may sign a step, or null if they may not. Holding the office takes precedence
 * over any mandate, and acting for the office over a delegation.
 */
export async function findSigningAuthority(
  {abilityOf}: Pick<Deps, 'abilityOf'>,
  db: Reader,
  actor: Actor,
  step: SignableStep,
): Promise<AuthorisedApprover | null> {
  if (actor.accountId === null) return null
  const who = {accountId: actor.accountId, officialId: actor.officialId, name: actor.name}
  // Only the step's own office gives the right to decide, so no ability is built for other roles and mandates.
  const holdsOffice = actor.grants.some(({role}) => role === step.office)
  if (holdsOffice && can(await abilityOf({...actor, mandates: []}, db), 'decide', 'DecisionStep', step))
    return {...who, capacity: 'holder', mandate: null}
  const abilities = new Map<Mandate, Ability>()
  const mandates = actor.mandates.filter(({office}) => office === step.office)
  const isDelegation = ({kind}: Mandate) => Number(kind === 'delegated')
  for (const mandate of mandates.sort((one, other) => isDelegation(one) - isDelegation(other))) {
    const ability = await abilityOf({...actor, grants: [], mandates: [mandate]}, db)
    if (can(ability, 'decide', 'DecisionStep', step)) return {...who, capacity: mandate.kind, mandate}
    abilities.set(mandate, ability)
  }
  for (const [mandate, ability] of abilities) {
    const unitIds = await unitsToCover(db, step, mandate)
    if (unitIds.length === 0) continue
    if (unitIds.every((unitId) => can(ability, 'decide', 'DecisionStep', {...step, unitId})))
      return {...who, capacity: mandate.kind, mandate, isByConcernedUnits: true}
  }
  return null
}

async function unitsToCover(db: Reader, {unitId, concernedUnits = []}: SignableStep, {agencyIds}: Mandate) {
  if (concernedUnits !== 'any') return concernedUnits
  const units = await db.selectFrom('unit').select('id').where('provinceId', '=', unitId).execute()
  return agencyIds.filter((agencyId) => units.some(({id}) => id === agencyId))
}

/**
 * Lists the grants of the step's office that reach its unit. The heads of all other agencies cannot sign, and building
 * an ability for each of them would be slow.
 */
async function listGrantsOverUnit({modules}: AuthorityDeps, db: Reader, {office, unitId}: SignableStep, day: string) {
  const grants = await listGrantsHeldOn(db, office, day)
  const resolveUnits = modules.find(({scopes}) => scopes?.unit)?.scopes?.unit
  if (grants.length < 2 || !resolveUnits) return grants
  const reach = await resolveUnits(db, grants, day)
  const reaches = (key: string) => reach.get(key)?.includes(unitId)
  return grants.filter(
    ({id, scopeKind}) =>
      scopeKind !== 'unit' || reaches(id) || (office === 'head-of-office' && reaches(grantProvinceKey(id))),
  )
}

/** Lists the accounts that may sign a step on a date. */
export async function listAuthorisedSigners(
  params: AuthorityDeps,
  db: Reader,
  step: SignableStep,
  day: string,
): Promise<AuthorisedApprover[]> {
  const grants = await listGrantsOverUnit(params, db, step, day)
  const accounts = [...grants.map(({accountId}) => accountId), ...(await listMandateHolderIds(db, step.office, day))]
  const found: AuthorisedApprover[] = []
  for (const id of new Set(accounts)) {
    const actor = await findHistoricalActor(db, id, day)
    const as = actor && (await findSigningAuthority(params, db, actor, step))
    if (as) found.push(as)
  }
  return found
}

/**
 * Lists the accounts that were authorised to sign this approval step on any day since the request reached it. A person
 * gains that authority only when a role or mandate starts. It is therefore enough to check those start dates and the
 * day of arrival.
 */
export async function listAuthorisedSignersSinceArrival(
  params: AuthorityDeps,
  db: Reader,
  step: DecisionStepTable,
  today: string,
): Promise<AuthorisedApprover[]> {
  const from = step.sinceOn ?? today
  const begun = [
    await listRoleStartDates(db, step.office, from, today),
    await listMandateStartDates(db, step.office, from, today),
  ]
  const found = new Map<string, AuthorisedApprover>()
  for (const day of new Set([from, ...begun.flat()]))
    for (const who of await listAuthorisedSigners(params, db, step, day)) found.set(who.accountId, who)
  return [...found.values()]
}
