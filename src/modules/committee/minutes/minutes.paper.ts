import {type Deps, translator} from '#core'
import {buildTrailSealMarginLine} from '#services/documents'
import {formatDay} from '#thai'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import type {AgendaItemTable, MinutesTable} from '../tables.ts'
import {findLastConfirmationEvent} from './minutes.store.ts'
import {minutesPath} from './minutes.ts'
import type {MinutesDocument} from './minutes-document.ts'

/**
 * Returns the tamper-evidence code to print on confirmed minutes. It comes from the audit trail seal that covers the
 * confirmation event. Returns null for unconfirmed minutes.
 */
export async function loadMinutesAuditTrailSeal(deps: Deps, {id, state}: MinutesTable) {
  const confirmation = state === 'confirmed' && (await findLastConfirmationEvent(deps.db, id))
  return confirmation ? buildTrailSealMarginLine(deps, confirmation.id) : null
}

/** Says in printed minutes whether a meeting has confirmed them. */
const confirmationSentence = ({confirmedOn}: MinutesTable): string =>
  confirmedOn
    ? `ที่ประชุมรับรองรายงานการประชุมนี้แล้วเมื่อวันที่ ${formatDay(confirmedOn, 'th', 'long')}`
    : 'ที่ประชุมยังไม่ได้รับรองรายงานการประชุมนี้'

/** Returns the draft flag and the confirmation sentence for the printed minutes. */
export const minutesConfirmationStatus = (minutes: MinutesTable) => ({
  isDraft: minutes.state !== 'confirmed',
  confirmation: confirmationSentence(minutes),
})

const thai = translator('th')

export const minutesExtractPath = ({id, meetingId}: Pick<AgendaItemTable, 'id' | 'meetingId'>): string =>
  `${minutesPath(meetingId)}/items/${id}/extract`

type ExtractSheetData = {item: AgendaItemTable; minutes: MinutesTable; document: MinutesDocument}

/**
 * Builds the extract of the minutes about one item (รายงานการประชุมเฉพาะเรื่อง), for the people it concerns. Returns
 * null if the minutes do not contain the item.
 */
export function buildMinutesExtractSheet({item, minutes, document}: ExtractSheetData) {
  const part = document.parts.find(({items}) => items.some(({itemId}) => itemId === item.id))
  const payload = part?.items.find(({itemId}) => itemId === item.id)
  if (!part || !payload) return null
  return {
    title: `${document.title} (เฉพาะเรื่อง)`,
    crumbs: [],
    back: agendaItemPath(item),
    secrecy: item.secrecy === 'open' ? null : thai(`agenda.secrecy.${item.secrecy}`),
    nth: document.number,
    when: document.when,
    where: document.where,
    heading: part.heading,
    item: payload,
    standing: confirmationSentence(minutes),
  }
}
