// The texts of an agenda item that was made from another module's record. Many pages, documents and searches read an
// item's columns, so those always hold the resolved texts, and `syncOfferedTexts` writes them when the record changes.
import {type Ability, can, type Deps, type Tx} from '#core'
import {defineProposedTexts, findChangedSourcePath, type ProposalAnswers} from '#services/proposed-texts'
import {agendaItemPath, agendaItemSubject} from '../agenda/agenda-item.ts'
import type {AgendaItemTable} from '../tables.ts'
import {findOfferOfItem} from './offer.store.ts'
import {getAgendaProposalKinds, toAgendaItemTexts} from './offer.ts'

export const offeredItemTexts = defineProposedTexts({
  name: 'committee.agenda-item',
  table: 'agendaItem',
  record: agendaItemSubject,
  editedBy: 'edit',
  // A withdrawn item does not count as sent, so that nobody gets a task to check its texts.
  isOpen: ({state, toldOn}) => state === 'withdrawn' || (state === 'waiting' && toldOn === null),
  // The offer holds only what the record's module lets the committee see.
  async compose({modules}, db, item): Promise<Record<string, string | null>> {
    const kind = getAgendaProposalKinds(modules).get(item.sourceSubject ?? '')
    const offer = kind && (await findOfferOfItem(db, item))
    return offer ? toAgendaItemTexts(offer) : {}
  },
  label: (part) => `agenda.field.${part}`,
  formPath: (item) => `${agendaItemPath(item)}/edit`,
  touchedBy: {
    hears: [agendaItemSubject],
    ids: async (_, events) =>
      events.filter(({type}) => type === 'committee.agenda-item.source-changed').map(({subjectId}) => subjectId),
  },
})

/** Finds the form of the first unsent item that the user may edit, and whose record has changed since it was reworded. */
export async function findItemFormToReview(deps: Deps, ability: Ability, items: readonly AgendaItemTable[]) {
  for (const item of items) {
    if (item.state !== 'waiting' || !can(ability, 'edit', agendaItemSubject, item)) continue
    const form = item.sourceId !== null && (await offeredItemTexts.findFormToReview(deps, item))
    if (form) return form
  }
  return null
}

/** Finds where the user can check an item whose record has changed, whether or not the agenda has been sent. */
export async function findItemPathToReview(deps: Deps, ability: Ability, items: readonly AgendaItemTable[]) {
  const form = await findItemFormToReview(deps, ability, items)
  const sent = items.filter((item) => !offeredItemTexts.isOpen(item) && can(ability, 'edit', agendaItemSubject, item))
  return (
    form?.location ??
    (sent.length > 0
      ? findChangedSourcePath(
          deps.db,
          offeredItemTexts,
          sent.map(({id}) => id),
        )
      : null)
  )
}

export type ItemTexts = Pick<AgendaItemTable, 'title' | 'background' | 'proposal'>

/** Returns what to write into an item that is not sent yet: its edited texts, and today's proposals for the others. */
export const resolveItemTexts = async (tx: Tx, deps: Deps, item: AgendaItemTable) =>
  (await offeredItemTexts.snapshot(tx, deps, item)) as Partial<ItemTexts>

/** Stores what the typed texts of an item are based on, and returns the texts to write. */
export async function saveItemTexts(
  tx: Tx,
  deps: Deps,
  item: AgendaItemTable,
  {title, background, proposal}: ItemTexts,
  answers: ProposalAnswers,
): Promise<ItemTexts> {
  const saved = (await offeredItemTexts.save(tx, deps, item, {title, background, proposal}, answers)) as ItemTexts
  return offeredItemTexts.isOpen(item) ? {...saved, ...(await resolveItemTexts(tx, deps, {...item, ...saved}))} : saved
}
