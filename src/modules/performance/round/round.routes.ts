import {canSome, type Deps} from '#core'
import {conflict, forbidden, notFound, orNotFound} from '#lib'
import {
  buildApprovalScanNotes,
  buildSubmitForApprovalForm,
  decisionPath,
  decisionStateBadge,
  offerRequestSigners,
  paperApprovalFields,
} from '#services/approvals'
import {showDestroyedRecord} from '#services/disposal'
import {buildDraftLinksNotice, showIssuedDocument, signedCopyFields, signerNote} from '#services/documents'
import {loadTimeline} from '#services/history'
import {isBuiltInTextVerified} from '#services/settings'
import {createSignerWidgets} from '#services/signatures'
import {fiscalYearOf, fullName} from '#thai'
import {
  type Ctx,
  correctionReason,
  field,
  formGroup,
  getPageViewerContext,
  idParam,
  loadPriorYearBacklogCard,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  show,
  toFiscalYearOptions,
  translatorFor,
  withdrawalButton,
} from '#web'
import {readYearFilter} from '#web/fields'
import {releaseAppraisalResults} from '../appraisal/appraisal.actions.ts'
import {scheduleAppraisalCreation} from '../appraisal/forms.actions.ts'
import type {AppraisalRoundState} from '../appraisal/tables.ts'
import {
  countAppraisalsByStatus,
  listAppraisalsWithoutAssessor,
  listOfficialAppraisals,
} from '../appraisal/tasks.store.ts'
import {listApprovalRequestsWithAccess} from '../approval-requests.store.ts'
import {hasScreeningOpinion} from '../calibration/screening/index.ts'
import {toNamedSelectOptions} from '../forms.ts'
import {roundAnnouncementTemplate} from './announcement.paper.ts'
import {listAnnouncementNumberConfirmations} from './announcement-number.ts'
import {findAppraisalSourceWarning, getLateAnnouncementWarning} from './announcement-warnings.ts'
import {competencyPositionTypes} from './competencies.ts'
import {correctReleaseDate, findImportedScoresCorrectionPath, requireRoundReleaseDate} from './release-date.actions.ts'
import {
  announceRound,
  createAppraisalRounds,
  listYearsLackingRounds,
  mayEditRound,
  proposeRound,
  recordRoundAnnouncementFromPaper,
  roundWithdrawal,
  updateAppraisalRoundRules,
} from './round.actions.ts'
import {
  buildRatingBandRows,
  buildRoundRulesValues,
  roundPublicationFields,
  roundRulesFields,
  validateRoundRules,
} from './round.fields.ts'
import {roundConsistency} from './round.invariants.ts'
import {roundBadge, roundPage, roundsPage} from './round.page.ts'
import {roundApproval} from './round.paper.ts'
import {
  type AppraisalRoundRow,
  findVisibleAppraisalRound,
  listAppraisableUnits,
  listAppraisalRoundsOfYear,
  listAppraisalRoundYears,
  listEarlierUnfinishedRounds,
} from './round.store.ts'
import {
  appraisalsCrumb,
  appraisalsPath,
  formatAppraisalRoundName,
  isCivilServantRound,
  parseRatingBands,
  releaseDatePath,
  roundPath,
  roundSubject,
  roundsPath,
} from './round.ts'

const roundRoutePattern = roundPath(':id')

const requireState =
  (expected: AppraisalRoundState) =>
  ({state}: AppraisalRoundRow) => {
    if (state !== expected) throw conflict(`appraisalRound.problem.state.${state}`)
  }

