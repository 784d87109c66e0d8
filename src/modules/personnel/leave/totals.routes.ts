import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, notFound, pluckIds} from '#lib'
import {buildImportFormOptions, sendExampleWorkbook, tableUploadField} from '#services/imports'
import {listRoutes} from '#services/lists'
import {holidayCalendar} from '#services/settings'
import {addMonths, fullName, isDay, yearOf} from '#thai'
import {type Ctx, field, formGroup, getPageViewerContext, pageHead, type Routes, withQuery} from '#web'
import {unitDirectory} from '../unit/unit-directory.ts'
import type {LeaveDateRange} from './days.ts'
import {listLeaveCompletenessDeclarations, loadHalfYearLeave, parseLeaveStatementAuthorIds} from './half-year.store.ts'
import {requireOfficialLeaveProfile} from './leave.read.ts'
import {findLeaveTotal} from './leave.store.ts'
import {findFiscalHalfYear, leavesPath, leaveTotalsPath, officialLeavePath} from './leave.ts'
import {canSeeOthersLeave, leaveTabs} from './overview.page.ts'
import {
  buildLeavePeopleTable,
  halfYearLeaveColumns,
  leaveAgencyOptions,
  loadLeavePeoplePage,
  parseLeavePeopleFilter,
} from './people.page.ts'
import {loadOfficialLeaveProfiles, selectOfficialsWithLeaveTotalAndForms} from './person.store.ts'
import {calculatePersonHalfYearLeave, findHalfYearPosting, getHalfYearPostingDate} from './person.ts'
import {omitLeaveAfterTransfer} from './table-rows.ts'
import {
  allAgenciesOption,
  buildLeaveTotalsImportFormat,
  declareLeaveRecordsComplete,
  isSecondFiscalHalf,
  leaveTotalFields,
  maxLeaveTotalRows,
  saveLeaveTotal,
  sickAndPersonalLeaveColumns,
  toLeaveTotalFormValues,
} from './totals.actions.ts'

const base = leaveTotalsPath(':half')

const above = ({from, to}: LeaveDateRange, t: Translate) => [
  {label: t('leave.many'), href: leavesPath},
  {label: t('leaveTotal.title', {from, to}), href: leaveTotalsPath(from)},
]

function requireHalfYear(ctx: Ctx): LeaveDateRange {
  const {half = ''} = ctx.params
  const isHalf = isDay(half) && yearOf(half) >= 2000 && yearOf(half) < 2200 && findFiscalHalfYear(half).from === half
  if (!isHalf || !canSeeOthersLeave(ctx.state.caller.ability)) throw notFound()
  return findFiscalHalfYear(half)
}

function requireRecordableHalfYear(ctx: Ctx): LeaveDateRange {
  const half = requireHalfYear(ctx)
  if (!canSome(ctx.state.caller.ability, 'record', 'OfficialLeave')) throw forbidden()
  return half
}

async function officesFor({db}: Deps, ctx: Ctx, action: 'read' | 'record') {
  const {ability} = ctx.state.caller
  // An agency that closed after the half-year began is offered too, because it must still report that half-year.
  const {from, to} = requireHalfYear(ctx)
  return leaveAgencyOptions(await unitDirectory(db, to), (unit) => can(ability, action, 'OfficialLeave', unit), from)
}

