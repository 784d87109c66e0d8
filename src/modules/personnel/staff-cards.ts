// The cards of a unit's staff and vacancies. As their lists do, both cover all units that belong to the unit.
import {can} from '#core'
import {sumCounts} from '#lib'
import {buildNoDataCard, buildOverviewCard} from '#services/briefing'
import {formatNumber} from '#thai'
import {withQuery} from '#web'
import {officialsPath} from './official/official.ts'
import {positionsPath} from './position/position.ts'
import {countPositions} from './position/position-list.store.ts'
import {parsePositionListRequest} from './position/read-positions.ts'
import {allUnits} from './unit/unit.store.ts'
import {collectUnitSubtree} from './unit/unit.ts'
import type {UnitCardsLoader, UnitCardsReader} from './unit/unit-cards.ts'
import {countVisibleStaff} from './unit/unit-list.ts'

/** A reader whose role covers only some of the units gets their figure, and is told so. */
const buildScopeNote = (seen: string[], all: string[], {t}: UnitCardsReader) =>
  seen.length < all.length ? {label: t('unitCard.partly'), href: null} : null

async function buildStaffCard(unitId: string, unitIds: string[], reader: UnitCardsReader) {
  const {deps, ability, t} = reader
  const people = await countVisibleStaff(deps, ability)
  const seen = unitIds.filter((id) => people?.has(id))
  if (seen.length === 0) return []
  const heading = {id: 'staff', title: t('unitCard.staff.title'), href: withQuery(officialsPath, {unit: unitId})}
  const count = sumCounts(seen.map((id) => people?.get(id) ?? 0))
  if (count === 0) return buildNoDataCard(heading, t('unitCard.staff.none'), t)
  const note = buildScopeNote(seen, unitIds, reader)
  return buildOverviewCard({...heading, figure: formatNumber(count), unit: t('unitCard.staff.unit'), note})
}

async function buildVacancyCard(unitId: string, unitIds: string[], reader: UnitCardsReader) {
  const {deps, ability, t} = reader
  const seen = unitIds.filter((id) => can(ability, 'read', 'Position', {unitId: id}))
  if (seen.length === 0) return []
  const count = async (query: Record<string, string>) =>
    countPositions(deps.db, ability, (await parsePositionListRequest(deps, query)).asks)
  const vacant = {unit: unitId, state: 'vacant'}
  const heading = {id: 'vacancies', title: t('unitCard.vacancies.title'), href: withQuery(positionsPath, vacant)}
  const total = await count({unit: unitId})
  if (total === 0) return buildNoDataCard(heading, t('unitCard.vacancies.none'), t)
  return buildOverviewCard({
    ...heading,
    figure: formatNumber(await count(vacant)),
    unit: t('unitCard.vacancies.unit', {count: total}),
    note: buildScopeNote(seen, unitIds, reader),
  })
}

export const loadStaffCards: UnitCardsLoader = async ({unit}, reader) => {
  if (unit.closedOn !== null) return []
  const unitIds = [...collectUnitSubtree(await allUnits(reader.deps.db), unit.id, 'belongs-to')]
  return [await buildStaffCard(unit.id, unitIds, reader), await buildVacancyCard(unit.id, unitIds, reader)].flat()
}
