import type {Translate} from '#core'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {isMeetingOver} from '../meeting/meeting.ts'
import type {AgendaItemTable} from '../tables.ts'
import {agendaItemPath} from './agenda-item.ts'
import type {UnreturnedCopy} from './item-copy.store.ts'
import {isCopyUnreturned, itemCopiesPath} from './item-copy.ts'
import type {ItemCopyTable} from './tables.ts'

type ItemInMeeting = {row: MeetingRow; item: AgendaItemTable}

/**
 * Builds the card that lists the numbered copies of a secret agenda item's documents and who received each. Returns
 * null if the item is not secret and has no copies.
 */
export function buildSecretCopiesCard({row, item}: ItemInMeeting, copies: readonly ItemCopyTable[]) {
  if (item.secrecy === 'open' && copies.length === 0) return null
  const path = itemCopiesPath(item)
  return {
    give: item.secrecy !== 'open' && !isMeetingOver(row) ? path : null,
    takeBack: copies.some(isCopyUnreturned) ? `${path}/returns` : null,
    print: copies.some(isCopyUnreturned) ? `${path}/print` : null,
    rows: copies.map(({id, number, memberName, givenOn, returnedOn, electronic}) => ({
      number,
      name: memberName,
      givenOn,
      returnedOn,
      electronic: electronic === 1,
      correct: `${path}/${id}/correction`,
    })),
  }
}

/** Reminds the secretary, once the meeting is over, of copies that were not returned. */
export const buildUnreturnedCopiesNotice = (out: readonly UnreturnedCopy[], t: Translate) => ({
  tone: 'attention',
  title: t('agenda.copy.stillOut', {count: out.length}),
  text: null,
  items: out.map(({itemId, meetingId, number, memberName, title}) => ({
    text: t('agenda.copy.outWith', {number, name: memberName, title}),
    href: `${agendaItemPath({id: itemId, meetingId})}#copies`,
  })),
})
