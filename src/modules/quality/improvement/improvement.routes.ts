import {type Action, can, type Deps, rowById} from '#core'
import {conflict, orNotFound} from '#lib'
import {createHasAuditorsCheck} from '#modules/audit'
import {type listFileViews, listFileViewsByRecord} from '#services/files'
import {loadTimeline, type RecordTimeline, toHistoryViewModel} from '#services/history'
import {serveList} from '#services/lists'
import {formatDay} from '#thai'
import {
  type Ctx,
  createChildEntryLoader,
  createRecordByIdLoader,
  fact,
  field,
  formGroup,
  getPageViewerContext,
  type PageViewerContext,
  pageHead,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {assessmentById, visibleAssessments} from '../assessment/assessment.store.ts'
import {assessmentPath} from '../assessment/assessment.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {isSelfVerificationBarred, loadAuditUnitStaffOptions} from '../colleagues.ts'
import {
  duplicateImprovementFields,
  followUpImprovement,
  followUpWithdrawal,
  improvementFollowUpFields,
  improvementPlanFields,
  markImprovementAsDuplicate,
  planImprovement,
  verificationFields,
  verifyImprovement,
} from './improvement.actions.ts'
import {improvementList} from './improvement.list.ts'
import {
  improvements,
  listAssessmentImprovements,
  listImprovementFollowUps,
  listImprovementLineageIds,
  listVisibleImprovements,
  readDuplicateImprovements,
} from './improvement.store.ts'
import {improvementPath, improvementsPath, isDuplicateOrCarryOverFollowUp, isImprovementActive} from './improvement.ts'
import {improvementBadge} from './improvement-rows.page.ts'
import type {ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

type ImprovementPageData = {
  row: ImprovementActionTable
  assessment: QualityAssessmentTable
  /** Whether the user owns this completed improvement, so that someone else has to verify it. */
  own: boolean
  duplicates: readonly ImprovementActionTable[]
  followUps: readonly ImprovementFollowUpTable[]
  files: Awaited<ReturnType<typeof listFileViews>>
  history: RecordTimeline
}

const tones = {
  progress: 'info',
  done: 'attention',
  'not-done': 'attention',
  closed: 'good',
  carried: 'neutral',
  same: 'neutral',
} as const

const improvementName = ({practice}: ImprovementActionTable, {t}: Pick<PageViewerContext, 't'>) =>
  practice ? t('improvement.name', {practice}) : t('improvement.one')

/** Builds the page `/audit/quality/improvements/:id`. */
function improvementPage(
  {row, assessment, own, duplicates, followUps, files, history}: ImprovementPageData,
  reader: PageViewerContext,
) {
  const {ability, lang, t} = reader
  const path = improvementPath(row.id)
  const may = (action: Action<'ImprovementAction'>) =>
    isImprovementActive(row) && can(ability, action, 'ImprovementAction', row)
  const mayWithdraw = (entry: ImprovementFollowUpTable) =>
    row.state === 'carried'
      ? row.sameAsId !== null && isDuplicateOrCarryOverFollowUp(entry) && can(ability, 'plan', 'ImprovementAction', row)
      : can(ability, 'improve', 'ImprovementAction', row)
  const day = (value: string | null) => (value === null ? null : formatDay(value, lang, 'long'))
  return {
    ...pageHead(improvementName(row, reader), {label: t('improvement.many'), href: improvementsPath}),
    badge: improvementBadge(row, reader),
    plan: may('plan') ? `${path}/plan` : null,
    same: may('plan') ? `${path}/sameness` : null,
    follow: may('improve') ? `${path}/follow-ups/new` : null,
    awaits: own ? t('improvement.awaitsOther') : null,
    verify: row.state === 'done' && !own && may('verify') ? `${path}/verification` : null,
    parts: [
      {id: 'gap', label: t('improvement.gap'), text: row.gap},
      {id: 'remedy', label: t('improvement.remedy'), text: row.remedy},
      {
        id: 'recommendation',
        label: t('improvement.field.recommendation'),
        text: row.recommendation === row.remedy ? null : row.recommendation,
      },
    ].filter(({text}) => text),
    facts: [
      fact(t('improvement.fact.assessment'), assessmentName(assessment, lang, t), {
        href: assessmentPath(assessment.id),
      }),
      fact(t('improvement.fact.owner'), row.ownerName),
      fact(t('improvement.fact.dueOn'), day(row.dueOn)),
      fact(t('improvement.fact.doneOn'), day(row.doneOn)),
      fact(t('improvement.fact.closedOn'), day(row.closedOn)),
      ...(row.sameAsId
        ? [fact(t('improvement.fact.sameAs'), t('improvement.one'), {href: improvementPath(row.sameAsId)})]
        : []),
      ...duplicates.map(({id, remedy}) => fact(t('improvement.fact.includes'), remedy, {href: improvementPath(id)})),
      ...(row.carriedFromId
        ? [
            fact(t('improvement.fact.carriedFrom'), t('improvement.earlierPlan'), {
              href: improvementPath(row.carriedFromId),
            }),
          ]
        : []),
    ],
    followUps: followUps.map((each) => ({
      id: each.id,
      badge: {tone: tones[each.kind], label: t(`improvement.followed.${each.kind}`)},
      day: formatDay(each.onDay, lang, 'short'),
      words: each.kind === 'carried' ? t('improvement.carriedTo', {year: each.words}) : each.words,
      who: each.recordedByName,
      mistake: mayWithdraw(each) ? `${path}/follow-ups/${each.id}/mistake` : null,
    })),
    files,
    ...toHistoryViewModel(history),
  }
}

const improvementRoute = `${improvementsPath}/:id`

export function improvementRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, improvementList)
  router.get(improvementRoute, (ctx) => showImprovement(ctx, deps))
  const form = formGroup<ImprovementActionTable>(router, deps, {
    messages: 'improvement',
    keyOf: (name) => `improvement.${name}`,
    above: (row, t) => [
      {label: t('improvement.many'), href: improvementsPath},
      {label: improvementName(row, {t}), href: improvementPath(row.id)},
    ],
  })
  form('planForm', {
    path: `${improvementRoute}/plan`,
    load: createRecordByIdLoader(deps, improvements, 'plan'),
    requireOpen(row, ctx) {
      assertActive(row)
      return createHasAuditorsCheck(deps)(row, ctx)
    },
    fields: improvementPlanFields,
    adapt: async ({assessmentId}) =>
      (await assessmentById(deps.db, assessmentId))?.improvementPlanOn ? {plannedOn: null} : {},
    widgets: async ({unitId}) => ({ownerId: {options: await loadAuditUnitStaffOptions(deps.db, unitId)}}),
    merges: true,
    values: (row) => row,
    version: (row) => row.version,
    page: (row) => ({lead: row.gap || row.remedy}),
    run: (tx, {id}, input, {version}) => planImprovement(tx, id, {...input, version}),
    flash: 'improvement.said.planned',
  })
  const ofOutcome = {
    values: () => ({onDay: deps.clock.today()}),
    version: (row: ImprovementActionTable) => row.version,
    page: (row: ImprovementActionTable) => ({lead: row.remedy}),
  }
  form('followUpForm', {
    path: `${improvementRoute}/follow-ups/new`,
    postTo: `${improvementRoute}/follow-ups`,
    load: createRecordByIdLoader(deps, improvements, 'improve'),
    requireOpen: assertActive,
    fields: {...improvementFollowUpFields, files: field.files({label: 'improvement.files'})},
    ...ofOutcome,
    run: (tx, {id}, {files, ...input}, {version}) => followUpImprovement(tx, id, {...input, version}, files),
    flash: 'improvement.said.followed',
  })
  form('sameForm', {
    path: `${improvementRoute}/sameness`,
    load: createRecordByIdLoader(deps, improvements, 'plan'),
    requireOpen: assertActive,
    fields: duplicateImprovementFields,
    widgets: async (row, _, ctx) => ({sameAsId: {options: await readDuplicateOptions(ctx, deps, row)}}),
    ...ofOutcome,
    page: ({remedy}, t) => ({lead: t('improvement.sameForm.lead', {remedy})}),
    run: (tx, {id}, input, {version}) => markImprovementAsDuplicate(tx, id, {...input, version}),
    flash: 'improvement.said.followed',
  })
  const improvable = createRecordByIdLoader(deps, improvements, 'improve')
  const loadFollowUp = createChildEntryLoader(deps, improvable, listImprovementFollowUps, 'step')
  form('withdrawal', {
    path: `${improvementRoute}/follow-ups/:step/mistake`,
    load: loadFollowUp,
    ...withdrawalForm(deps, followUpWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({
      what: t('auditCorrection.dated', {what: t(`improvement.followed.${entry.kind}`), day: entry.onDay}),
    }),
    async follows(db, {id, assessmentId}, t) {
      const row = (await listAssessmentImprovements(db, assessmentId)).find((each) => each.id === id)
      return (['doneOn', 'closedOn'] as const).map((name) => ({
        label: t(`improvement.fact.${name}`),
        value: row?.[name] ? t('auditCorrection.day', {day: row[name]}) : null,
      }))
    },
  })
  form('verificationForm', {
    path: `${improvementRoute}/verification`,
    load: createRecordByIdLoader(deps, improvements, 'verify'),
    requireOpen(row) {
      assertActive(row)
      if (row.state !== 'done') throw conflict('improvement.problem.notDone')
    },
    fields: verificationFields,
    ...ofOutcome,
    run: (tx, {id}, input, {version}) => verifyImprovement(tx, id, {...input, version}),
    flash: 'improvement.said.verified',
  })
}

function assertActive(row: ImprovementActionTable): void {
  if (!isImprovementActive(row)) throw conflict('improvement.problem.over')
}

/** Reads the names of the assessments from which recommendations come, by id. */
async function readSourceNames(ctx: Ctx, {db}: Deps) {
  const rows = await visibleAssessments(db, ctx.state.caller.ability)
  return new Map(rows.map((row) => [row.id, assessmentName(row, ctx.state.lang, translatorFor(ctx))]))
}

async function readDuplicateOptions(ctx: Ctx, deps: Deps, {id, unitId, assessmentId}: ImprovementActionTable) {
  // An action that was closed before the assessment began cannot be what its recommendation repeats.
  const since = (await rowById(deps.db, 'qualityAssessment', assessmentId))?.startsOn ?? ''
  const sources = await readSourceNames(ctx, deps)
  const rows = await listVisibleImprovements(deps.db, ctx.state.caller.ability, ['open', 'done', 'closed'])
  return rows
    .filter((row) => row.id !== id && row.unitId === unitId && (row.closedOn ?? since) >= since)
    .sort((a, b) => Number(isImprovementActive(b)) - Number(isImprovementActive(a)))
    .map((row) => ({
      value: row.id,
      label: `${row.practice} ${row.remedy}`.trim(),
      help: `${sources.get(row.assessmentId)} · ${improvementBadge(row, getPageViewerContext(ctx, deps)).label}`,
    }))
}

async function showImprovement(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await createRecordByIdLoader(deps, improvements, 'read')(ctx)
  const assessment = orNotFound(await assessmentById(deps.db, row.assessmentId))
  const {actor} = ctx.state.caller
  const files = await listFileViewsByRecord(
    deps,
    'ImprovementAction',
    await listImprovementLineageIds(deps.db, row),
    translatorFor(ctx),
  )
  const details = {
    row,
    assessment,
    own: row.state === 'done' && (await isSelfVerificationBarred(deps.db, row, actor.officialId, deps.clock.today())),
    duplicates: await readDuplicateImprovements(deps.db, row.id),
    followUps: await listImprovementFollowUps(deps.db, row.id),
    files: [...files.values()].flat(),
    history: await loadTimeline(deps, ctx.state.caller, 'ImprovementAction', row.id, ctx.state.lang),
  }
  show(ctx, deps, 'quality/improvement/show', improvementPage(details, getPageViewerContext(ctx, deps)))
}
