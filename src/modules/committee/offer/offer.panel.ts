// Two panels about proposed agenda items. A record's page shows what committees decided about that record. A meeting's
// page shows the proposals that are not yet on an agenda.
import {type Ability, type Caller, can, type Deps, type Translate, translator} from '#core'
import {findDraftOrderForResolution} from '#modules/personnel'
import type {TaskLoader} from '#services/tasks'
import {confirmButton, type Panel, type PanelLoader, withQuery} from '#web'
import {agendaItemPath, agendaItemTones} from '../agenda/agenda-item.ts'
import {formatItemBackground} from '../agenda/item-annex.ts'
import {committees} from '../committee/committee.store.ts'
import {visibleMeeting} from '../meeting/meeting.store.ts'
import {isInquiryCommittee, isMeetingOver, meetingSubject} from '../meeting/meeting.ts'
import {orderResolutionCitationPath} from '../register/register.ts'
import {formatResolutionText} from '../resolution/resolution-wording.ts'
import {listAgendaProposalsForSecretary} from './offer.actions.ts'
import {
  type AgendaItemOfRecord,
  listAgendaItemsOfRecord,
  listAgendaProposalsForRecords,
  type OfferRow,
} from './offer.store.ts'
import {agendaOfferStatusTones, getAgendaProposalKinds, offerPath, offersPath} from './offer.ts'
import {listUnseenProposalOutcomes} from './proposal.store.ts'
import {proposalsPath} from './proposal.ts'

export const loadAgendaProposalPanels: PanelLoader = async (deps, caller, {subject, id}, lang) => {
  const {db} = deps
  const {ability} = caller
  const t = translator(lang)
  if (subject === meetingSubject) return waitingPanel(deps, caller, id, t)
  const kind = getAgendaProposalKinds(deps.modules).get(subject)
  if (!kind) return []
  const items = await listAgendaItemsOfRecord(db, ability, subject, id)
  const mayOffer = kind.may(ability) && (await kind.offers(deps, ability, {ids: [id]})).length > 0
  // A proposal that has been put on an agenda is left out here, and appears only as its agenda item. Otherwise it would
  // reveal an item that may be hidden from the user.
  const offers = (await listAgendaProposalsForRecords(db, subject, [id])).filter(({state}) => state !== 'placed')
  if (items.length + offers.length === 0 && !mayOffer) return []
  const model = {
    items: items.map((item) => ({
      ...describeItem(item, ability, t),
      minutes: kind.hearsMinutes ? describeMinutes(item, ability, t) : null,
    })),
    offers: offers.map((offer) => describeOffer(offer, mayOffer, t)),
    cite:
      subject === 'Order' && (await findDraftOrderForResolution(db, ability, id))
        ? orderResolutionCitationPath(id)
        : null,
    make: mayOffer ? withQuery(`${offersPath}/new`, {subject, id}) : null,
  }
  return [{view: 'committee/offer/_panel', model}]
}

/**
 * Builds the panel's row for an agenda item. The text of a secret resolution is shown only to users who may read the
 * item.
 */
function describeItem(item: AgendaItemOfRecord, ability: Ability, t: Translate) {
  const reads = can(ability, 'read', 'AgendaItem', item)
  const {committeeName: committee, number, year, heldOn, carried, decided} = item
  const outcome = carried === null ? null : carried === 1 ? 'carried' : 'lost'
  return {
    meeting: t('meeting.named', {committee, number, year}),
    heldOn,
    href: reads ? agendaItemPath(item) : null,
    badge: outcome
      ? {tone: outcome === 'carried' ? 'good' : 'neutral', label: t(`resolutions.${outcome}`)}
      : {tone: agendaItemTones[item.state], label: t(`agenda.state.${item.state}`)},
    text:
      decided !== null && carried !== null && (reads || item.secrecy === 'open')
        ? formatResolutionText({text: decided, carried, instead: item.instead}, t)
        : null,
  }
}

