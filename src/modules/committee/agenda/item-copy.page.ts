import type {Translate} from '#core'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {isOver} from '../meeting/meeting.ts'
import type {AgendaItemTable} from '../tables.ts'
import {itemPath} from './agenda-item.ts'
import type {CopyOut} from './item-copy.store.ts'
import {copiesPath, isCopyOut} from './item-copy.ts'
import type {ItemCopyTable} from './tables.ts'

type Of = {row: MeetingRow; item: AgendaItemTable}

/** The register of copies on the item's page; null if the item was never secret. */
export function copiesCard({row, item}: Of, copies: readonly ItemCopyTable[]) {
  if (item.secrecy === 'open' && copies.length === 0) return null
  const path = copiesPath(item)
  return {
    give: item.secrecy !== 'open' && !isOver(row) ? path : null,
    takeBack: copies.some(isCopyOut) ? `${path}/returns` : null,
    print: copies.some(isCopyOut) ? `${path}/print` : null,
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
export const copiesNotice = (out: readonly CopyOut[], t: Translate) => ({
  tone: 'attention',
  title: t('agenda.copy.stillOut', {count: out.length}),
  text: null,
  items: out.map(({itemId, meetingId, number, memberName, title}) => ({
    text: t('agenda.copy.outWith', {number, name: memberName, title}),
    href: `${itemPath({id: itemId, meetingId})}#copies`,
  })),
})
