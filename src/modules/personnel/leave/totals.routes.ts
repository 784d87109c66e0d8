import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, idsOf, notFound} from '#lib'
import {receiving, sendExample, tableUpload} from '#services/imports'
import {listRoutes} from '#services/lists'
import {holidayCalendar} from '#services/settings'
import {addMonths, fullName, isDay, yearOf} from '#thai'
import {type Ctx, field, formGroup, pageHead, type Routes, readerOf, withQuery} from '#web'
import {unitDirectory} from '../unit/unit-directory.ts'
import type {Period} from './days.ts'
import {leaveInHalfYear, makersOf, statementsOf} from './half-year.store.ts'
import {totalOf} from './leave.store.ts'
import {halfYearOf, leaveOfPath, leavesPath, leaveTotalsPath} from './leave.ts'
import {leaveTabs, seesOthers} from './overview.page.ts'
import {personOf} from './overview.routes.ts'
import {halfYearColumns as columns, filterOf, officeOptions, peopleShown, peopleTable} from './people.page.ts'
import {peopleOf, peopleWithTotalAndForms} from './person.store.ts'
import {halfYearOfPerson, postingIn} from './person.ts'
import {
  endsYear,
  everyOffice,
  mostTotals,
  partColumns,
  putTotal,
  stateComplete,
  totalFields,
  totalsForm,
  totalValues,
} from './totals.actions.ts'

const base = leaveTotalsPath(':half')

const above = ({from, to}: Period, t: Translate) => [
  {label: t('leave.many'), href: leavesPath},
  {label: t('leaveTotal.title', {from, to}), href: leaveTotalsPath(from)},
]

function halfOf(ctx: Ctx): Period {
  const {half = ''} = ctx.params
  const isHalf = isDay(half) && yearOf(half) >= 2000 && yearOf(half) < 2200 && halfYearOf(half).from === half
  if (!isHalf || !seesOthers(ctx.state.caller.ability)) throw notFound()
  return halfYearOf(half)
}

function halfToRecord(ctx: Ctx): Period {
  const half = halfOf(ctx)
  if (!canSome(ctx.state.caller.ability, 'record', 'OfficialLeave')) throw forbidden()
  return half
}

async function officesFor({db}: Deps, ctx: Ctx, action: 'read' | 'record') {
  const {ability} = ctx.state.caller
  // Include agencies closed since the half-year began: a merged agency remains responsible for its last half-year's
  // leave, although its staff are listed under its successor.
  const since = action === 'record' ? halfOf(ctx).from : undefined
  return officeOptions(await unitDirectory(db), (unit) => can(ability, action, 'OfficialLeave', unit), since)
}

async function totalsPage(deps: Deps, ctx: Ctx) {
  const half = halfOf(ctx)
  const reader = readerOf(ctx, deps)
  const {ability, today, t} = reader
  const path = leaveTotalsPath(half.from)
  const rows = await peopleShown(deps.db, ctx)
  const calendar = await holidayCalendar(deps.db)
  const people = await peopleOf(deps.db, idsOf(rows))
  const hrefOf = ({id, unitId}: {id: string; unitId: string}) =>
    can(ability, 'record', 'OfficialLeave', {id, unitId}) ? `${path}/officials/${id}` : leaveOfPath(id)
  const items = rows.map(({id, unitId, name, under}) => ({
    id,
    name,
    under,
    href: hrefOf({id, unitId}),
    figures: halfYearOfPerson(people.get(id)!, half, calendar),
  }))
  const withBoth = await peopleWithTotalAndForms(deps.db, ability, half)
  const figures = await leaveInHalfYear(deps.db, withBoth, half)
  function noticeOf(what: 'contradictions' | 'laterForms', tone: string, key: string) {
    const items = withBoth
      .filter(({id}) => figures.get(id)?.[what])
      .map((row) => ({text: fullName(row), href: hrefOf(row)}))
    return items.length > 0 ? {tone, title: t(key), text: null, items} : null
  }
  const offices = await officesFor(deps, ctx, 'read')
  const stated = new Map((await statementsOf(deps.db, half.from)).map((row) => [row.unitId, makersOf(row)]))
  const makers = [...(await peopleOf(deps.db, [...stated.values()].flat())).values()]
  const directory = await unitDirectory(deps.db)
  function statedText({value, label}: (typeof offices)[number]) {
    const maker = makers.find(
      (each) =>
        stated.get(value)?.includes(each.id) && directory.get(postingIn(each, half)?.unitId ?? '')?.officeId === value,
    )
    return maker ? t('leaveTotal.exceptMaker', {label, name: maker.name}) : label
  }
  const step = (months: number) => withQuery(leaveTotalsPath(addMonths(half.from, months)), filterOf(ctx))
  const records = canSome(ability, 'record', 'OfficialLeave')
  return {
    ...peopleTable(ctx, {path, messages: 'leaveTotal.column', columns}, items, offices, reader),
    ...pageHead(t('leaveTotal.title', half), {label: t('leave.many'), href: leavesPath}),
    lead: t('leaveTotal.lead'),
    tabs: leaveTabs('totals', today, t),
    notice: noticeOf('contradictions', 'attention', 'leaveTotal.differing'),
    later: noticeOf('laterForms', 'info', 'leaveTotal.later.title'),
    send: records ? `${path}/import` : null,
    menu: [
      ...(records ? [{label: t('leaveTotal.form.statement.title'), href: `${path}/statement`, icon: 'check'}] : []),
      {label: t('leaveTotal.previous'), href: step(-6), icon: 'chevron-left'},
      {label: t('leaveTotal.next'), href: step(6), icon: 'chevron-right'},
    ],
    complete: offices
      .filter(({value}) => stated.has(value))
      .map(statedText)
      .join(' · '),
  }
}