async function totalsPage(deps: Deps, ctx: Ctx) {
  const half = requireHalfYear(ctx)
  const reader = getPageViewerContext(ctx, deps)
  const {ability, today, t} = reader
  const path = leaveTotalsPath(half.from)
  const {rows, hasMore} = await loadLeavePeoplePage(deps.db, ctx, {
    period: half,
    today,
    officeOn: getHalfYearPostingDate(half),
  })
  const calendar = await holidayCalendar(deps.db)
  const people = await loadOfficialLeaveProfiles(deps.db, pluckIds(rows))
  const hrefOf = ({id, unitId}: {id: string; unitId: string}) =>
    can(ability, 'record', 'OfficialLeave', {id, unitId}) ? `${path}/officials/${id}` : officialLeavePath(id)
  const items = rows.map((row) => ({
    id: row.id,
    name: row.name,
    under: row.under,
    href: row.mayOpen ? hrefOf({id: row.id, unitId: row.unitToday}) : null,
    figures: calculatePersonHalfYearLeave(omitLeaveAfterTransfer(people.get(row.id)!, row), half, calendar),
  }))
  const withBoth = await selectOfficialsWithLeaveTotalAndForms(deps.db, ability, half)
  const figures = await loadHalfYearLeave(deps.db, withBoth, half)
  function noticeOf(what: 'contradictions' | 'laterForms', tone: string, key: string) {
    const items = withBoth
      .filter(({id}) => figures.get(id)?.[what])
      .map((row) => ({text: fullName(row), href: hrefOf(row)}))
    return items.length > 0 ? {tone, title: t(key), text: null, items} : null
  }
  const offices = await officesFor(deps, ctx, 'read')
  const stated = new Map(
    (await listLeaveCompletenessDeclarations(deps.db, half.from)).map((row) => [
      row.unitId,
      parseLeaveStatementAuthorIds(row),
    ]),
  )
  const makers = [...(await loadOfficialLeaveProfiles(deps.db, [...stated.values()].flat())).values()]
  const directory = await unitDirectory(deps.db, half.to)
  function statedText({value, label}: (typeof offices)[number]) {
    const maker = makers.find(
      (each) =>
        stated.get(value)?.includes(each.id) &&
        directory.get(findHalfYearPosting(each, half)?.unitId ?? '')?.officeId === value,
    )
    return maker ? t('leaveTotal.exceptMaker', {label, name: maker.name}) : label
  }
  const step = (months: number) => withQuery(leaveTotalsPath(addMonths(half.from, months)), parseLeavePeopleFilter(ctx))
  const records = canSome(ability, 'record', 'OfficialLeave')
  return {
    ...buildLeavePeopleTable(
      ctx,
      {path, messages: 'leaveTotal.column', columns: halfYearLeaveColumns},
      {items, hasMore},
      offices,
      reader,
    ),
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

export function leaveTotalsRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: base, view: 'personnel/leave/totals', page: (ctx) => totalsPage(deps, ctx)})
  const form = formGroup(router, deps, {messages: 'leaveTotal', load: requireRecordableHalfYear, above})
  form('import', {
    path: `${base}/import`,
    fields: {file: tableUploadField('leaveTotal.field.file', maxLeaveTotalRows)},
    view: 'table-upload',
    ...buildImportFormOptions(deps, 'leave-totals', ({from}: LeaveDateRange) => ({halfYear: from})),
  })
  router.get(`${base}/import/example.xlsx`, (ctx) => {
    const {from, to} = requireRecordableHalfYear(ctx)
    const shown = buildLeaveTotalsImportFormat(from).columns.filter(
      (each) => each.field !== 'surname' && !sickAndPersonalLeaveColumns.includes(each),
    )
    return sendExampleWorkbook(ctx, 'leaveTotal.one', shown, undefined, {period: {from, to}})
  })
  form('statement', {
    path: `${base}/statement`,
    fields: {unitId: field.reference(), withdraw: field.checkbox()},
    async widgets(_, t, ctx) {
      const offices = await officesFor(deps, ctx, 'record')
      const all = offices.length > 1 ? [{value: allAgenciesOption, label: t('leaveTotal.everyOffice')}] : []
      return {unitId: {options: [...all, ...offices]}}
    },
    async suggest(_, ctx) {
      const [only, other] = await officesFor(deps, ctx, 'record')
      return other ? null : {unitId: only?.value}
    },
    run: (tx, {from}, input) => declareLeaveRecordsComplete(tx, from, input),
  })
  form('total', {
    path: `${base}/officials/:official`,
    async load(ctx: Ctx) {
      const half = requireRecordableHalfYear(ctx)
      const person = await requireOfficialLeaveProfile(ctx, deps)
      if (!can(ctx.state.caller.ability, 'record', 'OfficialLeave', person)) throw forbidden()
      const {contradictions = [], laterForms = []} = calculatePersonHalfYearLeave(
        person,
        half,
        await holidayCalendar(deps.db),
      )
      return {...half, person, contradictions, laterForms, total: await findLeaveTotal(deps.db, person.id, half.from)}
    },
    fields: leaveTotalFields,
    adapt: ({from}) => (isSecondFiscalHalf(from) ? {} : {vacationLeft: null}),
    values: ({total}) => total && toLeaveTotalFormValues(total),
    version: ({total}) => total?.version ?? 0,
    lead({person, from, to, contradictions, laterForms}, t) {
      const differences = [
        ...contradictions.map((each) => t('leaveTotal.contradiction', {from, to, ...each})),
        ...laterForms.map((each) => t('leaveTotal.later.question', each)),
      ].join(' ')
      return {name: person.name, from, to, differences}
    },
    run: (tx, {person, from}, input, {version}) =>
      saveLeaveTotal(tx, {officialId: person.id, halfYearFrom: from}, input, version),
  })
}
