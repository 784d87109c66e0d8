import {type Action, can, type Deps, type Reader, type Translate} from '#core'
import {forbidden, idsOf, notFound, orNotFound} from '#lib'
import {isGoneOn, lastDays} from '#modules/personnel'
import {draftCallout, duplicateNumberQuestions, originalFields, showIssued} from '#services/documents'
import {fullName} from '#thai'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  field,
  formGroup,
  loadEntry,
  type Routes,
  readerOf,
  show,
  withdrawalForm,
} from '#web'
import {checkPeriod} from '../../planning/auditor/auditor.fields.ts'
import {auditorNames, visibleAuditors} from '../../planning/auditor/auditor.store.ts'
import {requireAuditors, unlinkedAccount} from '../../set-up.ts'
import {engagementCrumbs, loadEngagement} from '../engagement/engagement.routes.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {engagementOf} from '../programme/programme-reading.ts'
import {discloseImpairment, draftDisclosure} from './disclosure.actions.ts'
import {disclosureMemo, disclosurePrintPath} from './disclosure.paper.ts'
import {impairmentById, impairmentsOf} from './impairment.store.ts'
import {keyOf} from './impairment.ts'
import {leftOpenBy, readTeam, tiedAuditors} from './read-team.ts'
import * as act from './team.actions.ts'
import {disclosureFields, memberFields, peerFields} from './team.fields.ts'
import {describeLeftOpen, teamPage} from './team.page.ts'
import {membersOf, peersOf} from './team.store.ts'
import {teamPath} from './team.ts'

const team = `${engagementsPath}/:id/team`

