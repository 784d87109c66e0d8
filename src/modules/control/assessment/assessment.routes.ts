import type {Deps, Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {showIssued} from '#services/documents'
import {offerSigners, paperFields, requiredScans} from '#services/from-paper'
import {
  type Ctx,
  correctionForm,
  type DefinePages,
  field,
  loadById,
  loadEntry,
  readerOf,
  translatorFor,
  withdrawalForm,
} from '#web'
import {assessmentPath, assessmentSubject} from '../control.ts'
import {controlForms} from '../forms.ts'
import {showRecord} from '../page.ts'
import {reportById} from '../report/report.store.ts'
import {recalled} from '../sheet.ts'
import type {AssessmentTable} from '../tables.ts'
import * as act from './assessment.actions.ts'
import {assessmentPage} from './assessment.page.ts'
import {assessmentSheet} from './assessment.paper.ts'
import {assessments, findingsOffered, rowsOf} from './assessment.store.ts'
import {checkRow, componentFields, followUpFields, mayType, rowFields} from './assessment.ts'
import {recordLetter} from './from-paper.actions.ts'

const one = assessmentPath(':id')

const crumbOf = ({id, fiscalYear}: AssessmentTable, t: Translate) => ({
  label: t('control.name.own', {fiscalYear}),
  href: assessmentPath(id),
})

const typable = (deps: Deps) => async (ctx: Ctx) => {
  const assessment = await loadById(deps, assessments, 'read')(ctx)
  if (!mayType(ctx.state.caller.ability, assessment)) throw forbidden()
  return assessment
}

export const assessmentRoutes: DefinePages = (router, deps) => {
  const readable = loadById(deps, assessments, 'read')
  const writable = typable(deps)
  const form = controlForms(router, deps, crumbOf)
  router.get(one, async (ctx) => {
    const it = await readable(ctx)
    await showRecord(ctx, deps, assessmentSubject, it, await assessmentPage(deps.db, it, readerOf(ctx, deps)))
  })
  router.get(`${one}/print`, async (ctx) => {
    const {id, state} = await readable(ctx)
    const since = [recalled(translatorFor(ctx))]
    await showIssued(ctx, deps, assessmentSheet, id, {drafting: state !== 'submitted', since})
  })
  form('components', {
    path: `${one}/components`,
    load: writable,
    fields: componentFields,
    values: (assessment) => assessment,
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.writeComponents(tx, id, input, version),
  })
  form('copy', {path: `${one}/copy`, load: writable, run: (tx, {id}) => act.copyEarlier(tx, id)})
  const warning = async ({reportId}: AssessmentTable, t: Translate) => ({
    warning: (await reportById(deps.db, reportId))?.state === 'collecting' ? '' : t('control.undoesMerge'),
  })
  form('submit', {
    path: `${one}/submission`,
    load: loadById(deps, assessments, 'submit'),
    lead: warning,
    version: ({version}) => version,
    run: (tx, {id}, _, {version}) => act.submitAssessment(tx, deps, id, version),
  })
  form('letter', {
    path: `${one}/from-paper`,
    load: loadById(deps, assessments, 'transcribe'),
    lead: warning,
    fields: {...paperFields, scans: requiredScans},
    widgets: offerSigners(deps, 'control-assessment-sent'),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => recordLetter(tx, deps, id, input, version),
  })
  form('return', {
    path: `${one}/return`,
    load: loadById(deps, assessments, 'return'),
    lead: warning,
    fields: {returnedWords: field.textarea(2000, {rows: 3})},
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.returnAssessment(tx, id, input.returnedWords, version),
  })
  rowRoutes(router, deps)
}

const rowRoutes: DefinePages = (router, deps) => {
  const writable = typable(deps)
  const form = controlForms(router, deps, crumbOf)
  const redirect = (_: unknown, {id}: AssessmentTable) => `${assessmentPath(id)}#rows`
  const newRow = {fields: rowFields, adapt: () => followUpFields(null), check: checkRow, redirect}
  const withRow = loadEntry(deps, writable, rowsOf, 'row')
  form('addRow', {
    path: `${one}/rows/new`,
    load: writable,
    ...newRow,
    run: (tx, {id}, input) => act.addRow(tx, id, input),
  })
  form('fromFinding', {
    path: `${one}/findings/:finding`,
    async load(ctx) {
      const assessment = await writable(ctx)
      const offered = await findingsOffered(deps.db, ctx.state.caller.ability, assessment)
      const finding = offered.find(({id}) => id === ctx.params.finding)
      return {...assessment, findingId: String(ctx.params.finding), finding}
    },
    requireOpen({finding}) {
      if (!finding) throw notFound()
    },
    ...newRow,
    values: ({finding}) => ({
      risk: finding?.title,
      evaluation: finding?.conditionFound,
      remaining: finding?.effect,
      improvement: finding?.recommendation,
      owner: finding?.owner,
      dueOn: finding?.dueOn,
    }),
    run: (tx, {id, findingId}, input) => act.addRow(tx, id, input, findingId),
  })
  form('changeRow', {
    path: `${one}/rows/:row`,
    load: withRow,
    ...correctionForm(deps, act.rowCorrection),
    fields: rowFields,
    adapt: ({entry}) => followUpFields(entry.earlierImprovement),
    check: checkRow,
    redirect,
  })
  form('removeRow', {
    path: `${one}/rows/:row/removal`,
    load: withRow,
    ...withdrawalForm(deps, act.rowWithdrawal),
    fields: {},
    lead: ({entry}) => ({risk: entry.risk}),
    redirect,
  })
}
