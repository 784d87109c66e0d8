// Keeps an offer, and the agenda items that members do not have yet, equal to what the offered record says now.
import {can, type Deps, hasChangedFields, systemActor, type Tx} from '#core'
import type {AgendaProposalKind} from '#services/agenda-offers'
import {agendaItems, listAllAgendaItems, listVisibleAgendaItems} from '../agenda/agenda-item.store.ts'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import type {AgendaItemTable} from '../tables.ts'
import {proposedAgendaItems} from './offer.store.ts'
import {offeredItemTexts, resolveItemTexts, saveItemTexts} from './offer.texts.ts'
import {toOfferTitle} from './offer.ts'
import {withdrawOfferedMatter} from './source.actions.ts'
import {listOfferedMatters} from './source.store.ts'

const keep = {choice: 'keep'} as const

async function writeResolvedTexts(tx: Tx, deps: Deps, id: string): Promise<void> {
  const item = await agendaItems.locked(tx, id, null)
  const texts = await resolveItemTexts(tx, deps, {...item, toldOn: null})
  if (hasChangedFields(item, texts)) await agendaItems.change(tx, item, texts)
}

/**
 * Stores what the texts of a new item, or of an item from an earlier release, are based on. An item that was just
 * carried over catches up with what has changed since it was deferred.
 */
async function storeFirstBases(tx: Tx, deps: Deps, item: AgendaItemTable): Promise<void> {
  const hasBases = async () => (await offeredItemTexts.read(deps, tx.db, item)).some(({basis}) => basis !== null)
  if (await hasBases()) return
  if (item.carriedFrom) await offeredItemTexts.copyBases(tx, item.carriedFrom, item.id)
  if (await hasBases()) await writeResolvedTexts(tx, deps, item.id)
  else await saveItemTexts(tx, deps, item, item, {title: keep, background: keep, proposal: keep})
}

/**
 * Updates the texts, or withdraws the matter if its record has been given up. The texts of an item that members already
 * have stay as they are, and its secretary gets a task.
 * @returns whether an offer changed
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
  const items = (matters[0]?.items ?? []).filter(({state}) => state === 'waiting' || state === 'open')
  for (const item of items) await storeFirstBases(tx, deps, item)
  if (await kind.isAbandoned?.(tx.db, subjectId)) {
    for (const matter of matters) await withdrawOfferedMatter(tx, matter)
    return false
  }
  const ability = await deps.abilityOf(systemActor, tx.db)
  const [current] = await kind.offers({db: tx.db, clock: deps.clock}, ability, {ids: [subjectId]})
  if (!current) return false
  const texts = {title: toOfferTitle(current.title), background: current.background, proposal: current.proposal}
  const outdated = matters.filter(({offer}) => hasChangedFields(offer, texts))
  if (outdated.length === 0) return false
  for (const {offer} of outdated) await proposedAgendaItems.update(tx, offer, texts)
  for (const item of items)
    if (offeredItemTexts.isOpen(item)) await writeResolvedTexts(tx, deps, item.id)
    else agendaItems.tell(tx, item, 'source-changed', {})
  return true
}

/**
 * Checks the reworded items of an agenda that is being sent. If the notice is already signed, or the user may not edit
 * an item, the item goes out as it is and its editors get a task.
 * @throws Refusal conflict: the record of a reworded item has changed
 */
export async function checkItemTextsForNotice(tx: Tx, deps: Deps, meetingId: string, isSigned: boolean): Promise<void> {
  for (const item of isSigned ? [] : await listVisibleAgendaItems(tx.db, tx.ability, meetingId))
    if (item.state === 'waiting' && can(tx.ability, 'edit', agendaItemSubject, item))
      await offeredItemTexts.requireReviewed(tx, deps, item)
  for (const item of await listAllAgendaItems(tx.db, meetingId)) {
    const texts = item.state === 'waiting' ? await offeredItemTexts.read(deps, tx.db, item) : []
    if (texts.some(({difference}) => difference)) agendaItems.tell(tx, item, 'source-changed', {})
  }
}