export function roundRoutes(router: Routes, deps: Deps): void {
  router.get(appraisalsPath, (ctx) => showRounds(ctx, deps))
  const messages = {messages: 'appraisalRound', keyOf: (name: string) => `appraisalRound.${name}`}
  const thisYear = () => fiscalYearOf(deps.clock.today())
  const nearYears = () => [0, 1, -1].map((ahead) => thisYear() + ahead)
  formGroup(router, deps, {...messages, above: (_, t) => [appraisalsCrumb(t)]})('make', {
    path: `${roundsPath}/new`,
    postTo: roundsPath,
    load({state: {caller}}) {
      if (!canSome(caller.ability, 'edit', roundSubject)) throw forbidden()
      return listAppraisableUnits(deps.db, caller.ability)
    },
    fields: {fiscalYear: field.integer(2550, 2700, {kind: 'select', blank: null}), unitId: field.reference()},
    async widgets(units, t) {
      const lacking = await Array.fromAsync(units, ({id}) => listYearsLackingRounds(deps.db, id, nearYears()))
      const options = toFiscalYearOptions(nearYears(), t).map((option) => {
        const is = units.flatMap(({id}, at) => (lacking[at]?.includes(Number(option.value)) ? id : []))
        return {...option, onlyIf: {field: 'unitId', is: ['', ...is]}}
      })
      return {fiscalYear: {options}, unitId: {options: toNamedSelectOptions(units)}}
    },
    async values(units) {
      const unitId = (units.find(({kind}) => kind === 'province') ?? units[0])?.id
      const [fiscalYear = thisYear()] = await listYearsLackingRounds(deps.db, unitId ?? '', nearYears())
      return {fiscalYear, unitId}
    },
    run: async (tx, _, input) => ({count: await createAppraisalRounds(tx, input), year: input.fiscalYear}),
    redirect: ({year}) => `${appraisalsPath}?year=${year}`,
    flash: ({count}) => ({key: 'appraisalRound.said.made', values: {count}}),
    created: true,
  })
  router.get(roundRoutePattern, (ctx) => showRound(ctx, deps))
  router.get(`${roundRoutePattern}/print`, (ctx) => showPrint(ctx, deps))
  const form = formGroup(router, deps, {
    ...messages,
    async load(ctx) {
      const round = await loadRequestedAppraisalRound(ctx, deps)
      if (!mayEditRound(ctx.state.caller.ability, round)) throw forbidden()
      return round
    },
    above: (round, t) => [appraisalsCrumb(t), {label: formatAppraisalRoundName(round, {t}), href: roundPath(round.id)}],
  })
  form('settle', {
    path: `${roundRoutePattern}/edit`,
    requireOpen: requireState('draft'),
    fields: roundRulesFields,
    adapt: (round) => ({bands: buildRatingBandRows(parseRatingBands(round))}),
    widgets: (round) =>
      isCivilServantRound(round) ? {} : Object.fromEntries(competencyPositionTypes.map((_, at) => [`type${at}`, null])),
    values: buildRoundRulesValues,
    version: (round) => round.version,
    check: (input, round) => [
      ...validateRoundRules(input, round),
      ...roundConsistency.listProblems(deps.clock.today(), {...input, startsOn: round.startsOn, endsOn: round.endsOn}),
    ],
    run: (tx, {id}, input, {version}) => updateAppraisalRoundRules(tx, id, {...input, version}),
    flash: 'appraisalRound.said.settled',
  })
  form('propose', {
    path: `${roundRoutePattern}/proposal`,
    requireOpen: requireState('draft'),
    ...buildSubmitForApprovalForm(roundApproval.routes, 'appraisalRound.field'),
    page: ({id}, t) => ({
      callout: buildDraftLinksNotice(t, roundAnnouncementTemplate.name, id, `${roundPath(id)}/print`),
    }),
    run: (tx, {id}, input) => proposeRound(tx, deps, id, input),
    flash: 'appraisalRound.said.proposed',
  })
  form('publish', {
    path: `${roundRoutePattern}/announcement`,
    requireOpen: requireState('approved'),
    fields: {...roundPublicationFields, ...signedCopyFields},
    lead: async ({id}) => ({signer: await findRoundAnnouncementSigner(deps, id)}),
    values: () => ({announcedOn: deps.clock.today()}),
    version: (round) => round.version,
    questions: (round, input) =>
      listAnnouncementNumberConfirmations(deps.db, round, input.announcementNumber, input.announcedOn),
    run: (tx, {id}, input, {version}) => announceRound(tx, deps, id, {...input, version}),
    flash: 'appraisalRound.said.announced',
  })
  form('fromPaper', {
    path: `${roundRoutePattern}/from-paper`,
    requireOpen: requireState('draft'),
    fields: {
      ...paperApprovalFields,
      paperNumber: field.text(100, {label: 'appraisalRound.field.announcementNumber', width: 'medium'}),
    },
    widgets: createSignerWidgets(deps, 'appraisal-announced'),
    version: (round) => round.version,
    questions: (round, {paperNumber, doneOn}) =>
      listAnnouncementNumberConfirmations(deps.db, round, paperNumber, doneOn),
    run: (tx, {id}, input, {version}) => recordRoundAnnouncementFromPaper(tx, deps, id, {...input, version}),
    flash: 'appraisalRound.said.announced',
  })
  form('releaseDate', {
    path: releaseDatePath(':id'),
    requireOpen: requireRoundReleaseDate,
    elsewhere: (round) => findImportedScoresCorrectionPath(deps.db, round),
    fields: {toldOn: field.actDay(), reason: correctionReason},
    values: ({toldOn}) => ({toldOn}),
    version: (round) => round.version,
    run: (tx, {id}, input, {version}) => correctReleaseDate(tx, id, {...input, version}),
  })
  form('remove', {
    postTo: `${roundRoutePattern}/removal`,
    ...withdrawalButton(deps, roundWithdrawal),
    redirect: () => appraisalsPath,
    flash: 'appraisalRound.said.removed',
  })
  form('forms', {
    postTo: `${roundRoutePattern}/forms`,
    run: (tx, {id}) => scheduleAppraisalCreation(tx, id),
    redirect: (job) => job,
    flash: null,
  })
  form('tell', {
    postTo: `${roundRoutePattern}/results`,
    run: (tx, {id}) => releaseAppraisalResults(tx, id),
    flash: 'appraisalRound.said.told',
  })
}

