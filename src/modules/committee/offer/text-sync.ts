// Keeps the texts of an offer, and of its undecided agenda items, equal to what the offered record says now.
import {type Deps, hasChangedFields, systemActor, type Tx} from '#core'
import type {AgendaProposal, AgendaProposalKind} from '#services/agenda-offers'
import {agendaItems} from '../agenda/agenda-item.store.ts'
import {proposedAgendaItems} from './offer.store.ts'
import {toOfferTitle} from './offer.ts'
import {withdrawOfferedMatter} from './source.actions.ts'
import {listOfferedMatters} from './source.store.ts'

type AgendaProposalTexts = Pick<AgendaProposal, 'title' | 'background' | 'proposal'>

/** Replaces the offered paragraph where it is still whole, and keeps what the secretary wrote around it. */
const replaceText = (text: string | null, before: string | null, after: string | null) =>
  text && before && after ? text.replace(before, () => after) : text

/** If the secretary has reworded the offered facts, her text stays, and the changed facts are added below it. */
const followFacts = (text: string | null, before: string | null, after: string | null) =>
  text && before && after && before !== after && !text.includes(before)
    ? `${text}\n\nข้อมูลล่าสุด: ${after}`
    : replaceText(text, before, after)

const followTexts = (item: AgendaProposalTexts, before: AgendaProposalTexts, after: AgendaProposalTexts) => ({
  title: item.title === before.title ? after.title : item.title,
  background: followFacts(item.background, before.background, after.background),
  proposal: replaceText(item.proposal, before.proposal, after.proposal),
})

/**
 * Updates the texts. The matter is withdrawn instead if its record has been given up.
 * @returns whether a text changed
 */
export async function syncOfferedTexts(
  tx: Tx,
  deps: Deps,
  kind: AgendaProposalKind,
  {subject, subjectId}: {subject: string; subjectId: string},
): Promise<boolean> {
  const matters = (await listOfferedMatters(tx.db, subject, [subjectId])).filter(
    ({offer}) => offer.state === 'waiting' || offer.state === 'placed',
  )
  if (await kind.isAbandoned?.(tx.db, subjectId)) for (const matter of matters) await withdrawOfferedMatter(tx, matter)
  const ability = await deps.abilityOf(systemActor, tx.db)
  const [current] = await kind.offers({db: tx.db, clock: deps.clock}, ability, {ids: [subjectId]})
  if (!current) return false
  const texts = {title: toOfferTitle(current.title), background: current.background, proposal: current.proposal}
  const outdated = matters.filter(({offer}) => hasChangedFields(offer, texts))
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
