import {z} from 'zod'
import {type Action, can, type Reader, type Translate} from '#core'
import {forbidden, idsOf, notFound} from '#lib'
import {approvalFields, requestDocumentName} from '#services/approvals'
import {draftCallout, showIssued, signerNote} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {addMonths, fiscalYearEnd, fiscalYearOf} from '#thai'
import {
  type Ctx,
  correctionReason,
  type DefinePages,
  field,
  loadById,
  queryOf,
  readerOf,
  translatorFor,
  withdrawalForm,
} from '#web'
import {problemAt, ticked} from '#web/fields'
import {assessmentsOf} from '../assessment/assessment.store.ts'
import {controlPath, eachComponent, matters, reportPath, reportSubject, reviewSubject} from '../control.ts'
import {controlForms, editableProvince, proposal} from '../forms.ts'
import {showRecord} from '../page.ts'
import {showScannedForm} from '../scanned-form.ts'
import {stacked, uncheckedFormNotes} from '../sheet.ts'
import type {ReportTable} from '../tables.ts'
import {ofYear} from '../year.store.ts'
import * as act from './report.actions.ts'
import {reportPage} from './report.page.ts'
import {reportSheets} from './report.paper.ts'
import {reports, reviewOf} from './report.store.ts'
import {
  checkReview,
  formsSentWith,
  longestMerged,
  mergedOf,
  mergeFields,
  reportForms,
  reviewFields,
  verdictOf,
} from './report.ts'

const one = reportPath(':id')

const crumbOf = ({id, fiscalYear}: ReportTable, t: Translate) => ({
  label: t('control.name.report', {fiscalYear}),
  href: reportPath(id),
})

const callFields = {
  dueOn: field.plannedDay({label: 'control.field.agenciesDueOn'}),
  agencies: field.custom({kind: 'checkboxes'}, ticked()),
}

/**
 * Parses the ticked agencies, and allows none, because agencies that have begun their assessment stay included anyway.
 */
const anyTicked = z
  .union([z.string(), z.array(z.string())])
  .nullish()
  .transform((ids) => [...new Set([ids ?? []].flat())])

/**
 * Builds the checkboxes of agencies. An agency that already has an assessment is listed even if it has closed since.
 */
async function agencyBoxes(db: Reader, provinceId: string, called: Awaited<ReturnType<typeof assessmentsOf>>) {
  const names = new Map([
    ...(await act.agenciesOf(db, provinceId)).map(({id, name}) => [id, name] as const),
    ...called.map(({unitId, agency}) => [unitId, agency] as const),
  ])
  const begun = called.filter(act.isBegun).map(({unitId}) => unitId)
  const options = [...names].map(([value, label]) => ({value, label, fixed: begun.includes(value)}))
  return {kind: 'checkboxes', options} as const
}

/**
 * Returns the initial values of the merge form. The texts of agencies that were not merged before are appended to the
 * secretary's text, if they fit its length limit.
 */
function mergeValues({sent, lines, ...report}: ReportTable & Awaited<ReturnType<typeof act.toMerge>>) {
  const merged = mergedOf(report)
  const leftOut = merged?.leftOut ?? []
  const known = new Set([...leftOut, ...(merged?.rows ?? []).map(({id}) => id)])
  const fresh = sent.filter((it) => !lines.some(({id, assessmentId}) => assessmentId === it.id && known.has(id)))
  const texts = eachComponent((name) => {
    // An assessment that came by letter may have neither texts nor rows.
    const answers = fresh.flatMap((it) => (it[name] === null ? [] : `${it.agency}: ${it[name]}`))
    const all = stacked(report[name], ...answers.filter((text) => !report[name]?.includes(text)))
    return all.length > longestMerged ? report[name] : all
  })
  return {
    ...texts,
    verdict: verdictOf(merged),
    addressee: report.addressee ?? 'ปลัดกระทรวงมหาดไทย',
    rows: idsOf(lines).filter((id) => !leftOut.includes(id)),
  }
}

