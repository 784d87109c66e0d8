// Determines whether a person may sign a matter, and in what capacity: as the post holder, as a delegate within the
// delegation's limits, or acting for the office.
import {
  type Ability,
  type Actor,
  can,
  type Deps,
  grantProvinceKey,
  type Mandate,
  type MandateKind,
  type Office,
  type Reader,
} from '#core'
import {
  findHistoricalActor,
  listGrantsHeldOn,
  listMandateHolderIds,
  listMandateStartDates,
  listRoleStartDates,
} from '#services/accounts'
import type {Day} from '#thai'

export type SigningCapacity = 'holder' | MandateKind

export type SigningAuthority = {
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

/**
 * What decides who may sign. Authority is checked as the permission to decide a `DecisionStep`, whether or not the
 * document has an approval request.
 */
export type SignableMatter = {
  office: Office
  unitId: string
  matter: string
  /** The amount in satang, which a delegate's limit must cover. */
  amount: number | null
  /** The account that submitted the document, and so may not sign it. */
  proposedBy: string | null
  decisionId?: string | undefined
  kind?: string | undefined
  concernedUnits?: AffectedUnitIds | undefined
}

/**
 * The IDs of the units that a province-level document affects, which a delegate's authority must cover. With 'any',
 * authority for any one agency of the province is enough.
 */
type AffectedUnitIds = readonly string[] | 'any'

/**
 * Returns the capacity in which the actor may sign a step, or null if they may not. Holding the office takes precedence
 * over any mandate, and acting for the office over a delegation.
 */
export async function findSigningAuthority(
  {abilityOf}: Pick<Deps, 'abilityOf'>,
  db: Reader,
  actor: Actor,
  step: SignableMatter,
): Promise<SigningAuthority | null> {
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

async function unitsToCover(db: Reader, {unitId, concernedUnits = []}: SignableMatter, {agencyIds}: Mandate) {
  if (concernedUnits !== 'any') return concernedUnits
  const units = await db.selectFrom('unit').select('id').where('provinceId', '=', unitId).execute()
  return agencyIds.filter((agencyId) => units.some(({id}) => id === agencyId))
}

/**
 * Lists the grants of the step's office that reach its unit. The heads of all other agencies cannot sign, and building
 * an ability for each of them would be slow.
 */
async function listGrantsOverUnit({modules}: AuthorityDeps, db: Reader, {office, unitId}: SignableMatter, day: string) {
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

/**
 * Lists the accounts that may sign on any day from `from` to `to`, each in its latest capacity. An authority begins only
 * with a role or a mandate, so it is enough to check their start dates and the period's ends.
 */
export async function listAuthorisedAccounts(
  deps: AuthorityDeps,
  db: Reader,
  step: SignableMatter,
  from: Day,
  to: Day,
) {
  const {office} = step
  const days = [from, to]
  if (from < to)
    days.push(
      ...(await listRoleStartDates(db, office, from, to)),
      ...(await listMandateStartDates(db, office, from, to)),
    )
  const found = new Map<string, SigningAuthority>()
  for (const day of new Set(days.sort().reverse())) {
    const grants = await listGrantsOverUnit(deps, db, step, day)
    for (const id of [...grants.map(({accountId}) => accountId), ...(await listMandateHolderIds(db, office, day))]) {
      const actor = !found.has(id) && (await findHistoricalActor(db, id, day))
      const authority = actor && (await findSigningAuthority(deps, db, actor, step))
      if (authority) found.set(id, authority)
    }
  }
  return [...found.values()]
}
