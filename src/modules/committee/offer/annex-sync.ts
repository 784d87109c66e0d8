// Keeps the table of an offer equal to its record. An agenda item's copy follows only until the members may have seen it.
import {type Ability, can, type Reader, type Translate, type Tx} from '#core'
import {type AgendaProposalKind, parseAnnex, serializeAnnex, summarizeAnnexRow} from '#services/agenda-offers'
import {callout} from '#web'
import {recordAgendaChange} from '../agenda/agenda-item.actions.ts'
import {agendaItems} from '../agenda/agenda-item.store.ts'
import {agendaItemPath, agendaItemSubject} from '../agenda/agenda-item.ts'
import type {AgendaItemTable} from '../tables.ts'
import {findOfferOfItem, proposedAgendaItems} from './offer.store.ts'
import {offeredItemTexts} from './offer.texts.ts'
import {listOfferedMatters} from './source.store.ts'

/**
 * Updates the tables of a record's offers and unsent items. A meeting whose date has passed may have been held although
 * nothing is recorded yet, so its items keep their tables too.
 * @param isAnnounced whether the members have just been notified of other people in the record
 * @returns whether an offer changed
 */
export async function syncOfferedAnnex(
  tx: Tx,
  kind: AgendaProposalKind,
  {subject, subjectId}: {subject: string; subjectId: string},
  isAnnounced = false,
): Promise<boolean> {
  if (!kind.annex) return false
  const matters = await listOfferedMatters(tx.db, subject, [subjectId])
  const offers = matters.map(({offer}) => offer).filter(({state}) => state === 'waiting' || state === 'placed')
  const table = offers.length > 0 ? await kind.annex(tx.db, subjectId) : null
  if (!table) return false
  const annex = serializeAnnex(table)
  const outdated = offers.filter((offer) => offer.annex !== annex)
  for (const offer of outdated) await proposedAgendaItems.update(tx, offer, {annex})
  for (const {id, state, heldOn, annex: shown} of matters[0]?.items ?? []) {
    if (shown === annex || (state !== 'waiting' && state !== 'open')) continue
    const item = await agendaItems.locked(tx, id, null)
    if (offeredItemTexts.isOpen(item) && heldOn >= tx.today) await agendaItems.change(tx, item, {annex})
    else if (item.toldOn && shown && !isAnnounced && outdated.some((offer) => offer.annex === shown))
      await recordAgendaChange(tx, item, {kind: 'annex', titleBefore: null, titleAfter: item.title, isAutomatic: true})
  }
  return outdated.length > 0
}

const maxShownRows = 20

/** Shows the editors of an undecided item how its table differs from the record. Returns null if it does not. */
export async function buildAnnexChangeNotice(db: Reader, ability: Ability, item: AgendaItemTable, t: Translate) {
  if (item.sourceId === null || item.state !== 'waiting' || !can(ability, 'edit', agendaItemSubject, item)) return null
  const current = (await findOfferOfItem(db, item))?.annex
  if (!current || current === item.annex) return null
  const readRows = (annex?: string | null) => new Set(parseAnnex(annex).rows.map(summarizeAnnexRow))
  const shown = readRows(item.annex)
  const proposed = readRows(current)
  const describe = (key: string, rows: Set<string>) => [...rows].map((row) => ({text: t(key, {text: row}), href: null}))
  const rows = [
    ...describe('proposedText.added', proposed.difference(shown)),
    ...describe('proposedText.removed', shown.difference(proposed)),
  ]
  return {
    ...callout('attention', t('offer.annex.changed'), t('offer.annex.stays', {count: rows.length})),
    items: [...rows.slice(0, maxShownRows), {text: t('offer.annex.take'), href: `${agendaItemPath(item)}/edit`}],
  }
}
