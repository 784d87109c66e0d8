import {can, type Deps} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {listRoutes} from '#services/lists'
import {phonesIn} from '#thai'
import {type Ctx, field, formGroup, queryOf, type Routes, show, translatorFor, withQuery} from '#web'
import {readFilter} from '../official/list/list.ts'
import {unitRows, visibleUnit} from '../unit/unit.store.ts'
import {unitFilter} from '../unit/unit-filter.ts'
import {chartPage, staffDirectoryPage, unitsFor} from './staff-directory.page.ts'
import {chartPath, readsStaffDirectory, staffDirectoryPath, unitPhonePath} from './staff-directory.ts'

const isMobile = (number: string): boolean => /^0[689]\d{8}$/.test(number)

export function staffDirectoryRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: staffDirectoryPath,
    view: 'personnel/staff-directory/index',
    page: (ctx) => staffDirectoryPage(deps.db, allowedCaller(ctx), queryOf(ctx), translatorFor(ctx)),
    async filters(ctx) {
      const {units} = await unitsFor(deps.db, allowedCaller(ctx))
      const {text, unit} = readFilter(queryOf(ctx))
      return {
        list: translatorFor(ctx)('staffDirectory.title'),
        back: withQuery(staffDirectoryPath, {q: text, unit}),
        chosen: {unit},
        count: unit === '' ? 0 : 1,
        keep: text === '' ? [] : [{name: 'q', value: text}],
        filters: [unitFilter(new Map(units.map((each) => [each.id, each])))],
      }
    },
  })
  router.get(chartPath, async (ctx) =>
    show(
      ctx,
      deps,
      'personnel/staff-directory/chart',
      await chartPage(deps.db, allowedCaller(ctx), translatorFor(ctx)),
    ),
  )
  formGroup(router, deps, {
    messages: 'staffDirectory',
    above: (_, t) => [{label: t('staffDirectory.chart'), href: chartPath}],
  })('phone', {
    path: unitPhonePath(':id'),
    async load(ctx: Ctx) {
      const {ability} = ctx.state.caller
      const unit = orNotFound(await visibleUnit(deps.db, ability, String(ctx.params.id)))
      if (!can(ability, 'setPhone', 'Unit', unit)) throw forbidden()
      return unit
    },
    fields: {phone: field.text(60, {kind: 'tel', width: 'medium', optional: true, help: true})},
    values: (unit) => unit,
    version: (unit) => unit.version,
    lead: ({name}) => ({name}),
    questions: (_, {phone}) => (phonesIn(phone ?? '').some(isMobile) ? [{key: 'staffDirectory.mobile'}] : []),
    async run(tx, {id}, input, {version}) {
      const unit = await unitRows.locked(tx, id, version)
      tx.require('setPhone', 'Unit', unit)
      await unitRows.change(tx, unit, input, 'corrected', {unitId: id})
    },
  })
}

function allowedCaller({state: {caller}}: Ctx) {
  if (!readsStaffDirectory(caller.ability, caller.actor)) throw notFound()
  return caller
}
