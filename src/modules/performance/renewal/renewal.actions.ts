import {type Ability, can, type Deps, type Reader, type Tx} from '#core'
import {newId, orNotFound} from '#lib'
import {normaliseForMatching} from '#lib/tables'
import {findExpectedLeaverIds} from '#modules/personnel'
import {type Day, fiscalYearStart} from '#thai'
import {type RowSelection, requireSelectedRows} from '#web'
import {addAgreement, buildRecordedByColumns} from '../agreement/agreement.actions.ts'
import {agreements} from '../agreement/agreement.store.ts'
import {parseAgreementPeriods} from '../agreement/agreement.ts'
import {adaptIndicatorToScaleAndPeriods} from '../agreement/change.actions.ts'
import {createAgreementPartyFinder, getAgreementPartyLookupDate} from '../agreement/parties.ts'
import {normaliseWeights} from '../appraisal/score.ts'
import {isLowerAgreementLevel, recordIndicatorCascaded} from '../cascade/cascade.actions.ts'
import {saveCascadedWeight} from '../cascade/negotiation.store.ts'
import {hundredPercentWeight} from '../decimal.ts'
import {getFrameworkVersion} from '../framework/framework.ts'
import {
  lockAgreementDraft,
  reassignIndicatorOwner,
  saveDraftIndicators,
  saveIndicatorWeights,
  updateDraftIndicator,
} from '../indicator/indicator.actions.ts'
import {indicatorAuditDefinition} from '../indicator/indicator.store.ts'
import {sumIndicatorWeights} from '../indicator/indicator.ts'
import {
  listAgreementRenewals,
  listOwnerlessRenewedIndicators,
  loadServingOfficialUnits,
  loadYearAgreementsWithIndicators,
  mapUnitsToSuccessors,
} from './renewal.store.ts'
import {type AgreementWithIndicators, buildAgreementPartyKey, listIndicatorsNotYetCopied} from './renewal.ts'

const ownerIds = (agreement?: AgreementWithIndicators) => agreement?.indicators.map((row) => row.ownerOfficialId) ?? []

/**
 * Works out which of last year's agreements need a draft for the new year, and which existing drafts need new
 * signatories or indicator owners. Existing drafts can be out of date, because they are made in August and staff move
 * in October.
 */
