import {type Action, can, type Deps, type Subject, type Tx, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {letterheadOf, officeNames, postOf} from '#services/approvals'
import {showDocument} from '#services/documents'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {auditorNames, visibleAuditors} from '../auditor/auditor.store.ts'
import {engagementOf} from '../engagement/engagement.routes.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {readerOf} from '../reader.ts'
import {declareImpairment, discloseImpairment, endImpairment} from './impairment.actions.ts'
import {disclosureSheet} from './impairment.page.ts'
import {impairmentById, impairmentsOf} from './impairment.store.ts'
import {keyOf} from './impairment.ts'
import {leftOpenBy, readTeam, tiedAuditors} from './read-team.ts'
import {assignMember, changeLead, endPeer, namePeer, removeMember} from './team.actions.ts'
import {sayLeftOpen, teamPage} from './team.page.ts'
import {
  declarationEnd,
  leadChange,
  memberRemoval,
  newDeclaration,
  newDisclosure,
  newMember,
  newPeer,
  peerEnd,
  teamPath,
} from './team.ts'
import {
  declarationEndForm,
  declarationForm,
  disclosureForm,
  memberForm,
  peerEndForm,
  peerForm,
  removalForm,
  type TeamForm,
  teamForm,
} from './team-form.page.ts'

const team = `${engagementsPath}/:id/team`

export function teamRoutes(router: Routes, deps: Deps): void {
  router.get(team, (ctx) => showTeam(ctx as Ctx, deps))
  const form = (place: string, post: string, flashKey: string, of: Form, act: Act) =>
    formRoute(router, {
      path: `${team}${place}`,
      action: `${team}${post}`,
      show: (ctx, formState) => showForm(ctx, deps, of, formState),
      submit: (ctx) => changeTeam(ctx, deps, flashKey, act),
    })
  form('/members/new', '/members', 'team.said.assigned', newMemberForm, (tx, id, ctx) =>
    assignMember(tx, id, readForm(newMember, ctx.state.body)),
  )
  actionRoute(router, `${team}/members/:member/lead`, (ctx) =>
    changeTeam(ctx, deps, 'team.said.leadChanged', (tx, id) =>
      changeLead(tx, id, String(ctx.params.member), readForm(leadChange, ctx.state.body)),
    ),
  )
  const removal = '/members/:member/removal'
  form(removal, removal, 'team.said.removed', memberRemovalForm, (tx, id, ctx) =>
    removeMember(tx, id, String(ctx.params.member), readForm(memberRemoval, ctx.state.body)),
  )
  form('/impairments/new', '/impairments', 'team.said.declared', ownDeclarationForm, (tx, id, ctx) =>
    declareImpairment(tx, id, readForm(newDeclaration, ctx.state.body)),
  )
  const end = '/impairments/:impairment/end'
  form(end, end, 'team.said.ended', ownEndForm, (tx, id, ctx) =>
    endImpairment(tx, id, String(ctx.params.impairment), readForm(declarationEnd, ctx.state.body)),
  )
  const disclosure = '/impairments/:impairment/disclosure'
  form(disclosure, disclosure, 'team.said.disclosed', ownDisclosureForm, (tx, id, ctx) =>
    discloseImpairment(tx, id, String(ctx.params.impairment), readForm(newDisclosure, ctx.state.body)),
  )
  router.get(`${team}/impairments/:impairment/print`, (ctx) => showDisclosure(ctx as Ctx, deps))
  form(
    '/peers/new',
    '/peers',
    'team.said.peerNamed',
    async (context) => {
      allowed(context, 'lead', 'Engagement', context.engagement)
      return peerForm(context.today)
    },
    (tx, id, ctx) => namePeer(tx, id, readForm(newPeer, ctx.state.body)),
  )
  const peer = '/peers/:peer/end'
  form(peer, peer, 'team.said.peerEnded', endOfPeerForm, (tx, id, ctx) =>
    endPeer(tx, id, String(ctx.params.peer), readForm(peerEnd, ctx.state.body)),
  )
}

type Act = (tx: Tx, id: string, ctx: Ctx) => Promise<unknown>

/** What a form needs: the engagement and the reader. */
type TeamContext = ReturnType<typeof readerOf> & {ctx: Ctx; deps: Deps; engagement: EngagementRow; ownId: string | null}

/** The form, for those who may submit it. @throws Refusal forbidden, not-found */
type Form = (asked: TeamContext) => Promise<TeamForm>

async function showTeam(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await engagementOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const read = await readTeam(deps.db, reader.ability, engagement, reader.today)
  const ownId = ctx.state.caller.actor.officialId
  const leads = can(reader.ability, 'lead', 'Engagement', engagement)
  const tied = await tiedAuditors(
    deps,
    engagement,
    read.auditors.filter(({id}) => leads || id === ownId),
  )
  show(ctx, deps, 'audit/engagement/team', teamPage(read, tied, ownId, reader))
}

async function showForm(ctx: Ctx, deps: Deps, of: Form, formState: FormState): Promise<void> {
  const engagement = await engagementOf(ctx, deps)
  const {officialId} = ctx.state.caller.actor
  const form = await of({ctx, deps, engagement, ownId: officialId, ...readerOf(ctx, deps)})
  show(ctx, deps, 'form', teamForm(engagement, form, formState, translatorFor(ctx)), formState.status)
}

function allowed<S extends Subject>(
  {ability}: Pick<TeamContext, 'ability'>,
  action: Action<S>,
  subject: S,
  row: object,
): void {
  if (!can(ability, action, subject, row)) throw forbidden()
}

async function newMemberForm(context: TeamContext): Promise<TeamForm> {
  const {deps, ability, engagement, today, t} = context
  allowed(context, 'lead', 'Engagement', engagement)
  const auditors = (await visibleAuditors(deps.db, ability)).filter(({unitId}) => unitId === engagement.unitId)
  const ids = auditors.map(({id}) => id)
  const tied = await tiedAuditors(deps, engagement, auditors)
  return memberForm(auditors, await impairmentsOf(deps.db, engagement, ids, today), tied, today, t)
}

async function memberRemovalForm(context: TeamContext): Promise<TeamForm> {
  const {ctx, deps, ability, engagement, today, t} = context
  allowed(context, 'lead', 'Engagement', engagement)
  const read = await readTeam(deps.db, ability, engagement, today)
  const member = read.file.small.member.find(({id}) => id === ctx.params.member)
  if (!member) throw notFound()
  const open = sayLeftOpen(leftOpenBy(read, member.who ?? '', today), t)
  const also = [
    t('team.form.removal.who', {name: member.whoName ?? ''}),
    ...(open.length > 0 ? [t('team.leftOpen', {what: open.join(' · ')})] : []),
  ]
  return removalForm(member, also, today)
}

async function ownDeclarationForm(context: TeamContext): Promise<TeamForm> {
  const {engagement, ownId, today} = context
  allowed(context, 'declare', 'Impairment', {officialId: ownId, unitId: engagement.unitId})
  return declarationForm(today)
}

async function ownEndForm(context: TeamContext): Promise<TeamForm> {
  const {ctx, deps, engagement, today} = context
  const row = await impairmentById(deps.db, engagement.id, String(ctx.params.impairment))
  if (row?.kind !== 'declared') throw notFound()
  allowed(context, 'declare', 'Impairment', {officialId: row.officialId, unitId: engagement.unitId})
  return declarationEndForm(row, today)
}

async function ownDisclosureForm(context: TeamContext): Promise<TeamForm> {
  const {ctx, deps, engagement, ownId, today, t} = context
  allowed(context, 'disclose', 'Impairment', {officialId: ownId, unitId: engagement.unitId})
  const key = String(ctx.params.impairment)
  const impairment = (await impairmentsOf(deps.db, engagement, [ownId ?? ''], today)).find(
    (each) => keyOf(each) === key,
  )
  if (!impairment) throw notFound()
  const what = t(impairment.message.key, impairment.message.values)
  return disclosureForm(key, impairment.row?.version ?? 0, what, today)
}

async function endOfPeerForm(context: TeamContext): Promise<TeamForm> {
  const {ctx, deps, engagement, today} = context
  allowed(context, 'lead', 'Engagement', engagement)
  const {file} = await readTeam(deps.db, context.ability, engagement, today)
  const peer = file.small.peer.find(({id}) => id === ctx.params.peer)
  if (!peer) throw notFound()
  return peerEndForm(peer)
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

async function changeTeam(ctx: Ctx, deps: Deps, flashKey: string, act: Act): Promise<Done> {
  const {id} = await engagementOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, id, ctx)
    return teamPath(id)
  })
  return {location, flash: {key: flashKey}}
}