export function totalsRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: base, view: 'personnel/leave/totals', page: (ctx) => totalsPage(deps, ctx)})
  const form = formGroup(router, deps, {messages: 'leaveTotal', load: halfToRecord, above})
  form('import', {
    path: `${base}/import`,
    fields: {file: tableUpload('leaveTotal.field.file', mostTotals)},
    view: 'table-upload',
    ...receiving(deps, 'leave-totals', ({from}: Period) => ({halfYear: from})),
  })
  router.get(`${base}/import/example.xlsx`, (ctx) => {
    const {from, to} = halfToRecord(ctx)
    const shown = totalsForm(from).columns.filter((each) => each.field !== 'surname' && !partColumns.includes(each))
    return sendExample(ctx, 'leaveTotal.one', shown, undefined, {period: {from, to}})
  })
  form('statement', {
    path: `${base}/statement`,
    fields: {unitId: field.reference(), withdraw: field.checkbox()},
    async widgets(_, t, ctx) {
      const offices = await officesFor(deps, ctx, 'record')
      const all = offices.length > 1 ? [{value: everyOffice, label: t('leaveTotal.everyOffice')}] : []
      return {unitId: {options: [...all, ...offices]}}
    },
    async suggest(_, ctx) {
      const [only, other] = await officesFor(deps, ctx, 'record')
      return other ? null : {unitId: only?.value}
    },
    run: (tx, {from}, input) => stateComplete(tx, from, input),
  })
  form('total', {
    path: `${base}/officials/:official`,
    async load(ctx: Ctx) {
      const half = halfToRecord(ctx)
      const person = await personOf(ctx, deps)
      if (!can(ctx.state.caller.ability, 'record', 'OfficialLeave', person)) throw forbidden()
      const {contradictions = [], laterForms = []} = halfYearOfPerson(person, half, await holidayCalendar(deps.db))
      return {...half, person, contradictions, laterForms, total: await totalOf(deps.db, person.id, half.from)}
    },
    fields: totalFields,
    adapt: ({from}) => (endsYear(from) ? {} : {vacationLeft: null}),
    values: ({total}) => total && totalValues(total),
    version: ({total}) => total?.version ?? 0,
    lead({person, from, to, contradictions, laterForms}, t) {
      const differences = [
        ...contradictions.map((each) => t('leaveTotal.contradiction', {from, to, ...each})),
        ...laterForms.map((each) => t('leaveTotal.later.question', each)),
      ].join(' ')
      return {name: person.name, from, to, differences}
    },
    run: (tx, {person, from}, input, {version}) =>
      putTotal(tx, {officialId: person.id, halfYearFrom: from}, input, version),
  })
}
