import {type Action, can, type Deps, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {letterheadOf, officeNames, postOf} from '#services/approvals'
import {showDocument} from '#services/documents'
import {fullName} from '#thai'
import {type Ctx, correctionReason, field, formGroup, type Routes, readerOf, show} from '#web'
import {checkPeriod} from '../auditor/auditor.fields.ts'
import {auditorNames, visibleAuditors} from '../auditor/auditor.store.ts'
import {engagementCrumbs, loadEngagement} from '../engagement/engagement.routes.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {engagementOf} from '../programme/programme-reading.ts'
import {requireAuditors, unlinkedAccount} from '../set-up.ts'
import {declareImpairment, discloseImpairment, endImpairment} from './impairment.actions.ts'
import {disclosureSheet} from './impairment.page.ts'
import {impairmentById, impairmentsOf} from './impairment.store.ts'
import {keyOf} from './impairment.ts'
import {affirmIndependence, unaffirmedMember} from './independence.actions.ts'
import {leftOpenBy, readTeam, tiedAuditors} from './read-team.ts'
import {assignMember, changeLead, endPeer, namePeer, removeMember, withdrawPeer} from './team.actions.ts'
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
    run: (tx, {id}, input) => assignMember(tx, id, input),
    flash: 'team.said.assigned',
  })
  form('lead', {
    postTo: `${team}/members/:member/lead`,
    run: (tx, {id}, _, {version, param}) => changeLead(tx, id, param('member'), {version}),
    flash: 'team.said.leadChanged',
  })
  form('removal', {
    path: `${team}/members/:member/removal`,
    async load(ctx: Ctx) {
      const engagement = await load(ctx)
      const member = (await membersOf(db, engagement.id)).find(({id}) => id === ctx.params.member)
      if (!member) throw notFound()
      return {...engagement, member}
    },
    fields: {
      toDay: field.date({label: 'team.field.lastDay'}),
      reason: field.textarea(2000, {help: 'team.field.reasonHelp'}),
    },
    values: () => ({toDay: clock.today()}),
    version: ({member}) => member.version,
    async page({member, ...engagement}, t, ctx) {
      const data = await readTeam(db, ctx.state.caller.ability, engagement, clock.today())
      const name = data.file.small.member.find(({id}) => id === member.id)?.whoName ?? ''
      const what = describeLeftOpen(leftOpenBy(data, member.officialId, clock.today()), t).join(' · ')
      const lead = `${t('team.form.removal.lead')} ${t('team.form.removal.who', {name})}`
      return {lead: what ? `${lead} ${t('team.leftOpen', {what})}` : lead}
    },
    run: (tx, {id, member}, input, {version}) => removeMember(tx, id, member.id, {...input, version}),
    flash: 'team.said.removed',
  })
  form('affirmation', {
    postTo: `${team}/affirmation`,
    load: loadEngagement(deps, 'work'),
    run: (tx, {id}) => affirmIndependence(tx, id),
    flash: 'stage.independence.said',
  })
  form('declaration', {
    path: `${team}/impairments/new`,
    postTo: `${team}/impairments`,
    load: (ctx: Ctx) => engagementForOwn(ctx, deps, 'declare'),
    fields: {what: field.textarea(2000, {help: 'team.field.whatHelp'}), declaredOn: field.actDay()},
    values: () => ({declaredOn: clock.today()}),
    version: () => 0,
    run: (tx, {id}, input) => declareImpairment(tx, id, input),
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
    run: (tx, {id, impairment}, input, {version}) => endImpairment(tx, id, impairment.id, {...input, version}),
    flash: 'team.said.ended',
  })
  form('disclosure', {
    path: `${team}/impairments/:impairment/disclosure`,
    async load(ctx: Ctx) {
      const engagement = await engagementForOwn(ctx, deps, 'disclose')
      const own = await impairmentsOf(db, engagement, [ctx.state.caller.actor.officialId ?? ''], clock.today())
      const impairment = own.find((each) => keyOf(each) === ctx.params.impairment)
      if (!impairment) throw notFound()
      return {...engagement, impairment}
    },
    fields: disclosureFields,
    values: () => ({disclosedOn: clock.today()}),
    version: ({impairment}) => impairment.row?.version ?? 0,
    page: ({impairment: {message}}, t) => ({
      lead: `${t('team.form.disclosure.lead')} ${t(message.key, message.values)}`,
    }),
    run: (tx, {id, impairment}, input, {version}) => discloseImpairment(tx, id, keyOf(impairment), {...input, version}),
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
    run: (tx, {id}, input) => namePeer(tx, id, input),
    flash: 'team.said.peerNamed',
  })
  async function loadPeer(ctx: Ctx) {
    const engagement = await load(ctx)
    const peer = (await peersOf(db, engagement.id)).find(({id}) => id === ctx.params.peer)
    if (!peer) throw notFound()
    return {...engagement, peer}
  }
  form('peerEnd', {
    path: `${team}/peers/:peer/end`,
    load: loadPeer,
    fields: {reason: field.textarea(2000)},
    version: ({peer}) => peer.version,
    run: (tx, {id, peer}, {reason}, {version}) => endPeer(tx, id, peer.id, {reason, version}),
    flash: 'team.said.peerEnded',
  })
  form('peerMistake', {
    path: `${team}/peers/:peer/mistake`,
    load: loadPeer,
    fields: {reason: correctionReason},
    version: ({peer}) => peer.version,
    lead: ({peer}) => ({name: peer.name}),
    run: (tx, {id, peer}, {reason}, {version}) => withdrawPeer(tx, id, peer.id, reason, version),
  })
}

/** The engagement, for a reader who may do this with an impairment of his own. */
async function engagementForOwn(ctx: Ctx, deps: Deps, action: Action<'Impairment'>): Promise<EngagementRow> {
  const {ability, actor} = ctx.state.caller
  const engagement = await engagementOf(ctx, deps)
  if (actor.officialId === null && can(ability, 'work', 'Engagement', engagement))
    throw unlinkedAccount('followUp.problem.unknownOfficial')
  if (!can(ability, action, 'Impairment', {officialId: actor.officialId, unitId: engagement.unitId})) throw forbidden()
  return engagement
}

/** Shows what bars each auditor before anybody chooses him. */
export async function auditorOptions(ctx: Ctx, deps: Deps, engagement: EngagementRow, t: Translate) {
  const all = await visibleAuditors(deps.db, ctx.state.caller.ability)
  const auditors = all.filter(({unitId}) => unitId === engagement.unitId)
  const ids = auditors.map(({id}) => id)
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
  const mayAffirm = (await unaffirmedMember(deps.db, engagement, reader.actor, reader.today)) !== null
  show(ctx, deps, 'audit/engagement/team', teamPage({...data, mayAffirm}, tied, ownId, reader))
}

async function showDisclosure(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await engagementOf(ctx, deps)
  const row = await impairmentById(deps.db, engagement.id, String(ctx.params.impairment))
  const {ability} = ctx.state.caller
  if (!row?.disclosedOn) throw notFound()
  if (!can(ability, 'read', 'Impairment', {officialId: row.officialId, unitId: engagement.unitId})) throw notFound()
  const name = (await auditorNames(deps.db, [row.officialId])).get(row.officialId) ?? ''
  const names = await officeNames(deps, deps.db, engagement.unitId)
  const to = postOf('governor', names)
  const from = await letterheadOf(deps, deps.db, engagement.unitId)
  await showDocument(
    ctx,
    deps,
    'audit/print',
    disclosureSheet(engagement, row, {name, post: postOf('unit-head', names), from, to}),
  )
}