function describeMinutes(item: AgendaItemOfRecord, ability: Ability, t: Translate) {
  const {minutesState: state, secrecy, discussion} = item
  if (state === null || state === 'draft' || item.state === 'withdrawn') return null
  if (secrecy !== 'open' && !can(ability, 'read', 'AgendaItem', item)) return null
  return {
    label: t(`offer.minutes.${state}`),
    paragraphs: [formatItemBackground(item), discussion].filter((each) => each !== null),
  }
}

function describeOffer(
  {id, version, committeeName, state, refusal, recordedAt}: OfferRow,
  mayOffer: boolean,
  t: Translate,
) {
  const withdrawal = {
    action: `${offerPath(id)}/withdrawal`,
    label: t('offer.withdraw.label'),
    what: t('offer.withdraw.what', {committee: committeeName}),
    version,
  }
  return {
    committee: committeeName,
    at: recordedAt,
    badge: {tone: agendaOfferStatusTones[state], label: t(`offer.state.${state}`)},
    reason: refusal,
    withdraw: mayOffer && state === 'waiting' ? confirmButton(withdrawal, t) : null,
  }
}

/**
 * Builds a panel with the number of proposed items that are not yet on an agenda. Only the meeting's secretary sees it,
 * and only until the meeting is over.
 */
async function waitingPanel({db, clock}: Deps, caller: Caller, meetingId: string, t: Translate): Promise<Panel[]> {
  const meeting = await visibleMeeting(db, caller.ability, meetingId)
  if (!meeting || isMeetingOver(meeting) || !can(caller.ability, 'edit', meetingSubject, meeting)) return []
  const rows = await listAgendaProposalsForSecretary({db, today: clock.today()}, caller)
  const {length: count} = rows.filter(({committeeId}) => committeeId === meeting.committeeId)
  if (count === 0) return []
  return [{view: 'committee/offer/_waiting', model: {text: t('offer.waiting', {count}), href: offersPath}}]
}

export const loadPendingAgendaOfferTasks: TaskLoader = async ({db, clock}, caller) => {
  const offers = await listAgendaProposalsForSecretary({db, today: clock.today()}, caller)
  const last = offers.toSorted((one, other) => (one.id < other.id ? -1 : 1)).at(-1)
  if (!last) return []
  const news = {latest: last.id, unlisted: last.secrecy !== 'open'}
  const items = offers.map(({id, title, committeeName, secrecy}) => ({
    about: {key: 'memberActs.about', values: {title: secrecy === 'open' ? title : committeeName}},
    form: `${offersPath}/${id}/placing`,
  }))
  return [{label: {key: 'offer.tile'}, count: offers.length, href: offersPath, kind: 'request', items, ...news}]
}

/** Links the pages of a committee and its meetings to the agenda items that members have proposed. */
export const memberProposalPanels: PanelLoader = async ({db}, {ability}, {subject, id}, lang) => {
  const meeting = subject === meetingSubject ? await visibleMeeting(db, ability, id) : undefined
  const committeeId = subject === 'Committee' ? id : meeting && !isMeetingOver(meeting) ? meeting.committeeId : null
  const committee = committeeId && (await committees.one(db, ability, committeeId))
  if (!committee || committee.closedOn !== null || !can(ability, 'propose', 'Committee', committee)) return []
  const href = proposalsPath(committee.id)
  const key = can(ability, 'edit', 'Committee', committee) ? 'enter' : 'form.propose.title'
  const add = {href: `${href}/new`, label: translator(lang)(`memberProposal.${key}`)}
  return [{view: 'committee/offer/_proposals', model: {href, add}}]
}

export const proposalOutcomeTasks: TaskLoader = async ({db}, {ability, actor: {accountId}}) => {
  const rows = await listUnseenProposalOutcomes(db, {accountId})
  return rows
    .filter(({committeeId}) => can(ability, 'propose', 'Committee', {id: committeeId}))
    .map((row) => {
      const secret = row.secrecy !== 'open'
      return {
        label: {key: 'memberProposal.task'},
        about: {key: 'memberActs.about', values: {title: secret ? row.committee : row.title}},
        href: `${proposalsPath(row.committeeId)}#proposal-${row.id}`,
        secret,
        unlisted: secret || isInquiryCommittee(row),
      }
    })
}
