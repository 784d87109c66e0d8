import {can, type Deps, type Reader} from '#core'
import {conflict, notFound} from '#lib'
import {
  type Ctx,
  confirmButton,
  field,
  formGroup,
  getPageViewerContext,
  type PageViewerContextWithActor,
  pageHead,
  type Routes,
  show,
} from '#web'
import {agendaItemFields} from '../agenda/agenda-item.fields.ts'
import {agendaItems} from '../agenda/agenda-item.store.ts'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {listCarryOverSuccessors} from '../agenda/papers.store.ts'
import {
  buildOnBehalfOfMemberField,
  onBehalfOfMemberField,
  paperSubmissionDateField,
  requireMembersUserMayRepresent,
  validateDateNotInFuture,
} from '../committee/acting-member.ts'
import {loadRequestedCommittee} from '../committee/committee.routes.ts'
import {committeeCrumbs} from '../committee/committee.ts'
import {buildOneClickButton} from '../meeting/instant-button.ts'
import {visibleMeeting} from '../meeting/meeting.store.ts'
import {formatMeetingName} from '../meeting/meeting-reading.ts'
import {agendaItemBadge} from '../meeting/now.page.ts'
import type {CommitteeTable} from '../tables.ts'
import {excludeOffersConcerningUser} from './offer.actions.ts'
import {agendaOfferStatusTones, offerPath} from './offer.ts'
import {
  acknowledgeProposalOutcome,
  findEligibleProposers,
  isProposer,
  proposeAgendaItem,
  withdrawMemberProposal,
} from './proposal.actions.ts'
import {listMemberProposals} from './proposal.store.ts'
import {proposalsPath} from './proposal.ts'
import type {ProposedAgendaItemTable} from './tables.ts'

/**
 * Describes the agenda item that resulted from a member's proposal. If the item was deferred to later meetings, the
 * latest item is described. Returns null if there is no item that the user may see.
 */
async function describeCurrentItem(
  db: Reader,
  {itemId}: ProposedAgendaItemTable,
  {ability, t}: PageViewerContextWithActor,
) {
  if (itemId === null) return null
  const item = await agendaItems.one(db, ability, (await listCarryOverSuccessors(db, itemId)).at(-1)?.id ?? itemId)
  const meeting = item && (await visibleMeeting(db, ability, item.meetingId))
  if (!item || !meeting) return null
  return {
    href: agendaItemPath(item),
    meeting: formatMeetingName(meeting, t),
    heldOn: meeting.heldOn,
    badge: agendaItemBadge(item.state, t),
  }
}

/**
 * Builds `/committees/:id/proposals`. Members see their own proposals, and secretaries see all except those that
 * concern themselves.
 */
async function proposalsPage(db: Reader, committee: CommitteeTable, reader: PageViewerContextWithActor) {
  const {t, today} = reader
  const path = proposalsPath(committee.id)
  const isSecretary = can(reader.ability, 'edit', 'Committee', committee)
  const all = await listMemberProposals(db, committee.id)
  const editable = isSecretary ? await excludeOffersConcerningUser({db, today}, reader.actor, all) : []
  const proposals = []
  for (const offer of all) {
    const isOwn = isProposer(offer, reader)
    if (!isOwn && !editable.includes(offer)) continue
    const item = await describeCurrentItem(db, offer, reader)
    const {id, state} = offer
    // The proposal is on an agenda, but this secretary is recused from that agenda item and cannot read it. Hide the
    // proposal from them too.
    if (!isOwn && state === 'placed' && !item) continue
    const withdrawal = {
      action: `${path}/${id}/withdrawal`,
      label: t('offer.withdraw.label'),
      what: t('offer.withdraw.what', {committee: committee.name}),
    }
    const isNews = isOwn && offer.seenAt === null && (state === 'placed' || state === 'refused')
    const decides = state === 'waiting' && editable.includes(offer)
    proposals.push({
      id,
      title: offer.title,
      name: offer.memberName,
      proposedOn: offer.proposedOn,
      secret: offer.secrecy !== 'open',
      background: offer.background,
      proposal: offer.proposal,
      state,
      badge: {tone: agendaOfferStatusTones[state], label: t(`offer.state.${state}`)},
      reason: offer.refusal,
      item,
      hidden: state === 'placed' && !item,
      place: decides ? `${offerPath(id)}/placing` : null,
      refuse: decides ? `${offerPath(id)}/refusal` : null,
      withdraw: state === 'waiting' ? confirmButton(withdrawal, t) : null,
      acknowledge: isNews
        ? buildOneClickButton({action: `${path}/${id}/acknowledgement`, label: t('memberActs.acknowledge')}, t)
        : null,
    })
  }
  const label = t(isSecretary ? 'memberProposal.enter' : 'memberProposal.form.propose.title')
  return {
    ...pageHead(t('memberProposal.many'), ...committeeCrumbs(committee, t)),
    lead: t(isSecretary ? 'memberProposal.leadAll' : 'memberProposal.leadOwn'),
    add: committee.closedOn === null ? {href: `${path}/new`, label} : null,
    proposals,
    empty: {why: t('memberProposal.none'), todo: null, action: null},
  }
}

