import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden} from '#lib'
import {buildImportFormOptions, sendExampleWorkbook, tableUploadField} from '#services/imports'
import {serveList} from '#services/lists'
import {holidayCalendar} from '#services/settings'
import {type Ctx, field, formGroup, type Routes} from '#web'
import {unitDirectory} from '../unit/unit-directory.ts'
import type {LeaveDateRange} from './days.ts'
import {requireOfficialLeaveProfile} from './leave.read.ts'
import {findLeaveTotal} from './leave.store.ts'
import {leavesPath, leaveTotalsPath} from './leave.ts'
import {leaveAgencyOptions} from './people.page.ts'
import {calculatePersonHalfYearLeave} from './person.ts'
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
import {leaveTotalList, requireHalfYear} from './totals.list.ts'

const base = leaveTotalsPath(':half')

const above = ({from, to}: LeaveDateRange, t: Translate) => [
  {label: t('leave.many'), href: leavesPath},
  {label: t('leaveTotal.title', {from, to}), href: leaveTotalsPath(from)},
]

function requireRecordableHalfYear(ctx: Ctx): LeaveDateRange {
  const half = requireHalfYear(ctx)
  if (!canSome(ctx.state.caller.ability, 'record', 'OfficialLeave')) throw forbidden()
  return half
}

async function loadRecordableOffices({db}: Deps, ctx: Ctx) {
  const {ability} = ctx.state.caller
  // An agency that closed after the half-year began is offered too, because it must still report that half-year.
  const {from, to} = requireHalfYear(ctx)
  return leaveAgencyOptions(await unitDirectory(db, to), (unit) => can(ability, 'record', 'OfficialLeave', unit), from)
}

export function leaveTotalsRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, leaveTotalList)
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
      const offices = await loadRecordableOffices(deps, ctx)
      const all = offices.length > 1 ? [{value: allAgenciesOption, label: t('leaveTotal.everyOffice')}] : []
      return {unitId: {options: [...all, ...offices]}}
    },
    async suggest(_, ctx) {
      const [only, other] = await loadRecordableOffices(deps, ctx)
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
