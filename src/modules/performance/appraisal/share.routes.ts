import {type Action, can, type Deps} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {fullName} from '#thai'
import {type Ctx, formGroup, type PageReader, pageHead, type Routes, readerOf, show} from '#web'
import {problemAt} from '#web/fields'
import {textsOf} from '../forms.ts'
import {crumbsOf} from './appraisal.page.ts'
import {appraisalById, itemsOfShares, namesOf, visibleShare} from './appraisal.store.ts'
import {appraisalSubject, formPath, resultSubject, sharePath, shareSubject} from './appraisal.ts'
import {reportedLevels} from './forms.store.ts'
import {agreeIndicators, assessOneself, type Place, reopenShare, scoreShare} from './share.actions.ts'
import {
  checkIndicators,
  indicatorKeys,
  indicatorRows,
  indicatorsFields,
  levelField,
  levelsFields,
  noteField,
  rowOf,
} from './share.fields.ts'
import {
  indicatorsIn,
  indicatorsPage,
  indicatorValues,
  levelsKey,
  levelsPage,
  levelValues,
  type ShareRead,
} from './share.page.ts'
import {type Names, shareShown} from './share-card.page.ts'
import {followingShown} from './tasks.page.ts'
import {nextToAssess} from './tasks.store.ts'

/**
 * Builds the page of a single appraisal segment, for an appraiser who appraised the official for only part of the
 * round.
 */
function sharePage({form, share, items, names}: ShareRead & {names: Names}, reader: PageReader) {
  const {ability} = reader
  // Users see the levels that they gave themselves. They see another appraiser's levels only if they may read the
  // result.
  const sees = can(ability, 'assess', shareSubject, share) || can(ability, 'read', resultSubject, form)
  const card = shareShown(share, 2, {form, items, names}, sees, reader)
  return {
    ...pageHead(fullName(form), ...crumbsOf(form, reader)),
    lead: [form.positionTitle, form.positionLevel].filter(Boolean).join(' · '),
    next: card.ways.find(({main}) => main) ?? null,
    share: card,
  }
}

const one = sharePath({appraisalId: ':id', id: ':share'})

type Actions = readonly Action<'AppraisalShare'>[]

/** The permissions that allow scoring: as the appraiser, or as HR recording what the appraiser signed on paper. */
const scoring: Actions = ['assess', 'transcribe']

const may = (ctx: Ctx, actions: Actions, {share}: ShareRead): boolean =>
  actions.some((action) => can(ctx.state.caller.ability, action, shareSubject, share))

const placeOf = ({share}: ShareRead): Place => ({appraisalId: share.appraisalId, shareId: share.id})
const leadOf = ({form, share}: ShareRead) => ({name: fullName(form), from: share.startsOn, to: share.endsOn})
const keysOf = (record: ShareRead, ctx: Ctx) => indicatorKeys(indicatorsIn(record).length, ctx.state.body)

/**
 * Registers the pages of an appraisal segment: its indicators, the official's self-assessment and the appraiser's
 * levels.
 */
