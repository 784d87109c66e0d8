import {type Caller, can, type Deps, type Translate} from '#core'
import {forbidden, notFound, orNotFound, sumCounts} from '#lib'
import {serveList} from '#services/lists'
import {listPhoneNumbers} from '#thai'
import {type Ctx, field, formGroup, pageHead, type Routes, show, translatorFor, withQuery} from '#web'
import {loadEnteredOfficialCounts} from '../official/entered.store.ts'
import {isDepartedStatus} from '../official/official-status.ts'
import {findVisibleUnit, unitRows} from '../unit/unit.store.ts'
import {isSubunitWithinOffice} from '../unit/unit.ts'
import type {DirectoryUnit} from '../unit/unit-directory.ts'
import {listDirectoryTabs, loadDirectoryUnits, staffDirectoryList} from './staff-directory.list.ts'
import {canReadStaffDirectory, organisationChartPath, staffDirectoryPath, unitPhonePath} from './staff-directory.ts'
import {unitHeadList} from './unit-head.list.ts'
import {loadUnitHeads, type UnitHead} from './unit-head.store.ts'

type ChartNode = {
  name: string
  href: string
  head: UnitHead['head']
  /** Why no head is named. A work group need not have one. */
  noHead: string | null
  count: number
  phone: string | null
  change: string | null
  below: ChartNode[]
}

/** Builds the organisation chart along reporting lines. Each unit's count includes the staff of the units below it. */
async function chartPage({db, clock}: Deps, caller: Caller, t: Translate) {
  const {units} = await loadDirectoryUnits(db, caller)
  const heads = await loadUnitHeads(db, clock.today())
  const {byUnit} = await loadEnteredOfficialCounts(db, clock.today())
  const reporting = Map.groupBy(units, ({reportsToId}) => reportsToId)
  function boxOf(unit: DirectoryUnit): ChartNode {
    const below = (reporting.get(unit.id) ?? []).map(boxOf)
    const own = (byUnit.get(unit.id) ?? []).filter(({status}) => !isDepartedStatus(status))
    const {head = null, state = 'unrecorded'} = heads.get(unit.id) ?? {}
    const isExplained = !head && (state !== 'unrecorded' || !isSubunitWithinOffice(unit))
    return {
      name: unit.name,
      href: withQuery(staffDirectoryPath, {unit: unit.id}),
      head,
      noHead: isExplained ? t(`staffDirectory.heads.state.${state}`) : null,
      count: sumCounts([...own.map(({officials}) => officials), ...below.map(({count}) => count)]),
      phone: unit.phone ?? null,
      change: can(caller.ability, 'setPhone', 'Unit', unit) ? unitPhonePath(unit.id) : null,
      below,
    }
  }
  return {
    ...pageHead(t('staffDirectory.title')),
    tabs: listDirectoryTabs(organisationChartPath, t),
    provinces: (reporting.get(null) ?? []).map(boxOf),
  }
}

const isMobile = (number: string): boolean => /^0[689]\d{8}$/.test(number)

export function staffDirectoryRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, staffDirectoryList)
  serveList(router, deps, unitHeadList)
  router.get(organisationChartPath, async (ctx) =>
    show(ctx, deps, 'personnel/staff-directory/chart', await chartPage(deps, allowedCaller(ctx), translatorFor(ctx))),
  )
  formGroup(router, deps, {
    messages: 'staffDirectory',
    above: (_, t) => [{label: t('staffDirectory.chart'), href: organisationChartPath}],
  })('phone', {
    path: unitPhonePath(':id'),
    async load(ctx: Ctx) {
      const {ability} = ctx.state.caller
      const unit = orNotFound(await findVisibleUnit(deps.db, ability, String(ctx.params.id)))
      if (!can(ability, 'setPhone', 'Unit', unit)) throw forbidden()
      return unit
    },
    fields: {phone: field.text(60, {kind: 'tel', width: 'medium', optional: true, help: true})},
    values: (unit) => unit,
    version: (unit) => unit.version,
    lead: ({name}) => ({name}),
    questions: (_, {phone}) => (listPhoneNumbers(phone ?? '').some(isMobile) ? [{key: 'staffDirectory.mobile'}] : []),
    async run(tx, {id}, input, {version}) {
      const unit = await unitRows.locked(tx, id, version)
      tx.require('setPhone', 'Unit', unit)
      await unitRows.change(tx, unit, input, 'corrected', {unitId: id})
    },
  })
}

function allowedCaller({state: {caller}}: Ctx) {
  if (!canReadStaffDirectory(caller.ability, caller.actor)) throw notFound()
  return caller
}
