import {can, canSome, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {decisionPath, proposal, stateBadge} from '#services/approvals'
import {showDestroyed} from '#services/disposal'
import {showIssued} from '#services/documents'
import {timelineFor} from '#services/history'
import {fiscalYearOf, fullName} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  queryOf,
  type Routes,
  show,
} from '#web'
import {readForm} from '#web/fields'
import {tellResults} from '../appraisal/appraisal.actions.ts'
import {planForms} from '../appraisal/forms.actions.ts'
import type {AppraisalRoundTable, RoundState} from '../appraisal/tables.ts'
import {formCounts, ownAppraisals, withoutAssessor} from '../appraisal/tasks.store.ts'
import {isScreened} from '../calibration/screening/index.ts'
import {papersOf} from '../papers-open.store.ts'
import {readerOf} from '../reader.ts'
import {announcement} from './announcement.paper.ts'
import {announceRound, keepsRound, makeRounds, proposeRound, removeRound, settleAnnouncement} from './round.actions.ts'
import {roundPage} from './round.page.ts'
import {type RoundRow, roundsOfYear, roundYears, unitsToAppraise, visibleRound} from './round.store.ts'
import {
  announcementForm,
  appraisalsPath,
  newRounds,
  publication,
  roundName,
  roundPath,
  roundStep,
  roundSubject,
  roundsPath,
} from './round.ts'
import {announcementPage, newRoundsForm, proposalPage, publicationPage} from './round-form.page.ts'
import {roundsPage} from './rounds.page.ts'

const one = roundPath(':id')
const change = changing(roundOf, roundPath, 'appraisalRound.said.')

export function roundRoutes(router: Routes, deps: Deps): void {
  router.get(appraisalsPath, (ctx) => showRounds(ctx as Ctx, deps))
  formRoute(router, {
    path: `${roundsPath}/new`,
    action: roundsPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showRound(ctx as Ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    show: (ctx, formState) => showOwn(ctx, deps, formState, 'draft', announcementPage),
    submit: (ctx) =>
      change(ctx, deps, 'settled', (tx, id) =>
        settleAnnouncement(tx, id, (round) => readForm(announcementForm(round), ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, formState) => showOwn(ctx, deps, formState, 'draft', proposalPage),
    submit: (ctx) => submitProposal(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/announcement`,
    show: (ctx, formState) => showOwn(ctx, deps, formState, 'approved', publicationPage),
    submit: (ctx) =>
      change(ctx, deps, 'announced', (tx, id) => announceRound(tx, deps, id, readForm(publication, ctx.state.body))),
  })
  actionRoute(router, `${one}/removal`, async (ctx) => {
    const {id} = await roundOf(ctx, deps)
    const {version} = readForm(roundStep, ctx.state.body)
    await transact(deps, callerOf(ctx), (tx) => removeRound(tx, id, version))
    return {location: appraisalsPath, flash: {key: 'appraisalRound.said.removed'}}
  })
  actionRoute(router, `${one}/forms`, (ctx) => submitForms(ctx, deps))
  actionRoute(router, `${one}/results`, (ctx) => change(ctx, deps, 'told', tellResults))
}

async function roundOrRest(ctx: Ctx, deps: Deps): Promise<RoundRow> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleRound(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

/** The round in the address. @throws Refusal not-found, also if the reader may not see it, or it is destroyed */
export async function roundOf(ctx: Ctx, deps: Deps): Promise<RoundRow> {
  const round = await roundOrRest(ctx, deps)
  if (round.destroyedOn) throw notFound()
  return round
}

async function showRounds(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  const {actor} = ctx.state.caller
  if (!canSome(reader.ability, 'read', roundSubject)) throw forbidden()
  const now = fiscalYearOf(reader.today)
  const asked = queryOf(ctx).year ?? ''
  const year = /^2[567]\d\d$/.test(asked) ? Number(asked) : now
  const years = [...new Set([now, year, ...(await roundYears(deps.db, reader.ability))])].sort((a, b) => b - a)
  const own = actor.officialId === null ? null : await ownAppraisals(deps.db, actor.officialId)
  const rounds = await roundsOfYear(deps.db, reader.ability, year)
  show(ctx, deps, 'performance/round/index', roundsPage({year, years, rounds, own}, reader))
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'edit', roundSubject)) throw forbidden()
  const now = fiscalYearOf(reader.today)
  const units = await unitsToAppraise(deps.db, reader.ability)
  show(ctx, deps, 'form', newRoundsForm({units, years: [now, now + 1, now - 1]}, formState, reader), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'edit', roundSubject)) throw forbidden()
  const input = readForm(newRounds, ctx.state.body)
  let count = 0
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    count = await makeRounds(tx, input)
    return `${appraisalsPath}?year=${input.fiscalYear}`
  })
  return {location, flash: {key: 'appraisalRound.said.made', values: {count}}, created: true}
}

async function showRound(ctx: Ctx, deps: Deps): Promise<void> {
  const round = await roundOrRest(ctx, deps)
  const reader = readerOf(ctx, deps)
  const {id, destroyedOn} = round
  if (destroyedOn) {
    const above = [{label: reader.t('appraisalRound.many'), href: appraisalsPath}]
    return showDestroyed(ctx, deps, {subject: roundSubject, id, title: roundName(round, reader), above, destroyedOn})
  }
  const keeps = keepsRound(reader.ability, round)
  const without = keeps ? await withoutAssessor(deps.db, reader.ability, round.id) : []
  const papers = keeps ? await papersOf(deps.db, reader.ability, roundSubject, round.id) : []
  const read = {
    round,
    forms: keeps
      ? {
          counts: await formCounts(deps.db, reader.ability, round.id),
          without: without.map((form) => ({id: form.id, name: fullName(form), unit: form.unitName})),
          screened: await isScreened(deps.db, round.id),
        }
      : null,
    papers: papers.map((paper) => ({
      href: paper.opens ? decisionPath(paper.id) : null,
      title: paper.title,
      state: stateBadge(paper.state, reader.t),
    })),
    history: keeps ? await timelineFor(deps, ctx.state.caller, roundSubject, round.id, reader.lang) : null,
  }
  show(ctx, deps, 'performance/round/show', roundPage(read, reader))
}

type OwnPage = (
  round: AppraisalRoundTable,
  formState: FormState,
  reader: ReturnType<typeof readerOf>,
) => ReturnType<typeof announcementPage>

/** Opens a form only for HR, and only in the state in which it can be sent. */
async function showOwn(ctx: Ctx, deps: Deps, formState: FormState, state: RoundState, page: OwnPage): Promise<void> {
  const round = await roundOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', roundSubject, round)) throw forbidden()
  if (formState.values === null && round.state !== state) throw conflict(`appraisalRound.problem.state.${round.state}`)
  show(ctx, deps, 'form', page(round, formState, readerOf(ctx, deps)), formState.status)
}

async function submitProposal(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await roundOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    decisionPath(await proposeRound(tx, deps, id, readForm(proposal, ctx.state.body))),
  )
  return {location, flash: {key: 'appraisalRound.said.proposed'}}
}

async function submitForms(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await roundOf(ctx, deps)
  return {location: await transact(deps, callerOf(ctx), (tx) => planForms(tx, id))}
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await roundOf(ctx, deps)
  await showIssued(ctx, deps, announcement, id)
}