export async function planAgreementRenewals(deps: Deps, db: Reader, ability: Ability, year: number) {
  const today = deps.clock.today()
  const renewals = await listAgreementRenewals(db, ability, year, today)
  const gone = await findExpectedLeaverIds(
    db,
    renewals.flatMap(({target}) => ownerIds(target)),
    getAgreementPartyLookupDate(year, today),
  )
  const parties = createAgreementPartyFinder(deps, db)
  const ownerOf = await createOwnerFilter(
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
export async function renewAgreements(tx: Tx, deps: Deps, year: number, ticks: RowSelection): Promise<number> {
  const plan = await planAgreementRenewals(deps, tx.db, tx.ability, year)
  const chosen = requireSelectedRows(
    plan.filter(({hasWork}) => hasWork),
    ticks,
  )
  const ownerOf = await createOwnerFilter(
    tx,
    chosen.flatMap(({source}) => ownerIds(source)),
    year,
  )
  const parties = createAgreementPartyFinder(deps, tx.db)
  const draftIds = new Map<string, string>()
  const filledIds = new Set<string>()
  for (const {source, side, target, state, names, owners} of chosen) {
    const key = buildAgreementPartyKey(side)
    if (target && !draftIds.has(key)) {
      const row = await agreements.lockForUpdate(tx, target.id, 'draft', target.version)
      if (Object.keys(names).length > 0) await agreements.change(tx, row, names, 'terms-settled')
      for (const {row, ownerOfficialId} of owners) await updateDraftIndicator(tx, row, {ownerOfficialId})
    }
    // Keep last year's agreed scale and periods, unless the framework itself has changed.
    const rules = getFrameworkVersion(side.framework, year, tx.today)
    const terms =
      rules === getFrameworkVersion(side.framework, year - 1)
        ? {...source, periods: parseAgreementPeriods(source)}
        : rules
    const id = target?.id ?? draftIds.get(key) ?? (await addAgreement(tx, parties, side, terms))
    draftIds.set(key, id)
    if (state !== 'open') continue
    await copyIndicators(tx, source, id, ownerOf)
    filledIds.add(id)
  }
  for (const id of filledIds) await scaleExcessWeights(tx, id)
  await linkCascade(tx, year, new Set(draftIds.values()))
  return draftIds.size
}

/**
 * Makes a departing official's successor the owner of next year's copies of an indicator. Those copies were created
 * without an owner because the official was leaving, so they do not appear in the official's handover list.
 */
export async function assignRenewedIndicatorsToSuccessor(
  tx: Tx,
  indicatorId: string,
  successorId: string,
  reason: string,
): Promise<void> {
  for (const copy of await listOwnerlessRenewedIndicators(tx.db, tx.ability, indicatorId)) {
    const ownerOf = await createOwnerFilter(tx, [successorId], copy.fiscalYear)
    if (ownerOf(successorId, copy.unitId)) await reassignIndicatorOwner(tx, copy, successorId, reason)
  }
}

/**
 * Returns a function that keeps an indicator's owner for the new year, or gives null if the owner has left the service
 * or the agreement's agency.
 */
async function createOwnerFilter({db, today}: {db: Reader; today: Day}, ids: readonly (string | null)[], year: number) {
  const before = await loadServingOfficialUnits(db, ids, fiscalYearStart(year - 1))
  const now = await loadServingOfficialUnits(db, ids, getAgreementPartyLookupDate(year, today))
  const units = await mapUnitsToSuccessors(db)
  return (id: string | null, unitId: string) => {
    if (id === null || !now.has(id)) return null
    const isWithin = (staff: typeof now) => units.get(staff.get(id) ?? '')?.officeId === units.get(unitId)?.officeId
    return isWithin(before) && !isWithin(now) ? null : id
  }
}

/** Copies last year's indicators into a draft agreement, skipping those that it already has. */
async function copyIndicators(
  tx: Tx,
  source: AgreementWithIndicators,
  id: string,
  ownerOf: Awaited<ReturnType<typeof createOwnerFilter>>,
) {
  const draft = await lockAgreementDraft(tx, id)
  const {agreement} = draft
  const copies = listIndicatorsNotYetCopied(draft.indicators, source.indicators).map((row) => ({
    ...adaptIndicatorToScaleAndPeriods(row, source.scale, agreement.scale, parseAgreementPeriods(agreement)),
    id: newId(),
    agreementId: id,
    parentId: null,
    previousId: row.id,
    ownerOfficialId: ownerOf(row.ownerOfficialId, agreement.unitId),
    ...buildRecordedByColumns(tx),
  }))
  await saveDraftIndicators(tx, draft, [...draft.indicators, ...copies])
  for (const row of copies)
    agreements.tell(tx, agreement, 'indicator-added', {after: indicatorAuditDefinition.fieldsOf(row)})
}

/** Scales a draft's weights down to 100 in proportion, if the indicators of merged units have pushed them over it. */
async function scaleExcessWeights(tx: Tx, id: string): Promise<void> {
  const draft = await lockAgreementDraft(tx, id)
  if (sumIndicatorWeights(draft.indicators) > hundredPercentWeight)
    await saveIndicatorWeights(tx, draft, normaliseWeights(draft.indicators.map(({weight}) => weight)))
}

/**
 * Links the new year's indicators to their parent indicators, copying last year's links. This works whether the
 * superior's or the subordinate's agreement was renewed first.
 */
async function linkCascade(tx: Tx, year: number, draftIds: ReadonlySet<string>): Promise<void> {
  const units = await mapUnitsToSuccessors(tx.db)
  const rowsOf = async (fiscalYear: number) =>
    (await loadYearAgreementsWithIndicators(tx.db, fiscalYear))
      .filter(({state}) => state !== 'cancelled')
      .flatMap((agreement) => {
        const side = buildAgreementPartyKey({...agreement, unitId: units.get(agreement.unitId)?.id ?? agreement.unitId})
        return agreement.indicators.map((row) => ({
          ...row,
          agreement,
          key: `${side} ${normaliseForMatching(row.name)}`,
        }))
      })
  const before = await rowsOf(year - 1)
  const now = (await rowsOf(year)).filter(({agreement: {unitId}}) => units.get(unitId)?.id === unitId)
  const copies = new Map(now.map((row) => [row.previousId, row]))
  const namesakes = new Map(now.map((row) => [row.key, row]))
  const successors = new Map(before.map(({id, key}) => [id, copies.get(id) ?? namesakes.get(key)]))
  const current = new Set(now.map(({id}) => id))
  for (const {id, parentId, weight} of before) {
    const child = successors.get(id)
    const parent = successors.get(parentId ?? '')
    if (!child || !parent || current.has(child.parentId ?? '')) continue
    if (!draftIds.has(child.agreementId) && !draftIds.has(parent.agreementId)) continue
    const {agreement} = child
    const isOpen = agreement.state === 'draft' && can(tx.ability, 'draft', 'Agreement', agreement)
    if (!isOpen || !isLowerAgreementLevel(agreement.level, parent.agreement.level)) continue
    // Set the parent in memory too, so that the indicator is not linked twice. After two units merge, two of last
    // year's indicators can correspond to the same new indicator.
    child.parentId = parent.id
    const draft = await lockAgreementDraft(tx, agreement.id)
    const linked = {...orNotFound(draft.indicators.find((row) => row.id === child.id)), parentId: parent.id}
    await saveDraftIndicators(
      tx,
      draft,
      draft.indicators.map((row) => (row.id === child.id ? linked : row)),
    )
    // Last year's weight is the requested one, so that the signers see it if the agency changes or omits the indicator.
    await saveCascadedWeight(tx.db, agreement.id, parent.id, weight || linked.weight)
    recordIndicatorCascaded(tx, agreement, linked)
  }
}
