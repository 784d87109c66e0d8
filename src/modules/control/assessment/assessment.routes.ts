import {type Action, can, type Deps, type Reader, type Translate} from '#core'
import {forbidden, type Message, notFound} from '#lib'
import {showIssuedDocument, signerNote} from '#services/documents'
import {commonPaperRecordFields, createSignerWidgets, requiredScansField} from '#services/signatures'
import {formatDay} from '#thai'
import {
  type Ctx,
  correctionForm,
  createChildEntryLoader,
  createRecordByIdLoader,
  field,
  getPageViewerContext,
  type PageRouteRegistrar,
  type PageViewerContext,
  translatorFor,
  withdrawalForm,
} from '#web'
import {
  assessmentPath,
  assessmentSubject,
  controlComponentsWithConclusion,
  mapControlComponents,
  reportPath,
  reportSubject,
} from '../control.ts'
import {createControlFormGroup} from '../forms.ts'
import {
  buildControlFormLink,
  type ControlPageEntry,
  type ControlPageView,
  controlStateBadge,
  showControlRecord,
  toLabelledFacts,
} from '../page.ts'
import {reportById} from '../report/report.store.ts'
import {isControlReportOpen} from '../report/report.ts'
import {showScanCoverSheetIfOnPaper} from '../scanned-form.ts'
import {buildUnverifiedWordingWarnings} from '../sheet.ts'
import type {AssessmentTable, ControlRowTable} from '../tables.ts'
import * as act from './assessment.actions.ts'
import {controlAssessmentTemplate, offerAgencyHeadSigners} from './assessment.paper.ts'
import {
  assessmentById,
  assessments,
  listAssessmentRows,
  listFindingsMissingFromAssessment,
  loadAssessmentWithPrevious,
} from './assessment.store.ts'
import {
  assessmentRowFields,
  buildImprovementProgressFields,
  canEditControlAssessment,
  componentFields,
  isAssessmentOverdue,
  listAssessmentGaps,
  listRowsNotCopiedFromLastYear,
  validateAssessmentRow,
} from './assessment.ts'

function rowEntry(
  row: ControlRowTable,
  at: number,
  {canEdit, isWithdrawn}: {canEdit: boolean; isWithdrawn: boolean},
  {lang, t}: PageViewerContext,
): ControlPageEntry {
  const {
    process,
    risk,
    control,
    evaluation,
    remaining,
    improvement,
    owner,
    earlierImprovement,
    progressWords: progressText,
  } = row
  const href = `${assessmentPath(row.assessmentId)}/rows/${row.id}`
  const progress = row.progress && t(`control.progress.${row.progress}`)
  const dueOn = row.dueOn && formatDay(row.dueOn, lang, 'short')
  const payload = {
    risk,
    earlierImprovement,
    progress,
    progressWords: progressText,
    control,
    evaluation,
    remaining,
    improvement,
  }
  return {
    name: `${at + 1}. ${process}`,
    badge: isWithdrawn
      ? {tone: 'attention', label: t('control.sourceWithdrawn')}
      : evaluation === null && {tone: 'attention', label: t('control.unevaluated')},
    facts: toLabelledFacts({...payload, owner, dueOn}, t),
    ways: [
      ...(canEdit
        ? [
            buildControlFormLink('changeRow', href, t),
            !earlierImprovement && buildControlFormLink('removeRow', `${href}/removal`, t),
          ]
        : []),
      ...(isWithdrawn ? [buildControlFormLink('keepRow', `${href}/keeping`, t)] : []),
    ],
  }
}

/**
 * Lists the warnings for an internal control assessment that has not been submitted, for example that it is overdue or
 * incomplete. They are meant for the unit head who signs it on paper.
 */
async function draftWarnings({db, clock}: Deps, assessment: AssessmentTable): Promise<Message[]> {
  const report = await reportById(db, assessment.reportId)
  if (!report || !isControlReportOpen(report)) return [{key: 'control.problem.goneUp'}]
  const reason = assessment.state === 'returned' && assessment.returnedWords
  return [
    ...(reason ? [{key: 'control.returnedBecause', values: {reason}}] : []),
    ...(isAssessmentOverdue(assessment, report.dueOn, clock.today()) ? [{key: 'control.late'}] : []),
    ...listAssessmentGaps(await loadAssessmentWithPrevious(db, assessment)),
  ]
}

