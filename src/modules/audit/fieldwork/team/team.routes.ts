import {type Action, can, type Deps, type Reader, type Translate} from '#core'
import {forbidden, notFound, orNotFound, pluckIds} from '#lib'
import {isAfterLastServiceDay, loadLastServiceDayLookup} from '#modules/personnel'
import {buildDraftLinksNotice, showIssuedDocument, signedDocumentPart, signedOriginalFields} from '#services/documents'
import {fullName} from '#thai'
import {
  buildTranslatedOptions,
  type Ctx,
  correctionForm,
  correctionReason,
  createChildEntryLoader,
  field,
  formGroup,
  getPageViewerContext,
  type Routes,
  show,
  withdrawalForm,
} from '#web'
import {validateDateRangeOrder} from '../../planning/auditor/auditor.fields.ts'
import {loadAuditorNames, visibleAuditors} from '../../planning/auditor/auditor.store.ts'
import {buildAccountWithoutOfficialError, createHasAuditorsCheck} from '../../set-up.ts'
import {createEngagementLoader, engagementCrumbs} from '../engagement/engagement.routes.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {loadRequestedEngagement} from '../programme/programme-loaders.ts'
import {discloseImpairment, draftDisclosure} from './disclosure.actions.ts'
import {disclosureMemo, disclosurePrintPath} from './disclosure.paper.ts'
import {impairmentById, listImpairments} from './impairment.store.ts'
import {type EngagementForImpairments, impairmentKey} from './impairment.ts'
import {countMemberUnfinishedWork, findAuditorsWithPossibleConflict, readTeam} from './read-team.ts'
import * as act from './team.actions.ts'
import {disclosureFields, peerReviewerFields, teamMemberFields} from './team.fields.ts'
import {describeUnfinishedWork, teamPage} from './team.page.ts'
import {listEngagementPeerReviewers, listTeamMemberships} from './team.store.ts'
import {teamPath} from './team.ts'

const teamRoute = `${engagementsPath}/:id/team`

