// Keeps the texts of an offer, and of its undecided agenda items, equal to what the offered record says now.
import {hasChangedFields, type Tx} from '#core'
import type {AgendaProposalKind, AgendaProposalTexts} from '#services/agenda-offers'
import {agendaItems} from '../agenda/agenda-item.store.ts'
import {proposedAgendaItems} from './offer.store.ts'
import {toOfferTitle} from './offer.ts'
import {listOfferedMatters} from './source.store.ts'

/** Replaces the offered paragraph where it is still whole, and keeps what the secretary wrote around it. */
const replaceText = (text: string | null, before: string | null, after: string | null) =>
  text && before && after ? text.replace(before, () => after) : text

const followTexts = (item: AgendaProposalTexts, before: AgendaProposalTexts, after: AgendaProposalTexts) => ({
  title: item.title === before.title ? after.title : item.title,
  background: replaceText(item.background, before.background, after.background),
  proposal: replaceText(item.proposal, before.proposal, after.proposal),
})

/** @returns whether a text changed */
export async function syncOfferedTexts(
  tx: Tx,
  kind: AgendaProposalKind,
  {subject, subjectId}: {subject: string; subjectId: string},
): Promise<boolean> {
  const current = await kind.texts?.(tx.db, subjectId)
  if (!current) return false
  const texts = {...current, title: toOfferTitle(current.title)}
  const outdated = (await listOfferedMatters(tx.db, subject, [subjectId])).filter(
    ({offer}) => (offer.state === 'waiting' || offer.state === 'placed') && hasChangedFields(offer, texts),
  )
  for (const {offer, items} of outdated) {
    await proposedAgendaItems.update(tx, offer, texts)
    for (const {id} of items.filter(({state}) => state === 'waiting' || state === 'open')) {
      const item = await agendaItems.locked(tx, id, null)
      const changes = followTexts(item, offer, texts)
      if (hasChangedFields(item, changes)) await agendaItems.change(tx, item, changes)
    }
  }
  return outdated.length > 0
}
