import {type Ability, can, type Deps, type Reader, type Tx} from '#core'
import {newId, orNotFound} from '#lib'
import {wordKey} from '#lib/tables'
import {goneBy} from '#modules/personnel'
import {type Day, fiscalYearStart} from '#thai'
import {type Ticks, tickedAmong} from '#web'
import {addAgreement, recordedBy} from '../agreement/agreement.actions.ts'
import {agreements} from '../agreement/agreement.store.ts'
import {periodsOf} from '../agreement/agreement.ts'
import {onTerms} from '../agreement/change.actions.ts'
import {namingDay, partyFinder} from '../agreement/parties.ts'
import {isBelow, recordHandedOn} from '../cascade/hand-on.actions.ts'
import {frameworkOf} from '../framework/framework.ts'
import {changeInDraft, draftFor, passIndicator, saveDraft} from '../indicator/indicator.actions.ts'
import {indicators} from '../indicator/indicator.store.ts'
import {agreementsOfYear, ownerlessCopies, presentUnits, renewalsOf, unitsOfStaff} from './renewal.store.ts'
import {missingIn, sideKey, type WithIndicators} from './renewal.ts'

const ownerIds = (agreement?: WithIndicators) => agreement?.indicators.map((row) => row.ownerOfficialId) ?? []

/**
 * Plans the renewal of last year's agreements, including updated parties and indicator owners for existing drafts,
 * because drafts are made in August and staff move in October.
 */
export async function renewalPlan(deps: Deps, db: Reader, ability: Ability, year: number) {
  const today = deps.clock.today()
  const renewals = await renewalsOf(db, ability, year, today)
  const gone = await goneBy(
    db,
    renewals.flatMap(({target}) => ownerIds(target)),
    namingDay(year, today),
  )
  const parties = partyFinder(deps, db)
  const ownerOf = await stayingOwners(
    {db, today},
    renewals.flatMap(({source}) => ownerIds(source)),
    year,
  )
  const lastOwners = new Map(
    renewals.flatMap(({source}) => source.indicators).map((row) => [row.id, row.ownerOfficialId]),
  )
  const plan = []
  for (const renewal of renewals) {
    const {state, side, target} = renewal
    const draft = (state === 'open' || state === 'done') && target?.state === 'draft' ? target : null
    const names = draft ? await parties.newNames(draft) : {}
    const owners = (draft?.indicators ?? [])
      .filter(({ownerOfficialId}) => ownerOfficialId === null || gone.has(ownerOfficialId))
      .map((row) => ({row, ownerOfficialId: ownerOf(lastOwners.get(row.previousId ?? '') ?? null, side.unitId)}))
      .filter(({row, ownerOfficialId}) => ownerOfficialId !== row.ownerOfficialId)
    plan.push({...renewal, names, owners, hasWork: state === 'open' || Object.keys(names).length + owners.length > 0})
  }
  return plan
}

/**
 * Creates or updates the new year's drafts from the selected agreements of last year.
 * @returns The number of drafts created or changed.
 * @throws Refusal conflict if the list has changed since it was displayed.
 */
export async function renewAgreements(tx: Tx, deps: Deps, year: number, ticks: Ticks): Promise<number> {
  const plan = await renewalPlan(deps, tx.db, tx.ability, year)
  const chosen = tickedAmong(
    plan.filter(({hasWork}) => hasWork),
    ticks,
  )
  const ownerOf = await stayingOwners(
    tx,
    chosen.flatMap(({source}) => ownerIds(source)),
    year,
  )
  const parties = partyFinder(deps, tx.db)
  const draftIds = new Map<string, string>()
  for (const {source, side, target, state, names, owners} of chosen) {
    const key = sideKey(side)
    if (target && !draftIds.has(key)) {
      const row = await agreements.lockForUpdate(tx, target.id, 'draft', target.version)
      if (Object.keys(names).length > 0) await agreements.change(tx, row, names, 'terms-settled')
      for (const {row, ownerOfficialId} of owners) await changeInDraft(tx, row, {ownerOfficialId})
    }
    // Keep last year's agreed scale and periods, unless the framework itself has changed.
    const rules = frameworkOf(side.framework, year, tx.today)
    const terms = rules === frameworkOf(side.framework, year - 1) ? {...source, periods: periodsOf(source)} : rules
    const id = target?.id ?? draftIds.get(key) ?? (await addAgreement(tx, parties, side, terms))
    draftIds.set(key, id)
    if (state === 'open') await copyIndicators(tx, source, id, ownerOf)
  }
  await linkCascade(tx, year, new Set(draftIds.values()))
  return draftIds.size
}