export function teamRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const load = createEngagementLoader(deps, 'lead')
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'team',
    load,
    above: (row, t) => [...engagementCrumbs(row, t), {label: t('team.title'), href: teamPath(row.id)}],
  })
  router.get(teamRoute, (ctx) => showTeam(ctx, deps))
  form('member', {
    path: `${teamRoute}/members/new`,
    postTo: `${teamRoute}/members`,
    requireOpen: createHasAuditorsCheck(deps),
    fields: teamMemberFields,
    async widgets(row, t, ctx) {
      const lasting = (await listTeamMemberships(deps.db, row.id)).filter(({toDay}) => toDay === null)
      const options = (await auditorOptions(ctx, deps, row, t)).map((option) =>
        lasting.some(({officialId}) => officialId === option.value)
          ? {...option, disabled: true, help: t('team.problem.memberAlready')}
          : {...option, disabled: option.isBarred},
      )
      return {
        officialId: {options},
        ...(lasting.some(({role}) => role === 'lead') && {
          role: {options: buildTranslatedOptions(['member'], 'team.role', t)},
        }),
      }
    },
    values: () => ({role: 'member', fromDay: clock.today()}),
    version: () => 0,
    run: (tx, {id}, input) => act.assignTeamMember(tx, id, input),
    flash: 'team.said.assigned',
  })
  form('lead', {
    postTo: `${teamRoute}/members/:member/lead`,
    run: (tx, {id}, _, {version, param}) => act.changeTeamLead(tx, id, param('member'), {version}),
    flash: 'team.said.leadChanged',
  })
  const loadMember = createChildEntryLoader(deps, load, namedMembers, 'member')
  form('removal', {
    path: `${teamRoute}/members/:member/removal`,
    load: loadMember,
    fields: {
      toDay: field.date({label: 'team.field.lastDay'}),
      reason: field.textarea(2000, {help: 'team.field.reasonHelp'}),
    },
    values: () => ({toDay: clock.today()}),
    version: ({entry}) => entry.version,
    async page({entry: member, ...engagement}, t, ctx) {
      const data = await readTeam(db, ctx.state.caller.ability, engagement, clock.today())
      const name = data.file.small.member.find(({id}) => id === member.id)?.whoName ?? ''
      const what = describeUnfinishedWork(countMemberUnfinishedWork(data, member.officialId, clock.today()), t).join(
        ' · ',
      )
      const lead = `${t('team.form.removal.lead')} ${t('team.form.removal.who', {name})}`
      return {lead: what ? `${lead} ${t('team.leftOpen', {what})}` : lead}
    },
    run: (tx, {id, entry}, input, {version}) => act.removeTeamMember(tx, id, entry.id, {...input, version}),
    flash: 'team.said.removed',
  })
  form('memberWithdrawal', {
    path: `${teamRoute}/members/:member/mistake`,
    load: loadMember,
    ...withdrawalForm(deps, act.teamMemberWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}) => ({what: entry.name}),
  })
  form('correction', {
    path: `${teamRoute}/members/:member/correction`,
    load: loadMember,
    ...correctionForm(deps, act.teamMemberCorrection),
    fields: {
      fromDay: field.date(),
      toDay: field.asRemovableField(field.date({label: 'team.field.lastDay'})),
      reason: correctionReason,
    },
    // Hide the end date field if the team membership has not ended, because a correction may not add or remove an end
    // date. Leaving and rejoining the team have their own forms, which check the auditor's independence.
    adapt: ({entry}) => (entry.toDay === null ? {toDay: null} : {}),
    values: ({entry: {fromDay, toDay}}) => ({fromDay, toDay}),
    page: ({entry}) => ({lead: entry.name}),
    check: validateDateRangeOrder,
  })
  form('affirmation', {
    postTo: `${teamRoute}/affirmation`,
    load: createEngagementLoader(deps, 'work'),
    run: (tx, {id}) => act.affirmIndependence(tx, id),
    flash: 'stage.independence.said',
  })
  form('declaration', {
    path: `${teamRoute}/impairments/new`,
    postTo: `${teamRoute}/impairments`,
    load: (ctx: Ctx) => loadForOwnImpairment(ctx, deps, 'declare'),
    fields: {what: field.textarea(2000, {help: 'team.field.whatHelp'}), declaredOn: field.actDay()},
    values: () => ({declaredOn: clock.today()}),
    version: () => 0,
    run: (tx, {id}, input) => act.declareImpairment(tx, id, input),
    flash: 'team.said.declared',
  })
  form('declarationEnd', {
    path: `${teamRoute}/impairments/:impairment/end`,
    async load(ctx: Ctx) {
      const engagement = await loadRequestedEngagement(ctx, deps)
      const impairment = await impairmentById(db, engagement.id, String(ctx.params.impairment))
      if (impairment?.kind !== 'declared') throw notFound()
      const subject = {officialId: impairment.officialId, unitId: engagement.unitId}
      if (!can(ctx.state.caller.ability, 'declare', 'Impairment', subject)) throw forbidden()
      return {...engagement, impairment}
    },
    fields: {endedOn: field.date({label: 'team.field.impairedUntil'}), endReason: field.textarea(2000)},
    values: () => ({endedOn: clock.today()}),
    version: ({impairment}) => impairment.version,
    run: (tx, {id, impairment}, input, {version}) => act.endImpairment(tx, id, impairment.id, {...input, version}),
    flash: 'team.said.ended',
  })
  form('impairmentWithdrawal', {
    path: `${teamRoute}/impairments/:impairment/mistake`,
    async load(ctx: Ctx) {
      const engagement = await createEngagementLoader(deps, 'work')(ctx)
      const entry = await impairmentById(db, engagement.id, String(ctx.params.impairment))
      if (!entry || entry.officialId !== ctx.state.caller.actor.officialId) throw notFound()
      return {...engagement, entry}
    },
    ...withdrawalForm(deps, act.impairmentWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}) => ({what: entry.what}),
  })
  form('disclosureDraft', {
    path: `${teamRoute}/impairments/:impairment/draft`,
    load: (ctx: Ctx) => loadOwnImpairment(ctx, deps),
    fields: {safeguard: disclosureFields.safeguard},
    values: ({impairment}) => ({safeguard: impairment.row?.safeguard}),
    version: ({impairment}) => impairment.row?.version ?? 0,
    page: ({impairment: {message}}, t) => ({
      lead: `${t('team.form.disclosureDraft.lead')} ${t(message.key, message.values)}`,
    }),
    run: (tx, {id, impairment}, input, {version}) =>
      draftDisclosure(tx, id, impairmentKey(impairment), {...input, version}),
  })
  form('disclosure', {
    path: `${teamRoute}/impairments/:impairment/disclosure`,
    load: (ctx: Ctx) => loadOwnImpairment(ctx, deps),
    fields: {...disclosureFields, ...signedOriginalFields},
    values: ({impairment}) => ({safeguard: impairment.row?.safeguard, disclosedOn: clock.today()}),
    version: ({impairment}) => impairment.row?.version ?? 0,
    page: ({id, impairment: {message, row, disclosed}}, t) => ({
      lead: `${t('team.form.disclosure.lead')} ${t(message.key, message.values)}`,
      callout:
        row?.safeguard && !disclosed
          ? buildDraftLinksNotice(t, disclosureMemo.name, row.id, disclosurePrintPath(id, row.id))
          : null,
    }),
    part: signedDocumentPart<Awaited<ReturnType<typeof loadOwnImpairment>>>(deps, disclosureMemo, {
      day: 'disclosedOn',
      number: 'disclosureLetter',
      subjectId: ({impairment}) => impairment.row?.id ?? '',
    }),
    run: (tx, {id, impairment}, input, {version}) =>
      discloseImpairment(tx, deps, {engagementId: id, key: impairmentKey(impairment)}, {...input, version}),
    flash: 'team.said.disclosed',
  })
  router.get(`${teamRoute}/impairments/:impairment/print`, (ctx) => showDisclosure(ctx, deps))
  form('peer', {
    path: `${teamRoute}/peers/new`,
    postTo: `${teamRoute}/peers`,
    fields: peerReviewerFields,
    values: () => ({fromDay: clock.today()}),
    version: () => 0,
    check: validateDateRangeOrder,
    run: (tx, {id}, input) => act.appointPeerReviewer(tx, id, input),
    flash: 'team.said.peerNamed',
  })
  const loadPeer = createChildEntryLoader(deps, load, listEngagementPeerReviewers, 'peer')
  form('peerEnd', {
    path: `${teamRoute}/peers/:peer/end`,
    load: loadPeer,
    fields: {reason: field.textarea(2000)},
    version: ({entry}) => entry.version,
    run: (tx, {id, entry}, {reason}, {version}) => act.endPeerReview(tx, id, entry.id, {reason, version}),
    flash: 'team.said.peerEnded',
  })
  form('peerMistake', {
    path: `${teamRoute}/peers/:peer/mistake`,
    load: loadPeer,
    ...withdrawalForm(deps, act.peerReviewerWithdrawal),
    lead: ({entry}) => ({name: entry.name}),
  })
}