async function assessmentPage(
  db: Reader,
  assessment: AssessmentTable,
  reader: PageViewerContext,
): Promise<ControlPageView> {
  const {ability, today, t} = reader
  const {id, state, fiscalYear, returnedWords: returnedText, submittedOn} = assessment
  const [named, report, whole, findings] = await Promise.all([
    assessmentById(db, id),
    reportById(db, assessment.reportId),
    loadAssessmentWithPrevious(db, assessment),
    listFindingsMissingFromAssessment(db, ability, assessment),
  ])
  if (!named || !report) throw notFound()
  const may = (action: Action<'ControlAssessment'>) =>
    isControlReportOpen(report) && can(ability, action, assessmentSubject, assessment)
  const link = (name: string, path: string) => buildControlFormLink(name, `${assessmentPath(id)}/${path}`, t)
  const transcribes = may('transcribe') && state !== 'submitted'
  const isAgency = may('write') && state !== 'submitted'
  const canEdit = isAgency || transcribes
  const withdrawnIds = may('write') || transcribes ? whole.withdrawnIds : []
  const gaps = isAgency ? listAssessmentGaps(whole).map(({key, values}) => t(key, values)) : []
  const isBlank = controlComponentsWithConclusion.every((name) => assessment[name] === null)
  const copies =
    isAgency &&
    ((whole.earlier && isBlank) || listRowsNotCopiedFromLastYear(whole).some(({improvement}) => improvement))
  const isReady = isAgency && gaps.length === 0
  const offered = findings.map(({id, title}) => ({name: title, ways: [link('fromFinding', `findings/${id}`)]}))
  return {
    title: t('control.name.assessment', {agency: named.agency, fiscalYear}),
    badge: controlStateBadge(state, t),
    lead: submittedOn ? t('control.submittedOn', {day: submittedOn}) : t('control.agencyDue', {day: report.dueOn}),
    notices: [
      state === 'returned' && {tone: 'attention', title: t('control.field.returnedWords'), text: returnedText},
      isControlReportOpen(report) &&
        isAssessmentOverdue(assessment, report.dueOn, today) && {tone: 'attention', title: t('control.late')},
      !isControlReportOpen(report) && !submittedOn && {tone: 'info', title: t('control.problem.goneUp')},
      gaps.length > 0 && {tone: 'info', title: t('control.gaps'), items: gaps},
      isReady && !may('submit') && {tone: 'info', title: t('control.awaitsHead')},
    ],
    next: [
      copies && link('copy', 'copy'),
      isReady && may('submit') && link('submit', 'submission'),
      transcribes && link('letter', 'from-paper'),
    ],
    sections: [
      {
        id: 'components',
        title: t('control.form.4'),
        note: isBlank && t(submittedOn ? 'control.seeScan' : 'control.none.components'),
        facts: toLabelledFacts(
          mapControlComponents((name) => assessment[name]),
          t,
        ),
        ways: [canEdit && link('components', 'components')],
      },
      {
        id: 'rows',
        title: t('control.form.5'),
        note: whole.rows.length === 0 && t(submittedOn ? 'control.seeScan' : 'control.none.rows'),
        entries: whole.rows.map((row, at) =>
          rowEntry(row, at, {canEdit, isWithdrawn: withdrawnIds.includes(row.id)}, reader),
        ),
        ways: [
          canEdit && link('addRow', 'rows/new'),
          may('return') && state === 'submitted' && link('return', 'return'),
        ],
      },
      ...(canEdit && offered.length > 0 ? [{id: 'findings', title: t('control.findings'), entries: offered}] : []),
    ],
    prints: [
      {label: t('control.form.both'), href: `${assessmentPath(id)}/print`},
      can(ability, 'read', reportSubject, report) && {
        label: t('control.name.report', {fiscalYear}),
        href: reportPath(report.id),
      },
    ],
  }
}

const assessmentRoute = assessmentPath(':id')

const crumbOf = ({id, fiscalYear}: AssessmentTable, t: Translate) => ({
  label: t('control.name.own', {fiscalYear}),
  href: assessmentPath(id),
})

const loadEditableAssessment = (deps: Deps) => async (ctx: Ctx) => {
  const assessment = await createRecordByIdLoader(deps, assessments, 'read')(ctx)
  if (!canEditControlAssessment(ctx.state.caller.ability, assessment)) throw forbidden()
  return assessment
}

