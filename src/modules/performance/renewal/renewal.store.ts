import {type Ability, can, type Reader, visible} from '#core'
import {
  findExpectedLeaverIds,
  findSuccessorUnit,
  loadOfficialPositionsOnDate,
  loadUnitDirectoryOnDate,
} from '#modules/personnel'
import type {Day} from '#thai'
import {selectAgreementsWithUnitName} from '../agreement/agreement.store.ts'
import {getAgreementPartyLookupDate} from '../agreement/parties.ts'
import {
  type AgreementRenewal,
  type AgreementWithIndicators,
  buildAgreementPartyKey,
  isRenewalOfMergedUnit,
  shouldCopyIndicators,
} from './renewal.ts'

/**
 * Loads a fiscal year's agreements with their indicators. If `ability` is given, only those that the user may draft are
 * included.
 */
export async function loadYearAgreementsWithIndicators(
  db: Reader,
  year: number,
  ability?: Ability,
): Promise<AgreementWithIndicators[]> {
  const all = selectAgreementsWithUnitName(db).where('agreement.fiscalYear', '=', year)
  const query = ability ? all.where(visible(ability, 'draft', 'Agreement', 'agreement')) : all
  const rows = await query.orderBy('agreement.id').execute()
  if (rows.length === 0) return []
  const indicators = await query
    .clearSelect()
    .innerJoin('indicator', 'indicator.agreementId', 'agreement.id')
    .selectAll('indicator')
    .where('indicator.weight', '>', 0)
    .orderBy('indicator.number')
    .execute()
  const byAgreement = Map.groupBy(indicators, ({agreementId}) => agreementId)
  return rows.map((row) => ({...row, indicators: byAgreement.get(row.id) ?? []}))
}

export const listOwnerlessRenewedIndicators = (db: Reader, ability: Ability, indicatorId: string) =>
  db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .select(['indicator.id', 'indicator.agreementId', 'agreement.fiscalYear', 'agreement.unitId'])
    .where('indicator.previousId', '=', indicatorId)
    .where('indicator.ownerOfficialId', 'is', null)
    .where('agreement.state', '<>', 'cancelled')
    .where(visible(ability, 'draft', 'Agreement', 'agreement'))
    .execute()

/**
 * Maps each unit ID to the active unit that now does its work, following any mergers. A unit closed without a successor
 * is omitted.
 */
export async function mapUnitsToSuccessors(db: Reader) {
  const directory = await loadUnitDirectoryOnDate(db)
  const present = new Map(directory)
  for (const id of directory.keys()) {
    let unit = directory.get(id)
    while (unit?.closedOn) unit = directory.get((await findSuccessorUnit(db, unit.id))?.id ?? '')
    if (unit) present.set(id, unit)
    else present.delete(id)
  }
  return present
}

/** The units of those officials who are still in service on a day. */
export async function loadServingOfficialUnits(db: Reader, officialIds: readonly (string | null)[], day: Day) {
  const gone = await findExpectedLeaverIds(db, officialIds, day)
  const ids = [...new Set(officialIds)].flatMap((id) => (id === null || gone.has(id) ? [] : id))
  return new Map(
    (await loadOfficialPositionsOnDate(db, ids, day)).map(({officialId, agencyId}) => [officialId, agencyId]),
  )
}

/**
 * Determines the renewal status of each of last year's agreements. Agreements of merged units come last, after those of
 * their successors.
 */
export async function listAgreementRenewals(
  db: Reader,
  ability: Ability,
  year: number,
  today: Day,
): Promise<AgreementRenewal[]> {
  const sources = (await loadYearAgreementsWithIndicators(db, year - 1, ability)).filter(
    ({state, indicators}) => state !== 'cancelled' && indicators.length > 0,
  )
  if (sources.length === 0) return []
  const existing = await loadYearAgreementsWithIndicators(db, year, ability)
  const bySide = Map.groupBy(existing, buildAgreementPartyKey)
  const units = await mapUnitsToSuccessors(db)
  const staff = await loadServingOfficialUnits(
    db,
    sources.map(({officialId}) => officialId),
    getAgreementPartyLookupDate(year, today),
  )

  /**
   * Finds the official who now heads a work group. No register records the heads of groups, so this looks for a group
   * agreement drafted in the new year for someone other than last year's head. Returns null if there are several.
   */
  function newHeadOf(unitId: string) {
    const ofGroup = (row: AgreementWithIndicators) =>
      row.level === 'group' && row.unitId === unitId && row.state !== 'cancelled'
    const oldHeads = sources.filter(ofGroup).map(({officialId}) => officialId)
    const [only, ...others] = existing.filter((row) => ofGroup(row) && !oldHeads.includes(row.officialId))
    return others.length === 0 ? only?.officialId : null
  }

  function renewalOf(source: AgreementWithIndicators): AgreementRenewal {
    const {id, framework, level} = source
    const unitId = units.get(source.unitId)?.id ?? source.unitId
    const isGone = source.officialId !== null && staff.get(source.officialId) !== unitId
    const newHead = isGone && level === 'group' ? newHeadOf(unitId) : null
    const side = {framework, level, fiscalYear: year, unitId, officialId: newHead ?? source.officialId}
    const own = bySide.get(buildAgreementPartyKey(side)) ?? []
    const target = own.find(({state}) => state !== 'cancelled')
    const renewal = {id, source, side, target}
    if (!units.has(unitId)) return {...renewal, state: 'unitClosed'}
    if (isGone && !newHead) return {...renewal, state: level === 'group' ? 'headGone' : 'makerGone'}
    if (target)
      return {...renewal, state: target.level === level && shouldCopyIndicators(target, renewal) ? 'open' : 'done'}
    return {...renewal, state: own.some((row) => row.unitId === unitId) ? 'cancelled' : 'open'}
  }

  return sources
    .map(renewalOf)
    .filter(({side}) => can(ability, 'draft', 'Agreement', side))
    .sort((a, b) => Number(isRenewalOfMergedUnit(a)) - Number(isRenewalOfMergedUnit(b)))
}

/** Counts last year's agreements that the user has yet to renew, and those already renewed. */
export async function countAgreementRenewals(db: Reader, ability: Ability, year: number, today: Day) {
  const {open = [], done = []} = Object.groupBy(
    await listAgreementRenewals(db, ability, year, today),
    ({state}) => state,
  )
  return {open: open.length, done: done.length}
}