async function namedMembers(db: Reader, engagementId: string) {
  const rows = await listTeamMemberships(db, engagementId)
  const ids = rows.map(({officialId}) => officialId)
  const names = ids.length > 0 ? await loadAuditorNames(db, ids) : null
  return rows.map((row) => ({...row, name: names?.get(row.officialId) ?? ''}))
}

/** Loads the engagement, and requires that the user may perform `action` on their own impairments. */
async function loadForOwnImpairment(ctx: Ctx, deps: Deps, action: Action<'Impairment'>): Promise<EngagementRow> {
  const {ability, actor} = ctx.state.caller
  const engagement = await loadRequestedEngagement(ctx, deps)
  if (actor.officialId === null && can(ability, 'work', 'Engagement', engagement))
    throw buildAccountWithoutOfficialError('followUp.problem.unknownOfficial')
  if (!can(ability, action, 'Impairment', {officialId: actor.officialId, unitId: engagement.unitId})) throw forbidden()
  return engagement
}

async function loadOwnImpairment(ctx: Ctx, deps: Deps) {
  const engagement = await loadForOwnImpairment(ctx, deps, 'disclose')
  const own = await listImpairments(deps.db, engagement, [ctx.state.caller.actor.officialId ?? ''], deps.clock.today())
  return {...engagement, impairment: orNotFound(own.find((each) => impairmentKey(each) === ctx.params.impairment))}
}

/** Builds the options for choosing team members. Each option shows any impairment that bars the auditor. */
export async function auditorOptions(
  ctx: Ctx,
  deps: Deps,
  engagement: EngagementForImpairments & Pick<EngagementRow, 'state'>,
  t: Translate,
) {
  const all = await visibleAuditors(deps.db, ctx.state.caller.ability)
  const lastDayOf = await loadLastServiceDayLookup(deps.db, pluckIds(all))
  const auditors = all.filter(
    ({id, unitId}) => unitId === engagement.unitId && !isAfterLastServiceDay(lastDayOf(id, unitId), deps.clock.today()),
  )
  const ids = pluckIds(auditors)
  const conflictedIds = await findAuditorsWithPossibleConflict(deps, engagement, auditors)
  const impairments = await listImpairments(deps.db, engagement, ids, deps.clock.today())
  return auditors.map((auditor) => {
    const barred = impairments.find(({officialId, bars}) => officialId === auditor.id && bars)
    return {
      value: auditor.id,
      label: fullName(auditor),
      isBarred: barred !== undefined,
      ...(conflictedIds.has(auditor.id) && {help: t('interest.tied.declare')}),
      ...(barred && {help: t('team.problem.barred', {why: barred.message.key, ...barred.message.values})}),
    }
  })
}

async function showTeam(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await loadRequestedEngagement(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const data = await readTeam(deps.db, reader.ability, engagement, reader.today)
  const ownId = ctx.state.caller.actor.officialId
  const leads = can(reader.ability, 'lead', 'Engagement', engagement)
  const conflictedIds = await findAuditorsWithPossibleConflict(
    deps,
    engagement,
    data.auditors.filter(({id}) => leads || id === ownId),
  )
  const mayAffirm =
    (await act.findPendingIndependenceAffirmation(deps.db, engagement, reader.actor, reader.today)) !== null
  show(ctx, deps, 'audit/engagement/team', teamPage({...data, mayAffirm}, conflictedIds, ownId, reader))
}

async function showDisclosure(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await loadRequestedEngagement(ctx, deps)
  const row = await impairmentById(deps.db, engagement.id, String(ctx.params.impairment))
  const {ability} = ctx.state.caller
  if (!row) throw notFound()
  // Only the author may read a draft disclosure.
  const action = row.disclosedOn ? 'read' : 'disclose'
  if (!can(ability, action, 'Impairment', {officialId: row.officialId, unitId: engagement.unitId})) throw notFound()
  await showIssuedDocument(ctx, deps, disclosureMemo, row.id, {isProposed: row.disclosedOn !== null})
}
