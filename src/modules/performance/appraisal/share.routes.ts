import {type Action, can, type Deps, type Translate} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {fullName} from '#thai'
import {type Ctx, formGroup, getPageViewerContext, type PageViewerContext, pageHead, type Routes, show} from '#web'
import {buildFieldError} from '#web/fields'
import {translateFormTexts} from '../forms.ts'
import {buildAppraisalCrumbs} from './appraisal.page.ts'
import {
  appraisalById,
  findVisibleAppraisalSegment,
  listAppraisalItems,
  loadOfficialAndUnitNames,
} from './appraisal.store.ts'
import {appraisalFormPath, appraisalSegmentPath, appraisalSegmentSubject, appraisalSubject} from './appraisal.ts'
import {loadReportedIndicatorLevels} from './forms.store.ts'
import {listIndicatorDifferences} from './proposed-indicators.actions.ts'
import {canSeeAppraisalLevels} from './replaced-scoring.ts'
import {
  type AppraisalSegmentRef,
  reopenAppraisalSegment,
  saveAppraisalIndicators,
  saveAppraisalSelfAssessment,
  scoreAppraisalSegment,
} from './share.actions.ts'
import {
  appraisalIndicatorFields,
  buildAppraisalIndicatorRows,
  buildAppraisalLevelFields,
  findAppraisalItemInput,
  getAppraisalLevelFieldName,
  getAppraisalNoteFieldName,
  listIndicatorRowKeys,
  validateAppraisalIndicators,
} from './share.fields.ts'
import {
  type AppraisalSegmentData,
  appraisalIndicatorsPage,
  appraisalRatingFormPage,
  buildAppraisalIndicatorFormValues,
  buildAppraisalRatingFormValues,
  getRatingFormMessagePrefix,
  listAppraisalSegmentIndicators,
} from './share.page.ts'
import {buildAppraisalSegmentCard, type OfficialAndUnitNames} from './share-card.page.ts'
import {buildNextAppraiseeLink} from './tasks.page.ts'
import {findNextAppraisalSegmentToAssess} from './tasks.store.ts'

/**
 * Builds the page of a single appraisal segment, for an appraiser who appraised the official for only part of the
 * round.
 */
function sharePage(
  {form, share, items, names}: AppraisalSegmentData & {names: OfficialAndUnitNames},
  reader: PageViewerContext,
) {
  const {ability} = reader
  // An appraiser always sees the scores of the segment that they appraise. Other users see the scores only if they may
  // read the appraisal's result.
  const canSeeScores = can(ability, 'assess', appraisalSegmentSubject, share) || canSeeAppraisalLevels(ability, form)
  const card = buildAppraisalSegmentCard(share, 2, {form, items, names}, canSeeScores, reader)
  return {
    ...pageHead(fullName(form), ...buildAppraisalCrumbs(form, reader)),
    lead: [form.positionTitle, form.positionLevel].filter(Boolean).join(' · '),
    next: card.ways.find(({main}) => main) ?? null,
    share: card,
  }
}

const shareRoutePattern = appraisalSegmentPath({appraisalId: ':id', id: ':share'})

type Actions = readonly Action<'AppraisalShare'>[]

/** The permissions that allow scoring: as the appraiser, or as HR recording what the appraiser signed on paper. */
const scoringActions: Actions = ['assess', 'transcribe']

const canDoAny = (ctx: Ctx, actions: Actions, {share}: AppraisalSegmentData): boolean =>
  actions.some((action) => can(ctx.state.caller.ability, action, appraisalSegmentSubject, share))

const toShareRef = ({share}: AppraisalSegmentData): AppraisalSegmentRef => ({
  appraisalId: share.appraisalId,
  shareId: share.id,
})
const buildLeadValues = ({form, share}: AppraisalSegmentData) => ({
  name: fullName(form),
  from: share.startsOn,
  to: share.endsOn,
})
const listRowKeys = (record: AppraisalSegmentData, ctx: Ctx) =>
  listIndicatorRowKeys(listAppraisalSegmentIndicators(record).length, ctx.state.body)

/**
 * Registers the pages for one segment (part of the period) of an official's appraisal. They cover agreeing on the
 * indicators, the official's self-assessment and the appraiser's ratings.
 */
