import {canSome, type Deps} from '#core'
import {conflict, forbidden, notFound, orNotFound} from '#lib'
import {approvalFields, decisionPath, proposalFor, stateBadge} from '#services/approvals'
import {showDestroyed} from '#services/disposal'
import {draftCallout, originalFields, showIssued, signerNote} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {isSourceConfirmed} from '#services/settings'
import {fiscalYearOf, fullName} from '#thai'
import {
  type Ctx,
  correctionReason,
  earlierWork,
  field,
  formGroup,
  idParam,
  panelsOf,
  queryOf,
  type Routes,
  readerOf,
  show,
  translatorFor,
  withdrawalButton,
} from '#web'
import {tellResults} from '../appraisal/appraisal.actions.ts'
import {planForms} from '../appraisal/forms.actions.ts'
import type {RoundState} from '../appraisal/tables.ts'
import {formCounts, ownAppraisals, withoutAssessor} from '../appraisal/tasks.store.ts'
import {isScreened} from '../calibration/screening/index.ts'
import {optionsByName} from '../forms.ts'
import {approvalRequestsOf} from '../papers-open.store.ts'
import {announcement} from './announcement.paper.ts'
import {announcementNumberQuestions} from './announcement-number.ts'
import {latenessWarning, sourceDoubt} from './announcement-warnings.ts'
import {positionTypes} from './competencies.ts'
import {assertReleased, correctReleaseDate, paperCorrectionPath} from './release-date.actions.ts'
import {
  announceRound,
  makeRounds,
  mayEditRound,
  proposeRound,
  recordAnnouncement,
  roundWithdrawal,
  settleAnnouncement,
} from './round.actions.ts'
import {announcementFields, announcementValues, bandRows, checkAnnouncement, publicationFields} from './round.fields.ts'
import {roundBadge, roundPage, roundsPage} from './round.page.ts'
import {roundApproval} from './round.paper.ts'
import {
  type RoundRow,
  roundsOfYear,
  roundsOpenBefore,
  roundYears,
  unitsToAppraise,
  visibleRound,
} from './round.store.ts'
import {
  appraisalsCrumb,
  appraisalsPath,
  bandsOf,
  isOfCivilServants,
  releaseDatePath,
  roundName,
  roundPath,
  roundSubject,
  roundsPath,
} from './round.ts'

const one = roundPath(':id')

const requireState =
  (expected: RoundState) =>
  ({state}: RoundRow) => {
    if (state !== expected) throw conflict(`appraisalRound.problem.state.${state}`)
  }

export function roundRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: appraisalsPath,
    view: 'performance/round/index',
    page: (ctx) => loadRounds(ctx, deps),
  })
  const messages = {messages: 'appraisalRound', keyOf: (name: string) => `appraisalRound.${name}`}
  const thisYear = () => fiscalYearOf(deps.clock.today())
  formGroup(router, deps, {...messages, above: (_, t) => [appraisalsCrumb(t)]})('make', {
    path: `${roundsPath}/new`,
    postTo: roundsPath,
    load({state: {caller}}) {
      if (!canSome(caller.ability, 'edit', roundSubject)) throw forbidden()
      return unitsToAppraise(deps.db, caller.ability)
    },
    fields: {fiscalYear: field.integer(2550, 2700, {kind: 'select', blank: null}), unitId: field.reference()},
    widgets: (units) => ({
      fiscalYear: {
        options: [0, 1, -1].map((ahead) => String(thisYear() + ahead)).map((value) => ({value, label: value})),
      },
      unitId: {options: optionsByName(units)},
    }),
    values: (units) => ({
      fiscalYear: thisYear(),
      unitId: (units.find(({kind}) => kind === 'province') ?? units[0])?.id,
    }),
    run: async (tx, _, input) => ({count: await makeRounds(tx, input), year: input.fiscalYear}),
    redirect: ({year}) => `${appraisalsPath}?year=${year}`,
    flash: ({count}) => ({key: 'appraisalRound.said.made', values: {count}}),
    created: true,
  })
  router.get(one, (ctx) => showRound(ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx, deps))
  const form = formGroup(router, deps, {
    ...messages,
    async load(ctx) {
      const round = await roundOf(ctx, deps)
      if (!mayEditRound(ctx.state.caller.ability, round)) throw forbidden()
      return round
    },
    above: (round, t) => [appraisalsCrumb(t), {label: roundName(round, {t}), href: roundPath(round.id)}],
  })
  form('settle', {
    path: `${one}/edit`,
    requireOpen: requireState('draft'),
    fields: announcementFields,
    adapt: (round) => ({bands: bandRows(bandsOf(round))}),
    widgets: (round) =>
      isOfCivilServants(round) ? {} : Object.fromEntries(positionTypes.map((_, at) => [`type${at}`, null])),
    values: announcementValues,
    version: (round) => round.version,
    check: checkAnnouncement,
    run: (tx, {id}, input, {version}) => settleAnnouncement(tx, id, {...input, version}),
    flash: 'appraisalRound.said.settled',
  })
  form('propose', {
    path: `${one}/proposal`,
    requireOpen: requireState('draft'),
    ...proposalFor(roundApproval.routes, 'appraisalRound.field'),
    page: ({id}, t) => ({callout: draftCallout(t, announcement.name, id, `${roundPath(id)}/print`)}),
    run: (tx, {id}, input) => proposeRound(tx, deps, id, input),
    flash: 'appraisalRound.said.proposed',
  })
  form('publish', {
    path: `${one}/announcement`,
    requireOpen: requireState('approved'),
    fields: {...publicationFields, ...originalFields},
    values: () => ({announcedOn: deps.clock.today()}),
    version: (round) => round.version,
    questions: (round, input) =>
      announcementNumberQuestions(deps.db, round, input.announcementNumber, input.announcedOn),
    run: (tx, {id}, input, {version}) => announceRound(tx, deps, id, {...input, version}),
    flash: 'appraisalRound.said.announced',
  })
  form('fromPaper', {
    path: `${one}/from-paper`,
    requireOpen: requireState('draft'),
    fields: {
      ...approvalFields,
      paperNumber: field.text(100, {label: 'appraisalRound.field.announcementNumber', width: 'medium'}),
    },
    widgets: offerSigners(deps, 'appraisal-announced'),
    version: (round) => round.version,
    questions: (round, {paperNumber, doneOn}) => announcementNumberQuestions(deps.db, round, paperNumber, doneOn),
    run: (tx, {id}, input, {version}) => recordAnnouncement(tx, deps, id, {...input, version}),
    flash: 'appraisalRound.said.announced',
  })
  form('releaseDate', {
    path: releaseDatePath(':id'),
    requireOpen: assertReleased,
    elsewhere: (round) => paperCorrectionPath(deps.db, round),
    fields: {toldOn: field.actDay(), reason: correctionReason},
    values: ({toldOn}) => ({toldOn}),
    version: (round) => round.version,
    run: (tx, {id}, input, {version}) => correctReleaseDate(tx, id, {...input, version}),
  })
  form('remove', {
    postTo: `${one}/removal`,
    ...withdrawalButton(deps, roundWithdrawal),
    redirect: () => appraisalsPath,
    flash: 'appraisalRound.said.removed',
  })
  form('forms', {postTo: `${one}/forms`, run: (tx, {id}) => planForms(tx, id), redirect: (job) => job, flash: null})
  form('tell', {postTo: `${one}/results`, run: (tx, {id}) => tellResults(tx, id), flash: 'appraisalRound.said.told'})
}