async function loadRoundIncludingDestroyed(ctx: Ctx, deps: Deps): Promise<AppraisalRoundRow> {
  return orNotFound(await findVisibleAppraisalRound(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/**
 * Loads the appraisal round identified in the URL.
 * @throws Refusal not-found if it does not exist, is destroyed, or the user may not see it.
 */
async function loadRequestedAppraisalRound(ctx: Ctx, deps: Deps): Promise<AppraisalRoundRow> {
  const round = await loadRoundIncludingDestroyed(ctx, deps)
  if (round.destroyedOn) throw notFound()
  return round
}

async function showRounds(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = getPageViewerContext(ctx, deps)
  const {actor} = ctx.state.caller
  if (!canSome(reader.ability, 'read', roundSubject)) throw forbidden()
  const now = fiscalYearOf(reader.today)
  const year = readYearFilter(parseQueryParams(ctx)) ?? now
  const years = [...new Set([now, year, ...(await listAppraisalRoundYears(deps.db, reader.ability))])].sort(
    (a, b) => b - a,
  )
  const own = actor.officialId === null ? null : await listOfficialAppraisals(deps.db, actor.officialId)
  const rounds = await listAppraisalRoundsOfYear(deps.db, reader.ability, year)
  const earlier = await loadPriorYearBacklogCard(year, reader, async () =>
    (await listEarlierUnfinishedRounds(deps.db, reader.ability, year)).map((round) => ({
      label: formatAppraisalRoundName(round, reader),
      note: `${round.unitName} · ${roundBadge(round, reader).label}`,
      href: roundPath(round.id),
    })),
  )
  show(ctx, deps, 'performance/round/index', {...roundsPage({year, years, rounds, own}, reader), earlier})
}

async function showRound(ctx: Ctx, deps: Deps): Promise<void> {
  const round = await loadRoundIncludingDestroyed(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const {id, destroyedOn} = round
  if (destroyedOn) {
    const above = [appraisalsCrumb(reader.t)]
    return showDestroyedRecord(ctx, deps, {
      subject: roundSubject,
      id,
      title: formatAppraisalRoundName(round, reader),
      above,
      destroyedOn,
    })
  }
  const canEdit = mayEditRound(reader.ability, round)
  const without = canEdit ? await listAppraisalsWithoutAssessor(deps.db, reader.ability, round.id) : []
  const approvalRequests = canEdit
    ? await listApprovalRequestsWithAccess(deps.db, reader.ability, roundSubject, round.id)
    : []
  const data = {
    round,
    isSourceChecked: await isBuiltInTextVerified(deps.db, 'appraisal.sourceChecked'),
    forms: canEdit
      ? {
          counts: await countAppraisalsByStatus(deps.db, reader.ability, round.id),
          without: without.map((form) => ({id: form.id, name: fullName(form), unit: form.unitName})),
          screened: Boolean(round.screenedOn) || (await hasScreeningOpinion(deps.db, round.id)),
        }
      : null,
    papers: approvalRequests.map((approvalRequest) => ({
      href: approvalRequest.opens ? decisionPath(approvalRequest.id) : null,
      title: approvalRequest.title,
      state: decisionStateBadge(approvalRequest.state, reader.t),
    })),
    panels: await loadRecordPanels(deps, ctx.state.caller, {subject: roundSubject, id}, reader.lang),
    history: canEdit ? await loadTimeline(deps, ctx.state.caller, roundSubject, round.id, reader.lang) : null,
  }
  show(ctx, deps, 'performance/round/show', roundPage(data, reader))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const round = await loadRequestedAppraisalRound(ctx, deps)
  const drafting = round.announcedOn === null
  const warnings = drafting
    ? [await findAppraisalSourceWarning(deps.db, round), getLateAnnouncementWarning(round, deps.clock.today())]
    : []
  const since = warnings.flatMap((warning) => (warning ? [signerNote(translatorFor(ctx), warning)] : []))
  const {ability} = ctx.state.caller
  const scans = drafting ? [] : await buildApprovalScanNotes(deps, ability, round.decisionId, translatorFor(ctx))
  const offices = [round.unitKind === 'province' ? 'governor' : 'unit-head'] as const
  const toSign = {offices, matter: roundAnnouncementTemplate.name, subjectId: round.id, unitId: round.unitId}
  if (drafting) since.push(...(await offerRequestSigners(ctx, deps, toSign)))
  await showIssuedDocument(ctx, deps, roundAnnouncementTemplate, round.id, {drafting, since: [...since, ...scans]})
}

/** Returns the name and position of whoever approved an announcement, and so signs it. */
async function findRoundAnnouncementSigner(deps: Deps, id: string): Promise<string> {
  const {model} = (await roundAnnouncementTemplate.draw(deps, deps.db, id)) ?? {}
  return (model as {signature?: string[]} | undefined)?.signature?.join(' ') ?? ''
}
