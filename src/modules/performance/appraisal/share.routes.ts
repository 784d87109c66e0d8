import {type Action, can, type Deps, type Tx, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {actionRoute, type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {readerOf} from '../reader.ts'
import {appraisalById, itemsOfShares, namesOf, visibleShare} from './appraisal.store.ts'
import {appraisalSubject, formPath, indicatorsForm, levelsForm, sharePath, shareSubject} from './appraisal.ts'
import {levelsPage} from './levels.page.ts'
import {reportedLevels} from './reported.store.ts'
import {agreeIndicators, assessOneself, type Place, reopenShare, scoreShare} from './share.actions.ts'
import {indicatorsPage, type ShareRead} from './share.page.ts'
import {sharePage} from './share-part.page.ts'
import {followingShown} from './tasks.page.ts'
import {nextToAssess} from './tasks.store.ts'

const one = sharePath({appraisalId: ':id', id: ':share'})

/** The assessor, or HR copying what the assessor signed on paper. */
const scoring: Action<'AppraisalShare'>[] = ['assess', 'transcribe']

/** The pages of one share: its indicators, the official's own view and the assessor's levels. */
export function shareRoutes(router: Routes, deps: Deps): void {
  router.get(one, async (ctx) => {
    const read = await shareOf(ctx as Ctx, deps)
    const reader = readerOf(ctx as Ctx, deps)
    const {assessorId, unitId} = read.share
    const names = await namesOf(deps.db, [assessorId], [unitId])
    const following = followingShown(await nextToAssess(deps.db, reader.ability, [read.share], reader.today))
    show(ctx as Ctx, deps, 'performance/appraisal/share', {...sharePage({...read, names}, reader), following})
  })
  formRoute(router, {
    path: `${one}/indicators`,
    show: async (ctx, formState) => {
      const read = await shareFor(ctx, deps, formState, ...scoring, 'self-assess')
      const settles = scoring.some((action) => may(ctx, action, read))
      if (!settles && read.share.state !== 'agreeing' && formState.values === null)
        throw conflict('appraisal.problem.settled')
      const page = indicatorsPage(read, settles, formState, readerOf(ctx, deps))
      show(ctx, deps, 'performance/appraisal/indicators', page, formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'agreed', (tx, place) => agreeIndicators(tx, place, readForm(indicatorsForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/self-assessment`,
    show: (ctx, formState) => showLevels(ctx, deps, 'self', formState),
    submit: (ctx) => submitLevels(ctx, deps, ['self-assess'], 'selfAssessed', assessOneself),
  })
  formRoute(router, {
    path: `${one}/scores`,
    show: (ctx, formState) => showLevels(ctx, deps, 'assessor', formState),
    submit: (ctx) => submitLevels(ctx, deps, scoring, 'scored', scoreShare),
  })
  actionRoute(router, `${one}/reopening`, (ctx) => change(ctx, deps, 'reopened', reopenShare))
}

/**
 * The share in the address. Of the form itself only the name and the round are used, since some readers may see no
 * more.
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

const may = (ctx: Ctx, action: Action<'AppraisalShare'>, {share}: Pick<ShareRead, 'share'>): boolean =>
  can(ctx.state.caller.ability, action, shareSubject, share)

/**
 * The same for a page with a form. It refuses to open when the share is already scored, unless it has typed values to
 * give back.
 */
async function shareFor(
  ctx: Ctx,
  deps: Deps,
  formState: FormState,
  ...actions: Action<'AppraisalShare'>[]
): Promise<ShareRead> {
  const read = await shareOf(ctx, deps)
  if (!actions.some((action) => may(ctx, action, read))) throw forbidden()
  if (formState.values === null && read.share.state === 'scored') throw conflict('appraisal.problem.scored')
  return read
}

async function showLevels(ctx: Ctx, deps: Deps, by: 'self' | 'assessor', formState: FormState): Promise<void> {
  const read = await shareFor(ctx, deps, formState, ...(by === 'self' ? (['self-assess'] as const) : scoring))
  if (formState.values === null && read.share.state === 'agreeing') throw conflict('appraisal.problem.notAgreed')
  const reported = await reportedLevels(
    deps.db,
    read.items.flatMap(({indicatorId}) => indicatorId ?? []),
  )
  const page = levelsPage({...read, reported}, by, formState, readerOf(ctx, deps))
  show(ctx, deps, 'performance/appraisal/levels', page, formState.status)
}

async function submitLevels(
  ctx: Ctx,
  deps: Deps,
  actions: readonly Action<'AppraisalShare'>[],
  flashKey: string,
  act: typeof scoreShare,
): Promise<Done> {
  const read = await shareOf(ctx, deps)
  if (!actions.some((action) => may(ctx, action, read))) throw forbidden()
  const input = readForm(levelsForm(read.items), ctx.state.body)
  return change(ctx, deps, input.finished ? flashKey : `${flashKey}Draft`, (tx, place) => act(tx, place, input))
}

/** Changes the share in the address, then returns to the page on which the reader sees it. */
async function change(
  ctx: Ctx,
  deps: Deps,
  flashKey: string,
  act: (tx: Tx, place: Place) => Promise<unknown>,
): Promise<Done> {
  const {share, back} = await shareOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, {appraisalId: share.appraisalId, shareId: share.id})
    return back
  })
  return {location, flash: {key: `appraisal.said.${flashKey}`}}
}