const proposalsRoute = proposalsPath(':id')

const fields = {
  memberId: onBehalfOfMemberField,
  proposedOn: paperSubmissionDateField,
  title: field.text(240),
  background: field.prose(8000, {optional: true}),
  proposal: field.prose(8000, {optional: true}),
  parties: field.withSchema(
    field.textarea(2000, {optional: true, help: true, rows: 3}),
    agendaItemFields.parties.schema,
  ),
  secret: field.checkbox({optional: true}),
}

/** Loads the committee in the URL. Throws not-found unless the user is its member or secretary. */
async function requireOwnCommittee(ctx: Ctx, deps: Deps) {
  const committee = await loadRequestedCommittee(ctx, deps)
  if (!can(ctx.state.caller.ability, 'propose', 'Committee', committee)) throw notFound()
  return {committee}
}

export function proposalRoutes(router: Routes, deps: Deps): void {
  router.get(proposalsRoute, async (ctx) => {
    const {committee} = await requireOwnCommittee(ctx, deps)
    show(
      ctx,
      deps,
      'committee/offer/proposals',
      await proposalsPage(deps.db, committee, getPageViewerContext(ctx, deps)),
    )
  })
  const form = formGroup(router, deps, {
    messages: 'memberProposal',
    load: (ctx) => requireOwnCommittee(ctx, deps),
    above: ({committee}, t) => [
      ...committeeCrumbs(committee, t),
      {label: t('memberProposal.many'), href: proposalsPath(committee.id)},
    ],
  })
  form('propose', {
    path: `${proposalsRoute}/new`,
    postTo: proposalsRoute,
    async load(ctx) {
      const {committee} = await requireOwnCommittee(ctx, deps)
      const acting = await findEligibleProposers({db: deps.db, today: deps.clock.today()}, ctx.state.caller, committee)
      return {committee, acting: requireMembersUserMayRepresent(acting)}
    },
    requireOpen({committee}) {
      if (committee.closedOn !== null) throw conflict('committee.problem.isClosed')
    },
    fields,
    adapt: ({acting}) => ({
      memberId: buildOnBehalfOfMemberField(acting),
      proposedOn: acting.isSecretary ? paperSubmissionDateField : null,
    }),
    suggest: () => ({proposedOn: deps.clock.today()}),
    check: ({proposedOn}) => validateDateNotInFuture('proposedOn', proposedOn, deps.clock.today()),
    page: ({acting}, t) => (acting.isSecretary ? {title: t('memberProposal.enter')} : {}),
    run: (tx, {committee}, input) => proposeAgendaItem(tx, committee.id, input),
    created: true,
  })
  form('withdrawal', {
    postTo: `${proposalsRoute}/:offer/withdrawal`,
    run: (tx, {committee}, _, {param}) => withdrawMemberProposal(tx, committee.id, param('offer')),
    flash: 'offer.said.withdrawn',
  })
  form('acknowledgement', {
    postTo: `${proposalsRoute}/:offer/acknowledgement`,
    run: (tx, {committee}, _, {param}) => acknowledgeProposalOutcome(tx, committee.id, param('offer')),
    flash: null,
  })
}