export function appraisalSegmentRoutes(router: Routes, deps: Deps): void {
  router.get(shareRoutePattern, (ctx) => showShare(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'appraisal',
    flashOf: (name) => `appraisal.said.${name}`,
    load: (ctx) => loadRequestedShare(ctx, deps),
    above: ({form, back}, t) => [...buildAppraisalCrumbs(form, {t}), {label: fullName(form), href: back}],
  })
  const shareFor = (actions: Actions) => async (ctx: Ctx) => {
    const record = await loadRequestedShare(ctx, deps)
    if (!canDoAny(ctx, actions, record)) throw forbidden()
    return record
  }
  async function buildDifferenceCallout(record: AppraisalSegmentData, t: Translate) {
    const differences = await listIndicatorDifferences(deps.db, record)
    const items = differences.map(({key, values}) => ({text: t(key, values), href: null}))
    return items.length > 0
      ? ({tone: 'attention', title: t('appraisal.difference.title'), text: null, items} as const)
      : null
  }
  form('agreed', {
    path: `${shareRoutePattern}/indicators`,
    load: shareFor([...scoringActions, 'self-assess']),
    requireOpen(record, ctx) {
      if (record.share.state === 'scored') throw conflict('appraisal.problem.scored')
      if (record.share.state !== 'agreeing' && !canDoAny(ctx, scoringActions, record))
        throw conflict('appraisal.problem.settled')
    },
    fields: appraisalIndicatorFields,
    adapt: (record, ctx) => ({indicators: buildAppraisalIndicatorRows(listRowKeys(record, ctx))}),
    widgets: () => ({agreed: null}),
    values: buildAppraisalIndicatorFormValues,
    version: ({share}) => share.version,
    async page(record, t, ctx) {
      const onPaper = canDoAny(ctx, ['transcribe'], record) && !canDoAny(ctx, ['assess'], record)
      const prefix = onPaper ? 'appraisal.indicatorsOnPaper' : 'appraisal.indicators'
      return {
        ...translateFormTexts(prefix, t, buildLeadValues(record)),
        callout: await buildDifferenceCallout(record, t),
      }
    },
    view: 'performance/appraisal/indicators',
    async model(record, {page}, ctx) {
      const toSettle = canDoAny(ctx, scoringActions, record) && record.share.state === 'agreeing'
      return appraisalIndicatorsPage(await page(), listRowKeys(record, ctx), toSettle, getPageViewerContext(ctx, deps))
    },
    check: validateAppraisalIndicators,
    run(tx, record, {indicators: rows, agreed}, {version}) {
      const indicators = rows.flatMap(({name, target, weight}) => (name && weight ? [{name, target, weight}] : []))
      return saveAppraisalIndicators(tx, toShareRef(record), {indicators, agreed, version})
    },
  })
  for (const {name, path, actions, assesses, save} of [
    {
      name: 'selfAssessed',
      path: 'self-assessment',
      actions: ['self-assess'],
      assesses: false,
      save: saveAppraisalSelfAssessment,
    },
    {name: 'scored', path: 'scores', actions: scoringActions, assesses: true, save: scoreAppraisalSegment},
  ] as const)
    form(name, {
      path: `${shareRoutePattern}/${path}`,
      load: shareFor(actions),
      requireOpen({share: {state}}) {
        if (state === 'scored') throw conflict('appraisal.problem.scored')
        if (state === 'agreeing') throw conflict('appraisal.problem.notAgreed')
      },
      fields: buildAppraisalLevelFields([], assesses),
      adapt: ({items}) => buildAppraisalLevelFields(items, assesses),
      widgets: ({items}) => ({
        finished: null,
        ...(!assesses && Object.fromEntries(items.map((item) => [getAppraisalNoteFieldName(item), null]))),
      }),
      values: async (record) =>
        buildAppraisalRatingFormValues(record, await loadReportedIndicatorLevels(deps.db, record), assesses),
      version: ({share}) => share.version,
      page: async (record, t, ctx) => ({
        ...translateFormTexts(
          getRatingFormMessagePrefix(record, assesses, ctx.state.caller),
          t,
          buildLeadValues(record),
        ),
        callout: await buildDifferenceCallout(record, t),
      }),
      view: 'performance/appraisal/levels',
      model: async (record, {page}, ctx) =>
        appraisalRatingFormPage(
          await page(),
          {...record, reported: await loadReportedIndicatorLevels(deps.db, record)},
          assesses,
          getPageViewerContext(ctx, deps),
        ),
      check: (input, {items}) =>
        items
          .filter((item) => input.finished && findAppraisalItemInput(input, item)?.level === null)
          .map((item) => buildFieldError(getAppraisalLevelFieldName(item), 'appraisal.problem.level')),
      async run(tx, record, input, {version}) {
        const {comment, finished} = input
        const levels = record.items.map((item) => {
          const {level = null, note = null} = findAppraisalItemInput(input, item) ?? {}
          return {id: item.id, level, note}
        })
        await save(tx, toShareRef(record), {levels, comment, finished, version})
        return finished
      },
      flash: (finished) => `appraisal.said.${name}${finished ? '' : 'Draft'}`,
    })
  form('reopened', {
    postTo: `${shareRoutePattern}/reopening`,
    run: (tx, record) => reopenAppraisalSegment(tx, toShareRef(record)),
  })
}

/**
 * Loads the appraisal segment (one part of the appraisal period) named in the URL, and its parent appraisal as `form`.
 * Some users may read the segment but not the whole appraisal. Pages therefore show only the official's name and the
 * round from `form`.
 */
async function loadRequestedShare(ctx: Ctx, deps: Deps): Promise<AppraisalSegmentData> {
  const {id = '', share: shareId = ''} = ctx.params
  const {ability} = ctx.state.caller
  const known = idPattern.test(id) && idPattern.test(shareId)
  const share = known ? await findVisibleAppraisalSegment(deps.db, ability, id, shareId) : undefined
  const form = share && (await appraisalById(deps.db, id))
  if (!share || !form) throw notFound()
  const back = can(ability, 'read', appraisalSubject, form) ? appraisalFormPath(id) : appraisalSegmentPath(share)
  return {form, share, items: await listAppraisalItems(deps.db, [share.id]), back}
}

async function showShare(ctx: Ctx, deps: Deps): Promise<void> {
  const record = await loadRequestedShare(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const names = await loadOfficialAndUnitNames(deps.db, [record.share.assessorId], [record.share.unitId])
  const following = buildNextAppraiseeLink(
    await findNextAppraisalSegmentToAssess(deps.db, reader.ability, [record.share], reader.today),
  )
  show(ctx, deps, 'performance/appraisal/share', {...sharePage({...record, names}, reader), following})
}