export const assessmentRoutes: PageRouteRegistrar = (router, deps) => {
  const readable = createRecordByIdLoader(deps, assessments, 'read')
  const writable = loadEditableAssessment(deps)
  const form = createControlFormGroup(router, deps, crumbOf)
  router.get(assessmentRoute, async (ctx) => {
    const it = await readable(ctx)
    await showControlRecord(
      ctx,
      deps,
      assessmentSubject,
      it,
      await assessmentPage(deps.db, it, getPageViewerContext(ctx, deps)),
    )
  })
  router.get(`${assessmentRoute}/print`, async (ctx) => {
    const assessment = await readable(ctx)
    const {id, state} = assessment
    const drafting = state !== 'submitted'
    if (
      await showScanCoverSheetIfOnPaper(ctx, deps, controlAssessmentTemplate, {
        subject: assessmentSubject,
        id,
        drafting,
      })
    )
      return
    const t = translatorFor(ctx)
    const warnings = drafting ? await draftWarnings(deps, assessment) : []
    const since = [
      ...warnings.map((warning) => signerNote(t, warning)),
      ...(await buildUnverifiedWordingWarnings(deps.db, t, drafting)),
    ]
    if (drafting && can(ctx.state.caller.ability, 'write', assessmentSubject, assessment))
      since.push(...(await offerAgencyHeadSigners(ctx, deps, assessment)))
    await showIssuedDocument(ctx, deps, controlAssessmentTemplate, id, {drafting, since})
  })
  form('components', {
    path: `${assessmentRoute}/components`,
    load: writable,
    fields: componentFields,
    values: (assessment) => assessment,
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.saveAssessmentComponents(tx, id, input, version),
  })
  form('copy', {path: `${assessmentRoute}/copy`, load: writable, run: (tx, {id}) => act.copyPreviousAssessment(tx, id)})
  const warning = async ({reportId}: AssessmentTable, t: Translate) => ({
    warning: (await reportById(deps.db, reportId))?.state === 'collecting' ? '' : t('control.undoesMerge'),
  })
  form('submit', {
    path: `${assessmentRoute}/submission`,
    load: createRecordByIdLoader(deps, assessments, 'submit'),
    lead: warning,
    version: ({version}) => version,
    run: (tx, {id}, _, {version}) => act.submitAssessment(tx, deps, id, version),
  })
  form('letter', {
    path: `${assessmentRoute}/from-paper`,
    load: createRecordByIdLoader(deps, assessments, 'transcribe'),
    lead: warning,
    fields: {...commonPaperRecordFields, scans: requiredScansField},
    widgets: createSignerWidgets(deps, 'control-assessment-sent'),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.recordAssessmentFromPaper(tx, deps, id, input, version),
  })
  form('return', {
    path: `${assessmentRoute}/return`,
    load: createRecordByIdLoader(deps, assessments, 'return'),
    lead: warning,
    fields: {returnedWords: field.textarea(2000, {rows: 3})},
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.returnAssessment(tx, id, input.returnedWords, version),
  })
  rowRoutes(router, deps)
}

const rowRoutes: PageRouteRegistrar = (router, deps) => {
  const writable = loadEditableAssessment(deps)
  const form = createControlFormGroup(router, deps, crumbOf)
  const redirect = (_: unknown, {id}: AssessmentTable) => `${assessmentPath(id)}#rows`
  const newRow = {
    fields: assessmentRowFields,
    adapt: () => buildImprovementProgressFields(null),
    check: validateAssessmentRow,
    redirect,
  }
  const withRow = createChildEntryLoader(deps, writable, listAssessmentRows, 'row')
  form('addRow', {
    path: `${assessmentRoute}/rows/new`,
    load: writable,
    ...newRow,
    run: (tx, {id}, input) => act.addAssessmentRow(tx, id, input),
  })
  form('fromFinding', {
    path: `${assessmentRoute}/findings/:finding`,
    async load(ctx) {
      const assessment = await writable(ctx)
      const offered = await listFindingsMissingFromAssessment(deps.db, ctx.state.caller.ability, assessment)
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
    run: (tx, {id, findingId}, input) => act.addAssessmentRow(tx, id, input, findingId),
  })
  form('changeRow', {
    path: `${assessmentRoute}/rows/:row`,
    load: withRow,
    ...correctionForm(deps, act.assessmentRowCorrection),
    fields: assessmentRowFields,
    adapt: ({entry}) => buildImprovementProgressFields(entry.earlierImprovement),
    check: validateAssessmentRow,
    redirect,
  })
  form('keepRow', {
    path: `${assessmentRoute}/rows/:row/keeping`,
    load: withRow,
    requireOpen: ({id, entry}) => act.assertFindingWithdrawn(deps.db, id, entry.id),
    lead: ({entry}) => ({risk: entry.risk}),
    run: (tx, {id, entry}) => act.keepAssessmentRow(tx, id, entry.id),
    redirect,
  })
  form('removeRow', {
    path: `${assessmentRoute}/rows/:row/removal`,
    load: withRow,
    ...withdrawalForm(deps, act.assessmentRowWithdrawal),
    fields: {},
    lead: ({entry}) => ({risk: entry.risk}),
    redirect,
  })
}