export const reportRoutes: DefinePages = (router, deps) => {
  const {db, clock} = deps
  const readable = loadById(deps, reports, 'read')
  const editable = loadById(deps, reports, 'edit')
  const form = controlForms(router, deps, crumbOf)
  const recentYear = () => field.integer(fiscalYearOf(clock.today()) - 5, fiscalYearOf(clock.today()))
  controlForms<string>(router, deps)('call', {
    path: reportPath('new'),
    load: editableProvince(deps, reportSubject),
    fields: {fiscalYear: recentYear(), ...callFields},
    adapt: async (unitId) => ({
      fiscalYear: recentYear(),
      agencies: field.custom(await agencyBoxes(db, unitId, []), ticked()),
    }),
    async values(unitId, ctx) {
      const year = queryOf(ctx).year ?? ''
      const fiscalYear = /^25[5-9]\d$/.test(year) ? Number(year) : fiscalYearOf(addMonths(clock.today(), -6))
      const earlier = await ofYear(db, 'controlReport', unitId, fiscalYear - 1)
      const agencies = earlier
        ? (await assessmentsOf(db, earlier.id)).map((it) => it.unitId)
        : (await act.agenciesOf(db, unitId)).map(({id}) => id)
      return {fiscalYear, dueOn: addMonths(fiscalYearEnd(fiscalYear), 2), agencies}
    },
    run: act.callAgencies,
    redirect: reportPath,
    created: true,
  })
  router.get(one, async (ctx) => {
    const report = await readable(ctx)
    await showRecord(ctx, deps, reportSubject, report, await reportPage(deps, report, readerOf(ctx, deps)))
  })
  router.get(`${one}/print/:form`, async (ctx) => {
    const report = await readable(ctx)
    const [, sheet] = Object.entries(reportSheets).find(([form]) => form === ctx.params.form) ?? []
    if (!sheet) throw notFound()
    const review = await reviewOf(db, report.id)
    const state = sheet === reportSheets[6] ? review?.state : null
    if (state === 'draft' && !can(ctx.state.caller.ability, 'read', reviewSubject, report)) throw notFound()
    const t = translatorFor(ctx)
    const drafting = sheet === reportSheets[6] ? state === 'draft' : report.signedOn === null
    if (await showScannedForm(ctx, deps, sheet, {subject: reportSubject, id: report.id, drafting})) return
    const since = [
      ...(state === 'void' || (drafting && review?.state === 'void') ? [signerNote(t, {key: 'control.voided'})] : []),
      ...(await uncheckedFormNotes(db, t, drafting)),
    ]
    await showIssued(ctx, deps, sheet, report.id, {drafting, since, isProposed: report.state === 'proposed'})
  })
  form('changeCall', {
    path: `${one}/call`,
    async load(ctx) {
      const report = await editable(ctx)
      return {...report, called: await assessmentsOf(db, report.id)}
    },
    fields: callFields,
    adapt: async ({unitId, called}) => ({agencies: field.custom(await agencyBoxes(db, unitId, called), anyTicked)}),
    values: ({dueOn, called}) => ({dueOn, agencies: called.map(({unitId}) => unitId)}),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.changeCall(tx, id, input, version),
  })
  form('withdraw', {
    path: `${one}/withdrawal`,
    load: editable,
    ...withdrawalForm(deps, act.callWithdrawal),
    fields: {},
    redirect: () => controlPath,
  })
  form('merge', {
    path: `${one}/merge`,
    async load(ctx) {
      const report = await editable(ctx)
      return {...report, ...(await act.toMerge(db, report.id))}
    },
    fields: mergeFields,
    adapt({lines}) {
      const options = lines.map((row) => ({value: row.id, label: row.risk, help: `${row.agency} · ${row.process}`}))
      return {rows: field.custom({kind: 'checkboxes', options}, ticked())}
    },
    values: mergeValues,
    questions: (report, {verdict}) => (verdict || mergedOf(report) ? [] : [{key: 'control.noVerdict'}]),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.mergeReport(tx, id, input, version),
  })
  form('propose', {
    path: `${one}/proposal`,
    load: editable,
    ...proposal,
    page: ({id, state}, t) => ({
      callout:
        state === 'reviewed'
          ? draftCallout(t, requestDocumentName(matters.certificate), id, `${reportPath(id)}/print/1`)
          : null,
    }),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.proposeReport(tx, deps, id, input, version),
  })
  form('reportFromPaper', {
    path: `${one}/from-paper`,
    load: editable,
    fields: approvalFields,
    widgets: offerSigners(deps, 'control-report-signed'),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.recordSignedReport(tx, deps, id, input, version),
  })
  form('amend', {
    path: `${one}/revision`,
    load: editable,
    fields: {reason: correctionReason},
    version: ({version}) => version,
    run: (tx, {id}, {reason}, {version}) => act.amendReport(tx, id, reason, version),
  })
  form('dropAmendment', {
    path: `${one}/revision/removal`,
    load: editable,
    ...withdrawalForm(deps, act.amendmentWithdrawal),
  })
  form('send', {
    path: `${one}/sending`,
    load: editable,
    fields: {
      letter: field.text(120, {width: 'medium'}),
      sentOn: field.actDay(),
      formsSent: field.checkboxes(reportForms, 'control.form', {optional: true, help: true}),
    },
    values: (report) => ({
      letter: report.letter,
      sentOn: report.sentOn ?? clock.today(),
      formsSent: formsSentWith(report) ?? [],
    }),
    version: ({version}) => version,
    check: ({sentOn}, {signedOn}) =>
      sentOn && signedOn && (sentOn < signedOn || sentOn > clock.today())
        ? [problemAt('sentOn', 'control.problem.sentOn', {day: signedOn})]
        : [],
    run: (tx, {id}, input, {version}) => act.sendReport(tx, id, input, version),
  })

  const withReview = (action: Action<'ControlReview'>) => async (ctx: Ctx) => {
    const report = await readable(ctx)
    if (!can(ctx.state.caller.ability, action, reviewSubject, report)) throw forbidden()
    return {...report, review: await reviewOf(deps.db, report.id)}
  }
  form('review', {
    path: `${one}/review`,
    load: withReview('write'),
    fields: reviewFields,
    values: ({review}) => review ?? {},
    version: ({review}) => review?.version ?? 0,
    check: checkReview,
    run: (tx, {id}, input, {version}) => act.writeReview(tx, id, input, version),
  })
  form('sign', {
    path: `${one}/review/signature`,
    load: withReview('sign'),
    fields: {signedOn: field.actDay({optional: true, help: 'control.help.reviewedOn'})},
    lead: ({review}, t) => ({opinion: t(review ? `control.opinion.${review.opinion}` : 'layout.none')}),
    version: (report) => act.versionOfBoth(report, report.review),
    run: (tx, {id}, {signedOn}, {version}) => act.signReview(tx, deps, id, version, signedOn),
  })
}
