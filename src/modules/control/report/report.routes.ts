import {can, type Reader, type Translate} from '#core'
import {notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {decisionPath, proposal} from '#services/approvals'
import {showIssued} from '#services/documents'
import {addMonths, fiscalYearEnd, fiscalYearOf} from '#thai'
import {type Ctx, type DefinePages, queryOf, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {assessmentsOf} from '../assessment/assessment.store.ts'
import {components, controlPath, eachComponent, reportPath, reportSubject, reviewSubject} from '../control.ts'
import {showRecord} from '../page.ts'
import {recalled, stacked} from '../sheet.ts'
import {editableProvince, field, finder, passage, proposalFields, radios, stepRoute, valuesOf} from '../step.ts'
import type {ReportTable} from '../tables.ts'
import {ofYear} from '../year.store.ts'
import * as act from './report.actions.ts'
import {reportPage} from './report.page.ts'
import {reportSheets} from './report.paper.ts'
import {reports, reviewOf} from './report.store.ts'
import {
  callChange,
  callInput,
  longestMerged,
  mergedOf,
  mergeInput,
  sendingInput,
  verdictOf,
  verdicts,
} from './report.ts'

const one = reportPath(':id')

export const recordOf = ({id, fiscalYear}: ReportTable, t: Translate) => ({
  label: t('control.name.report', {fiscalYear}),
  href: reportPath(id),
})

/** Those that were called are offered even if they have closed since. */
async function callFields(db: Reader, provinceId: string, called: Awaited<ReturnType<typeof assessmentsOf>>) {
  const names = new Map([
    ...(await act.agenciesOf(db, provinceId)).map(({id, name}) => [id, name] as const),
    ...called.map(({unitId, agency}) => [unitId, agency] as const),
  ])
  const begun = called.filter(act.isBegun).map(({unitId}) => unitId)
  const options = [...names].map(([value, label]) => ({value, label, fixed: begun.includes(value)}))
  return [field('dueOn', 'date', {label: 'control.field.agenciesDueOn'}), field('agencies', 'checkboxes', {options})]
}

/** The words of agencies that were not merged before are added to the secretary's, where that fits into the form. */
async function mergeForm(db: Reader, report: ReportTable, t: Translate) {
  const {sent, lines} = await act.toMerge(db, report.id)
  const merged = mergedOf(report)
  const leftOut = merged?.leftOut ?? []
  const known = new Set([...leftOut, ...(merged?.rows ?? []).map(({id}) => id)])
  const fresh = sent.filter((it) => !lines.some(({id, assessmentId}) => assessmentId === it.id && known.has(id)))
  const texts = eachComponent((name) => {
    const all = stacked(report[name], ...fresh.map((it) => `${it.agency}: ${it[name]}`))
    return all.length > longestMerged ? report[name] : all
  })
  const options = lines.map((row) => ({value: row.id, label: row.risk, help: `${row.agency} · ${row.process}`}))
  return {
    fields: [
      field('addressee', 'text', {max: 240, help: true}),
      ...components.map((name) => passage(name, {max: longestMerged, rows: 6})),
      {...radios('verdict', verdicts, t), help: 'control.help.verdict'},
      field('rows', 'checkboxes', {options}),
    ],
    values: {
      ...texts,
      verdict: verdictOf(merged),
      addressee: report.addressee ?? 'ปลัดกระทรวงมหาดไทย',
      rows: lines.map(({id}) => id).filter((id) => !leftOut.includes(id)),
    },
  }
}

export const reportRoutes: DefinePages = (router, deps) => {
  const {db, clock} = deps
  const seen = finder(deps, reports, reportSubject, 'read')
  const editable = finder(deps, reports, reportSubject, 'edit')
  stepRoute(router, deps, {
    path: reportPath('new'),
    name: 'call',
    created: true,
    find: editableProvince(deps, reportSubject),
    async form(unitId, _t, ctx) {
      const asked = queryOf(ctx).year ?? ''
      const fiscalYear = /^25[5-9]\d$/.test(asked) ? Number(asked) : fiscalYearOf(addMonths(clock.today(), -6))
      const earlier = await ofYear(db, 'controlReport', unitId, fiscalYear - 1)
      const agencies = earlier
        ? (await assessmentsOf(db, earlier.id)).map((it) => it.unitId)
        : (await act.agenciesOf(db, unitId)).map(({id}) => id)
      return {
        fields: [field('fiscalYear', 'number', {width: 'short'}), ...(await callFields(db, unitId, []))],
        values: {...valuesOf({fiscalYear, dueOn: addMonths(fiscalYearEnd(fiscalYear), 2)}), agencies},
      }
    },
    act: async (tx, unitId, body) =>
      reportPath(await act.callAgencies(tx, unitId, readForm(callInput(tx.today), body))),
  })
  router.get(one, async (input) => {
    const ctx = input as Ctx
    const report = await seen(ctx)
    await showRecord(ctx, deps, reportSubject, report, await reportPage(deps, report, readerOf(ctx, deps)))
  })
  router.get(`${one}/print/:form`, async (input) => {
    const ctx = input as Ctx
    const report = await seen(ctx)
    const [, sheet] = Object.entries(reportSheets).find(([form]) => form === ctx.params.form) ?? []
    if (!sheet) throw notFound()
    const state = sheet === reportSheets[6] ? (await reviewOf(db, report.id))?.state : null
    if (state === 'draft' && !can(ctx.state.caller.ability, 'read', reviewSubject, report)) throw notFound()
    const t = translatorFor(ctx)
    const since = [...(state === 'void' ? [{text: t('control.voided'), href: null}] : []), recalled(t)]
    await showIssued(ctx, deps, sheet, report.id, {drafting: state === 'draft', since})
  })
  stepRoute(router, deps, {
    path: `${one}/call`,
    name: 'changeCall',
    find: editable,
    async form(report, t) {
      const called = await assessmentsOf(db, report.id)
      const values = {...valuesOf(report), agencies: called.map(({unitId}) => unitId)}
      return {
        record: recordOf(report, t),
        fields: await callFields(db, report.unitId, called),
        values,
        version: report.version,
      }
    },
    async act(tx, {id}, body, version) {
      await act.changeCall(tx, id, readForm(callChange, body), version)
      return reportPath(id)
    },
  })
  stepRoute(router, deps, {
    path: `${one}/withdrawal`,
    name: 'withdraw',
    find: editable,
    form: (report, t) => ({record: recordOf(report, t), version: report.version}),
    async act(tx, {id}, _body, version) {
      await act.withdrawCall(tx, id, version)
      return controlPath
    },
  })
  stepRoute(router, deps, {
    path: `${one}/merge`,
    name: 'merge',
    find: editable,
    form: async (report, t) => ({
      record: recordOf(report, t),
      version: report.version,
      ...(await mergeForm(db, report, t)),
    }),
    async act(tx, {id}, body, version) {
      await act.mergeReport(tx, id, readForm(mergeInput, body), version)
      return reportPath(id)
    },
  })
  stepRoute(router, deps, {
    path: `${one}/proposal`,
    name: 'propose',
    find: editable,
    form: (report, t) => ({record: recordOf(report, t), version: report.version, ...proposalFields(t)}),
    act: async (tx, {id}, body, version) =>
      decisionPath(await act.proposeReport(tx, deps, id, readForm(proposal, body), version)),
  })
  stepRoute(router, deps, {
    path: `${one}/sending`,
    name: 'send',
    find: editable,
    form: (report, t) => ({
      record: recordOf(report, t),
      fields: [field('letter', 'text', {max: 120, width: 'medium'}), field('sentOn', 'date')],
      values: valuesOf({letter: report.letter, sentOn: report.sentOn ?? clock.today()}),
      version: report.version,
    }),
    async act(tx, report, body, version) {
      await act.sendReport(tx, report.id, readForm(sendingInput(report, tx.today), body), version)
      return reportPath(report.id)
    },
  })
}