async function roundOrRest(ctx: Ctx, deps: Deps): Promise<RoundRow> {
  return orNotFound(await visibleRound(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/**
 * Loads the appraisal round identified in the URL.
 * @throws Refusal not-found if it does not exist, is destroyed, or the user may not see it.
 */
export async function roundOf(ctx: Ctx, deps: Deps): Promise<RoundRow> {
  const round = await roundOrRest(ctx, deps)
  if (round.destroyedOn) throw notFound()
  return round
}

async function loadRounds(ctx: Ctx, deps: Deps) {
  const reader = readerOf(ctx, deps)
  const {actor} = ctx.state.caller
  if (!canSome(reader.ability, 'read', roundSubject)) throw forbidden()
  const now = fiscalYearOf(reader.today)
  const requested = queryOf(ctx).year ?? ''
  const year = /^2[567]\d\d$/.test(requested) ? Number(requested) : now
  const years = [...new Set([now, year, ...(await roundYears(deps.db, reader.ability))])].sort((a, b) => b - a)
  const own = actor.officialId === null ? null : await ownAppraisals(deps.db, actor.officialId)
  const rounds = await roundsOfYear(deps.db, reader.ability, year)
  const earlier = await earlierWork(year, reader, async () =>
    (await roundsOpenBefore(deps.db, reader.ability, year)).map((round) => ({
      label: roundName(round, reader),
      note: `${round.unitName} · ${roundBadge(round, reader).label}`,
      href: roundPath(round.id),
    })),
  )
  return {...roundsPage({year, years, rounds, own}, reader), earlier}
}

async function showRound(ctx: Ctx, deps: Deps): Promise<void> {
  const round = await roundOrRest(ctx, deps)
  const reader = readerOf(ctx, deps)
  const {id, destroyedOn} = round
  if (destroyedOn) {
    const above = [appraisalsCrumb(reader.t)]
    return showDestroyed(ctx, deps, {subject: roundSubject, id, title: roundName(round, reader), above, destroyedOn})
  }
  const canEdit = mayEditRound(reader.ability, round)
  const without = canEdit ? await withoutAssessor(deps.db, reader.ability, round.id) : []
  const approvalRequests = canEdit ? await approvalRequestsOf(deps.db, reader.ability, roundSubject, round.id) : []
  const data = {
    round,
    isSourceChecked: await isSourceConfirmed(deps.db, 'appraisal.sourceChecked'),
    forms: canEdit
      ? {
          counts: await formCounts(deps.db, reader.ability, round.id),
          without: without.map((form) => ({id: form.id, name: fullName(form), unit: form.unitName})),
          screened: Boolean(round.screenedOn) || (await isScreened(deps.db, round.id)),
        }
      : null,
    papers: approvalRequests.map((approvalRequest) => ({
      href: approvalRequest.opens ? decisionPath(approvalRequest.id) : null,
      title: approvalRequest.title,
      state: stateBadge(approvalRequest.state, reader.t),
    })),
    panels: await panelsOf(deps, ctx.state.caller, {subject: roundSubject, id}, reader.lang),
    history: canEdit ? await timelineFor(deps, ctx.state.caller, roundSubject, round.id, reader.lang) : null,
  }
  show(ctx, deps, 'performance/round/show', roundPage(data, reader))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const round = await roundOf(ctx, deps)
  const drafting = round.announcedOn === null
  const warnings = drafting ? [await sourceDoubt(deps.db, round), latenessWarning(round, deps.clock.today())] : []
  const since = warnings.flatMap((warning) => (warning ? [signerNote(translatorFor(ctx), warning)] : []))
  await showIssued(ctx, deps, announcement, round.id, {drafting, since})
}
