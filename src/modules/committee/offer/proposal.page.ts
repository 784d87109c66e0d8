import {can, type Reader} from '#core'
import {confirmButton, type PersonalReader, pageHead} from '#web'
import {items} from '../agenda/agenda-item.store.ts'
import {itemPath} from '../agenda/agenda-item.ts'
import {laterItems} from '../agenda/papers.store.ts'
import {committeeCrumbs} from '../committee/committee.ts'
import {visibleMeeting} from '../meeting/meeting.store.ts'
import {meetingName} from '../meeting/meeting-reading.ts'
import {itemBadge} from '../meeting/now.page.ts'
import {press} from '../meeting/press.ts'
import type {CommitteeTable} from '../tables.ts'
import {withoutConcerning} from './offer.actions.ts'
import {offerPath, offerTones} from './offer.ts'
import {isProposer} from './proposal.actions.ts'
import {proposalsTo} from './proposal.store.ts'
import {proposalsPath} from './proposal.ts'
import type {OfferTable} from './tables.ts'

/** Where the proposal stands now, after any deferrals. Null while the reader may not see that item. */
async function itemFrom(db: Reader, {itemId}: OfferTable, {ability, t}: PersonalReader) {
  if (itemId === null) return null
  const item = await items.one(db, ability, (await laterItems(db, itemId)).at(-1)?.id ?? itemId)
  const meeting = item && (await visibleMeeting(db, ability, item.meetingId))
  if (!item || !meeting) return null
  return {
    href: itemPath(item),
    meeting: meetingName(meeting, t),
    heldOn: meeting.heldOn,
    badge: itemBadge(item.state, t),
  }
}

/** `/committees/:id/proposals`: a member's own proposals; for the secretary all that do not concern him. */
export async function proposalsPage(db: Reader, committee: CommitteeTable, reader: PersonalReader) {
  const {t, today} = reader
  const path = proposalsPath(committee.id)
  const isSecretary = can(reader.ability, 'edit', 'Committee', committee)
  const all = await proposalsTo(db, committee.id)
  const editable = isSecretary ? await withoutConcerning({db, today}, reader.actor, all) : []
  const proposals = []
  for (const offer of all) {
    const isOwn = isProposer(offer, reader)
    if (!isOwn && !editable.includes(offer)) continue
    const item = await itemFrom(db, offer, reader)
    const {id, state} = offer
    // the secretary has been recused from its item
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
      badge: {tone: offerTones[state], label: t(`offer.state.${state}`)},
      reason: offer.refusal,
      item,
      hidden: state === 'placed' && !item,
      place: decides ? `${offerPath(id)}/placing` : null,
      refuse: decides ? `${offerPath(id)}/refusal` : null,
      withdraw: state === 'waiting' ? confirmButton(withdrawal, t) : null,
      acknowledge: isNews
        ? press({action: `${path}/${id}/acknowledgement`, label: t('memberActs.acknowledge')}, t)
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