export function teamRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const load = loadEngagement(deps, 'lead')
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'team',
    load,
    above: (row, t) => [...engagementCrumbs(row, t), {label: t('team.title'), href: teamPath(row.id)}],
  })
  router.get(team, (ctx) => showTeam(ctx, deps))
  form('member', {
    path: `${team}/members/new`,
    postTo: `${team}/members`,
    requireOpen: requireAuditors(deps),
    fields: memberFields,
    widgets: async (row, t, ctx) => ({officialId: {options: await auditorOptions(ctx, deps, row, t)}}),
    values: () => ({role: 'member', fromDay: clock.today()}),
    version: () => 0,
    run: (tx, {id}, input) => act.assignMember(tx, id, input),
    flash: 'team.said.assigned',
  })
  form('lead', {
    postTo: `${team}/members/:member/lead`,
    run: (tx, {id}, _, {version, param}) => act.changeLead(tx, id, param('member'), {version}),
    flash: 'team.said.leadChanged',
  })
  const loadMember = loadEntry(deps, load, namedMembers, 'member')
  form('removal', {
    path: `${team}/members/:member/removal`,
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
      const what = describeLeftOpen(leftOpenBy(data, member.officialId, clock.today()), t).join(' · ')
      const lead = `${t('team.form.removal.lead')} ${t('team.form.removal.who', {name})}`
      return {lead: what ? `${lead} ${t('team.leftOpen', {what})}` : lead}
    },
    run: (tx, {id, entry}, input, {version}) => act.removeMember(tx, id, entry.id, {...input, version}),
    flash: 'team.said.removed',
  })
  form('memberWithdrawal', {
    path: `${team}/members/:member/mistake`,
    load: loadMember,
    ...withdrawalForm(deps, act.memberWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}) => ({what: entry.name}),
  })
  form('correction', {
    path: `${team}/members/:member/correction`,
    load: loadMember,
    ...correctionForm(deps, act.memberCorrection),
    fields: {
      fromDay: field.date(),
      toDay: field.omissible(field.date({label: 'team.field.lastDay'})),
      reason: correctionReason,
    },
    // A correction cannot add or remove an end date. Leaving and rejoining have their own forms, which check for
    // impairments.
    adapt: ({entry}) => (entry.toDay === null ? {toDay: null} : {}),
    values: ({entry: {fromDay, toDay}}) => ({fromDay, toDay}),
    page: ({entry}) => ({lead: entry.name}),
    check: checkPeriod,
  })
  form('affirmation', {
    postTo: `${team}/affirmation`,
    load: loadEngagement(deps, 'work'),
    run: (tx, {id}) => act.affirmIndependence(tx, id),
    flash: 'stage.independence.said',
  })
  form('declaration', {
    path: `${team}/impairments/new`,
    postTo: `${team}/impairments`,
    load: (ctx: Ctx) => engagementForOwn(ctx, deps, 'declare'),
    fields: {what: field.textarea(2000, {help: 'team.field.whatHelp'}), declaredOn: field.actDay()},
    values: () => ({declaredOn: clock.today()}),
    version: () => 0,
    run: (tx, {id}, input) => act.declareImpairment(tx, id, input),
    flash: 'team.said.declared',
  })
  form('declarationEnd', {
    path: `${team}/impairments/:impairment/end`,
    async load(ctx: Ctx) {
      const engagement = await engagementOf(ctx, deps)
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
    path: `${team}/impairments/:impairment/mistake`,
    async load(ctx: Ctx) {
      const engagement = await loadEngagement(deps, 'work')(ctx)
      const entry = await impairmentById(db, engagement.id, String(ctx.params.impairment))
      if (!entry || entry.officialId !== ctx.state.caller.actor.officialId) throw notFound()
      return {...engagement, entry}
    },
    ...withdrawalForm(deps, act.impairmentWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}) => ({what: entry.what}),
  })
  form('disclosureDraft', {
    path: `${team}/impairments/:impairment/draft`,
    load: (ctx: Ctx) => loadOwnImpairment(ctx, deps),
    fields: {safeguard: disclosureFields.safeguard},
    values: ({impairment}) => ({safeguard: impairment.row?.safeguard}),
    version: ({impairment}) => impairment.row?.version ?? 0,
    page: ({impairment: {message}}, t) => ({
      lead: `${t('team.form.disclosureDraft.lead')} ${t(message.key, message.values)}`,
    }),
    run: (tx, {id, impairment}, input, {version}) => draftDisclosure(tx, id, keyOf(impairment), {...input, version}),
  })
  form('disclosure', {
    path: `${team}/impairments/:impairment/disclosure`,
    load: (ctx: Ctx) => loadOwnImpairment(ctx, deps),
    fields: {...disclosureFields, ...originalFields},
    values: ({impairment}) => ({safeguard: impairment.row?.safeguard, disclosedOn: clock.today()}),
    version: ({impairment}) => impairment.row?.version ?? 0,
    page: ({id, impairment: {message, row, disclosed}}, t) => ({
      lead: `${t('team.form.disclosure.lead')} ${t(message.key, message.values)}`,
      callout:
        row?.safeguard && !disclosed
          ? draftCallout(t, disclosureMemo.name, row.id, disclosurePrintPath(id, row.id))
          : null,
    }),
    questions: ({impairment: {row}}, {disclosureLetter, disclosedOn}) =>
      duplicateNumberQuestions(db, disclosureLetter, disclosedOn, {
        kind: disclosureMemo.name,
        subjectId: row?.id ?? '',
      }),
    run: (tx, {id, impairment}, input, {version}) =>
      discloseImpairment(tx, deps, {engagementId: id, key: keyOf(impairment)}, {...input, version}),
    flash: 'team.said.disclosed',
  })
  router.get(`${team}/impairments/:impairment/print`, (ctx) => showDisclosure(ctx, deps))
  form('peer', {
    path: `${team}/peers/new`,
    postTo: `${team}/peers`,
    fields: peerFields,
    values: () => ({fromDay: clock.today()}),
    version: () => 0,
    check: checkPeriod,
    run: (tx, {id}, input) => act.namePeer(tx, id, input),
    flash: 'team.said.peerNamed',
  })
  const loadPeer = loadEntry(deps, load, peersOf, 'peer')
  form('peerEnd', {
    path: `${team}/peers/:peer/end`,
    load: loadPeer,
    fields: {reason: field.textarea(2000)},
    version: ({entry}) => entry.version,
    run: (tx, {id, entry}, {reason}, {version}) => act.endPeer(tx, id, entry.id, {reason, version}),
    flash: 'team.said.peerEnded',
  })
  form('peerMistake', {
    path: `${team}/peers/:peer/mistake`,
    load: loadPeer,
    ...withdrawalForm(deps, act.peerWithdrawal),
    lead: ({entry}) => ({name: entry.name}),
  })
}

