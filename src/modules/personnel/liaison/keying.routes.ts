// Pages that list what must be retyped into the external personnel systems DPIS and SEIS. They list orders, the lines
// of one order, and mismatches for which Mukda has the correct value.

import {type Action, can, canSome, type Deps, type Subject, type Translate} from '#core'
import {notFound} from '#lib'
import {sendSpreadsheetExport, serveList} from '#services/lists'
import {fullName} from '#thai'
import {
  buildCheckboxListPage,
  bulkSelectionFields,
  type Ctx,
  checkboxListPageSize,
  type FormViewContext,
  formGroup,
  parseQueryParams,
  type Routes,
  readPageOffset,
  toRowSelection,
  translatorFor,
  validateRowSelection,
} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {officialPath} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {officialsByIds, orders} from '../order/order.store.ts'
import {formatOrderNumber, orderPath, statusAfterOrderAction} from '../order/order.ts'
import {formatNewPosition} from '../order/paper/paper.text.ts'
import {findReinstatementIds, formatOrderKind} from '../order/reinstatement.ts'
import {formatRenewalContractNumber} from '../order/renewal/renewal.ts'
import type {OrderLineTable} from '../order/tables.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {countDifferences, loadComparedSystemNames, selectDifferences} from './comparison.store.ts'
import {isComparedField, readComparedRegisterValue} from './comparison.ts'
import {toggleDifferencesEnteredExternally} from './difference.actions.ts'
import {buildComparisonDifferenceRow, formatNameAndDateByline, type LiaisonDisplayContext} from './difference.page.ts'
import {
  type KeyingView,
  keyingViews,
  listLinesForExternalEntry,
  toggleOrderLinesEnteredExternally,
} from './keying.actions.ts'
import {keyingList} from './keying.list.ts'
import {buildKeyingSheet} from './keying.sheet.ts'
import {
  differencesExternalEntryPath,
  externalEntryPath,
  liaisonCrumb,
  liaisonSectionHeader,
  orderExternalEntryPath,
} from './liaison.ts'

const viewOf = (ctx: Ctx): KeyingView =>
  readFilters(parseQueryParams(ctx), {view: choiceFilter(keyingViews)}).view ?? 'toKey'

export function externalEntryRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<KeyingView>(router, deps, {messages: 'liaison.keying'})
  const list = <S extends Subject>(path: string, action: Action<S>, subject: S) => ({
    path,
    load(ctx: Ctx) {
      if (!canSome(ctx.state.caller.ability, action, subject)) throw notFound()
      return viewOf(ctx)
    },
    fields: bulkSelectionFields,
    view: 'ticks',
    check: validateRowSelection,
    redirect: (_: unknown, view: KeyingView, ctx: Ctx) => `${path.replace(':id', String(ctx.params.id))}?view=${view}`,
    flash: (count: unknown, view: KeyingView) => ({key: `liaison.keying.said.${view}`, values: {count: Number(count)}}),
  })
  serveList(router, deps, keyingList)
  router.get(`${orderExternalEntryPath(':id')}/export.xlsx`, async (ctx) => {
    const lines = {order: await requireOrder(ctx, deps), view: viewOf(ctx)}
    await sendSpreadsheetExport(ctx, deps, await buildKeyingSheet(deps, ctx.state.caller, lines, translatorFor(ctx)))
  })
  form('lines', {
    ...list(orderExternalEntryPath(':id'), 'draft', 'Order'),
    model: (_, shown, ctx) => linesPage(ctx, deps, shown),
    run: (tx, view, input, {param}) => toggleOrderLinesEnteredExternally(tx, param('id'), view, toRowSelection(input)),
  })
  form('differences', {
    ...list(differencesExternalEntryPath, 'edit', 'Comparison'),
    model: (_, shown, ctx) => differencesPage(ctx, deps, shown),
    run: (tx, view, input) => toggleDifferencesEnteredExternally(tx, view, toRowSelection(input)),
  })
}

function listPlace(ctx: Ctx, path: string, total: number, t: Translate) {
  const view = viewOf(ctx)
  const tabs = keyingViews.map((each) => ({
    label: t(`comparison.state.${each}`),
    href: `${path}?view=${each}`,
    current: each === view,
  }))
  return {
    address: `${path}?view=${view}`,
    tabs: [{label: t('comparison.field.state'), tabs}],
    none: t(`liaison.keying.none.${view}`),
    act: {verb: t(`liaison.keying.verb.${view}`), total},
  }
}

function inSection(ctx: Ctx, path: string, total: number, t: Translate) {
  const {tabs, tabsLabel, ...section} = liaisonSectionHeader(ctx.state.caller.ability, path, t)
  const place = listPlace(ctx, path, total, t)
  return {...section, ...place, tabs: [{label: tabsLabel, tabs}, ...place.tabs]}
}

/** @throws Refusal not-found */
async function requireOrder(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const order = await orders.one(deps.db, ability, String(ctx.params.id))
  if (!order || !can(ability, 'draft', 'Order', order)) throw notFound()
  return order
}

