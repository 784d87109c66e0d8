import {canSome, type Deps, withEvents} from '#core'
import {forbidden, notFound, pluckIds} from '#lib'
import {
  buildCheckboxListPage,
  bulkSelectionFields,
  type Ctx,
  checkboxListPageSize,
  type FormViewContext,
  formGroup,
  type PageRouteRegistrar,
  pageHead,
  parseQueryParams,
  readPageOffset,
  requireSelectedRows,
  toRowSelection,
  translatorFor,
  validateRowSelection,
} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {alertColumnHeadings, alertRows} from './alert.page.ts'
import {alertsToAcknowledge, canReadAlerts, listReadableAlerts} from './alert.store.ts'
import {alertsPath} from './alert.ts'

const alerts = withEvents('alert', {subject: 'Alert', event: 'alerts.alert', own: []})

const acknowledgedPath = `${alertsPath}?show=acknowledged`

async function alertsPage(ctx: Ctx, deps: Deps, shown: FormViewContext) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const isOpen =
    readFilters(parseQueryParams(ctx), {show: choiceFilter(['open', 'acknowledged'])}).show !== 'acknowledged'
  const before = readPageOffset(ctx)
  const all = await listReadableAlerts(deps, caller.ability, {isOpen})
  const own = isOpen ? pluckIds(await alertsToAcknowledge(deps, caller)) : []
  const rows = await alertRows(deps, all.slice(before, before + checkboxListPageSize + 1), lang)
  const tabs = [
    {label: t('alert.open'), href: alertsPath, current: isOpen},
    {label: t('alert.acknowledged'), href: acknowledgedPath, current: !isOpen},
  ]
  const place = {
    ...pageHead(t('alert.many')),
    lead: t('alert.lead'),
    address: isOpen ? alertsPath : acknowledgedPath,
    tabs: [{label: t('alert.column.state'), tabs}],
    heads: alertColumnHeadings,
    none: t('alert.none'),
    act: {verb: t('alert.acknowledge'), total: own.length},
  }
  const tickable = rows.map((row) => ({...row, id: own.includes(row.id) ? row.id : null}))
  return buildCheckboxListPage(place, tickable, before, shown, t)
}

export const alertRoutes: PageRouteRegistrar = (router, deps) => {
  formGroup(router, deps, {messages: 'alert', back: () => alertsPath})('acknowledge', {
    path: alertsPath,
    load({method, state: {caller}}: Ctx) {
      if (!canReadAlerts(caller.ability)) throw notFound()
      if (method === 'POST' && !canSome(caller.ability, 'acknowledge', 'Alert')) throw forbidden()
    },
    fields: bulkSelectionFields,
    view: 'ticks',
    model: (_, shown, ctx) => alertsPage(ctx, deps, shown),
    check: validateRowSelection,
    async run(tx, _, input) {
      const ticked = requireSelectedRows(
        await alertsToAcknowledge({...deps, db: tx.db}, tx.caller),
        toRowSelection(input),
      )
      const acknowledged = {acknowledgedOn: tx.today, acknowledgedByName: tx.actor.name}
      for (const alert of ticked) await alerts.change(tx, alert, acknowledged, 'acknowledged')
    },
    flash: 'alert.acknowledged',
  })
}
