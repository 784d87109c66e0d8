// The way through an agenda, item by item.
import type {Translate} from '#core'
import {meetingPath} from '../meeting/meeting.ts'
import type {Sitting} from '../meeting/meeting-file.ts'
import type {AgendaItemTable} from '../tables.ts'
import {itemPath} from './agenda-item.ts'

export function turningOf({row, items, numbers}: Sitting, current: AgendaItemTable, t: Translate) {
  const all = items
    .filter(({id, state}) => state !== 'withdrawn' || id === current.id)
    .map((item) => ({
      href: itemPath(item),
      number: numbers.get(item.id) ?? '',
      title: item.title,
      secrecy: item.secrecy === 'open' ? null : t(`agenda.secrecy.${item.secrecy}`),
      current: item.id === current.id,
    }))
  const at = all.findIndex((item) => item.current)
  return {
    items: all,
    previous: all[at - 1] ?? null,
    next: all[at + 1] ?? null,
    contents: `${meetingPath(row.id)}#agenda`,
  }
}