async function namedMembers(db: Reader, engagementId: string) {
  const rows = await membersOf(db, engagementId)
  const ids = rows.map(({officialId}) => officialId)
  const names = ids.length > 0 ? await auditorNames(db, ids) : null
  return rows.map((row) => ({...row, name: names?.get(row.officialId) ?? ''}))
}

/** Loads the engagement, and requires that the user may perform `action` on their own impairments. */
async function engagementForOwn(ctx: Ctx, deps: Deps, action: Action<'Impairment'>): Promise<EngagementRow> {
  const {ability, actor} = ctx.state.caller
  const engagement = await engagementOf(ctx, deps)
  if (actor.officialId === null && can(ability, 'work', 'Engagement', engagement))
    throw unlinkedAccount('followUp.problem.unknownOfficial')
  if (!can(ability, action, 'Impairment', {officialId: actor.officialId, unitId: engagement.unitId})) throw forbidden()
  return engagement
}

async function loadOwnImpairment(ctx: Ctx, deps: Deps) {
  const engagement = await engagementForOwn(ctx, deps, 'disclose')
  const own = await impairmentsOf(deps.db, engagement, [ctx.state.caller.actor.officialId ?? ''], deps.clock.today())
  return {...engagement, impairment: orNotFound(own.find((each) => keyOf(each) === ctx.params.impairment))}
}

/** Builds the options for choosing team members. Each option shows any impairment that bars the auditor. */
export async function auditorOptions(ctx: Ctx, deps: Deps, engagement: EngagementRow, t: Translate) {
  const all = await visibleAuditors(deps.db, ctx.state.caller.ability)
  const lastDayOf = await lastDays(deps.db, idsOf(all))
  const auditors = all.filter(
    ({id, unitId}) => unitId === engagement.unitId && !isGoneOn(lastDayOf(id, unitId), deps.clock.today()),
  )
  const ids = idsOf(auditors)
  const tied = await tiedAuditors(deps, engagement, auditors)
  const impairments = await impairmentsOf(deps.db, engagement, ids, deps.clock.today())
  return auditors.map((auditor) => {
    const barred = impairments.find(({officialId, bars}) => officialId === auditor.id && bars)
    return {
      value: auditor.id,
      label: fullName(auditor),
      isBarred: barred !== undefined,
      ...(tied.has(auditor.id) && {help: t('interest.tied.declare')}),
      ...(barred && {help: t('team.problem.barred', {why: barred.message.key, ...barred.message.values})}),
    }
  })
}

async function showTeam(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await engagementOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const data = await readTeam(deps.db, reader.ability, engagement, reader.today)
  const ownId = ctx.state.caller.actor.officialId
  const leads = can(reader.ability, 'lead', 'Engagement', engagement)
  const tied = await tiedAuditors(
    deps,
    engagement,
    data.auditors.filter(({id}) => leads || id === ownId),
  )
  const mayAffirm = (await act.unaffirmedMember(deps.db, engagement, reader.actor, reader.today)) !== null
  show(ctx, deps, 'audit/engagement/team', teamPage({...data, mayAffirm}, tied, ownId, reader))
}

async function showDisclosure(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await engagementOf(ctx, deps)
  const row = await impairmentById(deps.db, engagement.id, String(ctx.params.impairment))
  const {ability} = ctx.state.caller
  if (!row) throw notFound()
  // Only the author may read a draft disclosure.
  const action = row.disclosedOn ? 'read' : 'disclose'
  if (!can(ability, action, 'Impairment', {officialId: row.officialId, unitId: engagement.unitId})) throw notFound()
  await showIssued(ctx, deps, disclosureMemo, row.id, {isProposed: row.disclosedOn !== null})
}