const lineText = (
  line: OrderLineTable,
  row: OfficialRow | undefined,
  seesPay: boolean,
  {directory, t}: LiaisonDisplayContext,
) =>
  [
    formatNewPosition(line, row ?? {}),
    line.toPositionNumber && t('order.changeOf.post', {number: line.toPositionNumber}),
    directory.get(line.toUnitId ?? '')?.label,
    line.toDepartment,
    line.otherOffice,
    formatRenewalContractNumber(line, t),
    line.toSalary !== null && (seesPay ? t('order.changeOf.salary', {salary: line.toSalary}) : t('order.hiddenSalary')),
    line.untilOn && t('order.changeOf.until', {day: line.untilOn}),
    statusAfterOrderAction[line.action],
  ]
    .filter(Boolean)
    .join(' · ')

async function linesPage(ctx: Ctx, deps: Deps, shown: FormViewContext) {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const before = readPageOffset(ctx)
  const view = viewOf(ctx)
  const order = await requireOrder(ctx, deps)
  const all = (await listLinesForExternalEntry(deps.db, [order], view))[0]?.lines ?? []
  const rows = all.slice(before, before + checkboxListPageSize + 1)
  const people = await officialsByIds(
    deps.db,
    rows.map(({officialId}) => officialId),
  )
  const locale = {directory: await unitDirectory(deps.db), lang: ctx.state.lang, t}
  const number = formatOrderNumber(order) ?? ''
  const {issuer, subject, effectiveOn} = order
  const place = {
    ...listPlace(ctx, orderExternalEntryPath(order.id), all.length, t),
    title: t('liaison.keying.title', {number}),
    export:
      all.length > 0 ? {href: `${orderExternalEntryPath(order.id)}/export.xlsx?view=${view}`, count: all.length} : null,
    crumbs: [
      {...liaisonCrumb(t), href: externalEntryPath},
      {label: number ? `${subject} (${number})` : subject, href: orderPath(order.id)},
      {label: t('comparison.state.toKey'), href: null},
    ],
    lead: t('liaison.keying.lead', {issuer, number, subject, effectiveOn, orderedOn: order.orderedOn ?? effectiveOn}),
    heads: [
      'comparison.field.name',
      'liaison.keying.kind',
      'liaison.keying.what',
      ...(view === 'keyed' ? ['comparison.field.by'] : []),
    ],
  }
  const reinstatements = await findReinstatementIds(deps.db, [order])
  const items = rows.map(({id, officialId, line, tick}) => {
    const row = people.get(officialId)
    const isSeen = row !== undefined && can(ability, 'read', 'Official', row, 'salary')
    const by = formatNameAndDateByline(tick?.keyedByName ?? null, tick?.keyedOn ?? null, t)
    return {
      id,
      name: row ? fullName(row) : '',
      href: isSeen ? officialPath(officialId) : null,
      under: tick?.stale ? t('liaison.keying.stale', {by}) : null,
      cells: [
        line ? formatOrderKind(line.action, reinstatements.has(line.id), t) : t('order.kind.cancel'),
        line ? lineText(line, row, isSeen, locale) : t('liaison.keying.takeOut'),
        ...(view === 'keyed' ? [by] : []),
      ],
    }
  })
  return buildCheckboxListPage(place, items, before, shown, t)
}

async function differencesPage(ctx: Ctx, deps: Deps, shown: FormViewContext) {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const before = readPageOffset(ctx)
  const state = viewOf(ctx)
  const rows = await selectDifferences(deps.db, ability, {state})
    .limit(checkboxListPageSize + 1)
    .offset(before)
    .execute()
  const total = (await countDifferences(deps.db, ability, {state})).reduce((sum, {count}) => sum + count, 0)
  const people = await officialsByIds(
    deps.db,
    rows.flatMap(({officialId}) => officialId ?? []),
  )
  const systems = await loadComparedSystemNames(
    deps.db,
    rows.map(({comparisonId}) => comparisonId),
  )
  const locale = {directory: await unitDirectory(deps.db), lang: ctx.state.lang, t}
  const place = {
    ...inSection(ctx, differencesExternalEntryPath, total, t),
    lead: t('liaison.keying.differencesLead'),
    heads: ['name', 'about', 'ours', 'theirs', 'system', 'by'].map((each) => `comparison.field.${each}`),
  }
  const items = rows.map((row) => {
    const file = people.get(row.officialId ?? '')
    // If the value still has to be typed into the external system, show what the personnel file says now. The file may
    // have changed since the two systems were compared.
    const isNow = state === 'toKey' && file !== undefined && can(ability, 'export', 'Official', file)
    const {cells, ...who} = buildComparisonDifferenceRow(
      isNow && isComparedField(row.about) ? {...row, ours: readComparedRegisterValue(file, row.about)} : row,
      locale,
    )
    return {
      ...who,
      cells: [
        ...cells,
        systems.get(row.comparisonId) ?? '',
        formatNameAndDateByline(row.settledByName, row.settledOn, t),
      ],
    }
  })
  return buildCheckboxListPage(place, items, before, shown, t)
}