export function shareRoutes(router: Routes, deps: Deps): void {
  router.get(one, (ctx) => showShare(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'appraisal',
    flashOf: (name) => `appraisal.said.${name}`,
    load: (ctx) => shareOf(ctx, deps),
    above: ({form, back}, t) => [...crumbsOf(form, {t}), {label: fullName(form), href: back}],
  })
  const shareFor = (actions: Actions) => async (ctx: Ctx) => {
    const record = await shareOf(ctx, deps)
    if (!may(ctx, actions, record)) throw forbidden()
    return record
  }
  form('agreed', {
    path: `${one}/indicators`,
    load: shareFor([...scoring, 'self-assess']),
    requireOpen(record, ctx) {
      if (record.share.state === 'scored') throw conflict('appraisal.problem.scored')
      if (record.share.state !== 'agreeing' && !may(ctx, scoring, record)) throw conflict('appraisal.problem.settled')
    },
    fields: indicatorsFields,
    adapt: (record, ctx) => ({indicators: indicatorRows(keysOf(record, ctx))}),
    widgets: () => ({agreed: null}),
    values: indicatorValues,
    version: ({share}) => share.version,
    page(record, t, ctx) {
      const onPaper = may(ctx, ['transcribe'], record) && !may(ctx, ['assess'], record)
      return textsOf(onPaper ? 'appraisal.indicatorsOnPaper' : 'appraisal.indicators', t, leadOf(record))
    },
    view: 'performance/appraisal/indicators',
    async model(record, {page}, ctx) {
      const toSettle = may(ctx, scoring, record) && record.share.state === 'agreeing'
      return indicatorsPage(await page(), keysOf(record, ctx), toSettle, readerOf(ctx, deps))
    },
    check: checkIndicators,
    run(tx, record, {indicators: rows, agreed}, {version}) {
      const indicators = rows.flatMap(({name, target, weight}) => (name && weight ? [{name, target, weight}] : []))
      return agreeIndicators(tx, placeOf(record), {indicators, agreed, version})
    },
  })
  for (const {name, path, actions, assesses, save} of [
    {name: 'selfAssessed', path: 'self-assessment', actions: ['self-assess'], assesses: false, save: assessOneself},
    {name: 'scored', path: 'scores', actions: scoring, assesses: true, save: scoreShare},
  ] as const)
    form(name, {
      path: `${one}/${path}`,
      load: shareFor(actions),
      requireOpen({share: {state}}) {
        if (state === 'scored') throw conflict('appraisal.problem.scored')
        if (state === 'agreeing') throw conflict('appraisal.problem.notAgreed')
      },
      fields: levelsFields([], assesses),
      adapt: ({items}) => levelsFields(items, assesses),
      widgets: ({items}) => ({
        finished: null,
        ...(!assesses && Object.fromEntries(items.map((item) => [noteField(item), null]))),
      }),
      values: async (record) => levelValues(record, await reportedLevels(deps.db, record), assesses),
      version: ({share}) => share.version,
      page: (record, t, ctx) => textsOf(levelsKey(record, assesses, ctx.state.caller), t, leadOf(record)),
      view: 'performance/appraisal/levels',
      model: async (record, {page}, ctx) =>
        levelsPage(
          await page(),
          {...record, reported: await reportedLevels(deps.db, record)},
          assesses,
          readerOf(ctx, deps),
        ),
      check: (input, {items}) =>
        items
          .filter((item) => input.finished && rowOf(input, item)?.level === null)
          .map((item) => problemAt(levelField(item), 'appraisal.problem.level')),
      async run(tx, record, input, {version}) {
        const {comment, finished} = input
        const levels = record.items.map((item) => {
          const {level = null, note = null} = rowOf(input, item) ?? {}
          return {id: item.id, level, note}
        })
        await save(tx, placeOf(record), {levels, comment, finished, version})
        return finished
      },
      flash: (finished) => `appraisal.said.${name}${finished ? '' : 'Draft'}`,
    })
  form('reopened', {postTo: `${one}/reopening`, run: (tx, record) => reopenShare(tx, placeOf(record))})
}

/**
 * Loads the segment identified in the URL. Pages use only the official's name and the round from its appraisal, because
 * some users may see nothing more.
 */
async function shareOf(ctx: Ctx, deps: Deps): Promise<ShareRead> {
  const {id = '', share: shareId = ''} = ctx.params
  const {ability} = ctx.state.caller
  const known = idPattern.test(id) && idPattern.test(shareId)
  const share = known ? await visibleShare(deps.db, ability, id, shareId) : undefined
  const form = share && (await appraisalById(deps.db, id))
  if (!share || !form) throw notFound()
  const back = can(ability, 'read', appraisalSubject, form) ? formPath(id) : sharePath(share)
  return {form, share, items: await itemsOfShares(deps.db, [share.id]), back}
}

async function showShare(ctx: Ctx, deps: Deps): Promise<void> {
  const record = await shareOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const names = await namesOf(deps.db, [record.share.assessorId], [record.share.unitId])
  const following = followingShown(await nextToAssess(deps.db, reader.ability, [record.share], reader.today))
  show(ctx, deps, 'performance/appraisal/share', {...sharePage({...record, names}, reader), following})
}