/**
 * Assigns a successor to next year's ownerless copies of an indicator. The copies omitted the departing owner, so that
 * owner's handover does not list them.
 */
export async function passCopies(tx: Tx, indicatorId: string, successorId: string, reason: string): Promise<void> {
  for (const copy of await ownerlessCopies(tx.db, tx.ability, indicatorId)) {
    const ownerOf = await stayingOwners(tx, [successorId], copy.fiscalYear)
    if (ownerOf(successorId, copy.unitId)) await passIndicator(tx, copy, successorId, reason)
  }
}

/**
 * Returns a function that keeps an indicator's owner for the new year, or gives null if the owner has left the service
 * or the agreement's agency.
 */
async function stayingOwners({db, today}: {db: Reader; today: Day}, ids: readonly (string | null)[], year: number) {
  const before = await unitsOfStaff(db, ids, fiscalYearStart(year - 1))
  const now = await unitsOfStaff(db, ids, namingDay(year, today))
  const units = await presentUnits(db)
  return (id: string | null, unitId: string) => {
    if (id === null || !now.has(id)) return null
    const isWithin = (staff: typeof now) => units.get(staff.get(id) ?? '')?.officeId === units.get(unitId)?.officeId
    return isWithin(before) && !isWithin(now) ? null : id
  }
}

/**
 * Copies last year's missing indicators into a draft. After units merge, the weights exceed 100%, and must be adjusted
 * before the draft can be signed.
 */
async function copyIndicators(
  tx: Tx,
  source: WithIndicators,
  id: string,
  ownerOf: Awaited<ReturnType<typeof stayingOwners>>,
) {
  const draft = await draftFor(tx, id)
  const {agreement} = draft
  const copies = missingIn(draft.indicators, source.indicators).map((row) => ({
    ...onTerms(row, source.scale, agreement.scale, periodsOf(agreement)),
    id: newId(),
    agreementId: id,
    parentId: null,
    previousId: row.id,
    ownerOfficialId: ownerOf(row.ownerOfficialId, agreement.unitId),
    ...recordedBy(tx),
  }))
  await saveDraft(tx, draft, [...draft.indicators, ...copies])
  for (const row of copies) agreements.tell(tx, agreement, 'indicator-added', {after: indicators.fieldsOf(row)})
}

/**
 * Recreates last year's cascade links between the new year's indicators, whichever of the two agreements was drafted
 * first.
 */
async function linkCascade(tx: Tx, year: number, draftIds: ReadonlySet<string>): Promise<void> {
  const units = await presentUnits(tx.db)
  const rowsOf = async (fiscalYear: number) =>
    (await agreementsOfYear(tx.db, fiscalYear))
      .filter(({state}) => state !== 'cancelled')
      .flatMap((agreement) => {
        const side = sideKey({...agreement, unitId: units.get(agreement.unitId)?.id ?? agreement.unitId})
        return agreement.indicators.map((row) => ({...row, agreement, key: `${side} ${wordKey(row.name)}`}))
      })
  const before = await rowsOf(year - 1)
  const now = (await rowsOf(year)).filter(({agreement: {unitId}}) => units.get(unitId)?.id === unitId)
  const copies = new Map(now.map((row) => [row.previousId, row]))
  const namesakes = new Map(now.map((row) => [row.key, row]))
  const successors = new Map(before.map(({id, key}) => [id, copies.get(id) ?? namesakes.get(key)]))
  const current = new Set(now.map(({id}) => id))
  for (const {id, parentId} of before) {
    const child = successors.get(id)
    const parent = successors.get(parentId ?? '')
    if (!child || !parent || current.has(child.parentId ?? '')) continue
    if (!draftIds.has(child.agreementId) && !draftIds.has(parent.agreementId)) continue
    const {agreement} = child
    const isOpen = agreement.state === 'draft' && can(tx.ability, 'draft', 'Agreement', agreement)
    if (!isOpen || !isBelow(agreement.level, parent.agreement.level)) continue
    // Mark the child as linked, because after a merger two of last year's indicators can map to it.
    child.parentId = parent.id
    const draft = await draftFor(tx, agreement.id)
    const linked = {...orNotFound(draft.indicators.find((row) => row.id === child.id)), parentId: parent.id}
    await saveDraft(
      tx,
      draft,
      draft.indicators.map((row) => (row.id === child.id ? linked : row)),
    )
    recordHandedOn(tx, agreement, linked)
  }
}
