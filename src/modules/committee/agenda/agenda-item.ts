// An item of the agenda. The agenda has the five parts used by every office (SB-04), and items are numbered within
// them.

import {readJson} from '#lib'
import {meetingPath} from '../meeting/meeting.ts'
import type {AgendaItemState, AgendaItemTable} from '../tables.ts'

export const agendaItemSubject = 'AgendaItem'

export const renderEnclosuresJobName = 'committee.read-enclosures'

export const agendaItemPath = ({id, meetingId}: Pick<AgendaItemTable, 'id' | 'meetingId'>): string =>
  `${meetingPath(meetingId)}/items/${id}`

/** The five parts of an agenda. Their labels are the messages `agenda.part.<part>`. */
export const agendaParts = ['1', '2', '3', '4', '5'] as const

/**
 * The secrecy levels of the Regulation on Official Secrets (SB-08). Their labels are the messages
 * `agenda.secrecy.<secrecy>`.
 */
export const agendaSecrecyLevels = ['open', 'secret', 'very-secret', 'top-secret'] as const

/** The types of agenda item that have a model resolution. Each type of committee may deal with only some of them. */
export const agendaItemKinds = [
  'guideline',
  'serious-discipline',
  'removal',
  'delegated',
  'assistance',
  'oversight',
  'advice',
  'notice-of-neglect',
  'ethics-complaint',
] as const

export const agendaItemTones = {
  waiting: 'neutral',
  open: 'attention',
  noted: 'good',
  decided: 'good',
  deferred: 'info',
  withdrawn: 'neutral',
} as const satisfies Record<AgendaItemState, string>

export type AgendaItemPosition = Pick<AgendaItemTable, 'id' | 'part' | 'place' | 'state' | 'toldOn'>

/**
 * Numbers the items, such as `4.2`. An item withdrawn before the notice gets no number. After the notice a withdrawn
 * item keeps its number, so that everybody in the room means the same item by it.
 */
export function numberAgendaItems(items: readonly AgendaItemPosition[]): Map<string, string> {
  const counted = items
    .filter(({state, toldOn}) => state !== 'withdrawn' || toldOn !== null)
    .sort((a, b) => a.part - b.part || a.place - b.place || (a.id < b.id ? -1 : 1))
  const last = new Map<number, number>()
  return new Map(
    counted.map(({id, part}) => {
      const number = (last.get(part) ?? 0) + 1
      last.set(part, number)
      return [id, `${part}.${number}`]
    }),
  )
}

type WithGaps = {enclosureGaps?: string | null}

const parseEnclosureGaps = ({enclosureGaps}: WithGaps): number[] => readJson<number[]>(enclosureGaps ?? '[]')
const enclosurePlace = (item: WithGaps, at: number) =>
  parseEnclosureGaps(item).reduce((place, gap) => (gap <= place ? place + 1 : place), at + 1)

/**
 * Formats an enclosure's number, such as `4.1-2` for the second enclosure of item 4.1. The number does not change if an
 * earlier enclosure is withdrawn after the meeting notice.
 */
export const formatEnclosureNumber = (item: WithGaps, itemNumber: string, at: number): string =>
  `${itemNumber}-${enclosurePlace(item, at)}`

export const addRetiredEnclosureNumber = (item: WithGaps, at: number): string =>
  JSON.stringify([...parseEnclosureGaps(item), enclosurePlace(item, at)].sort((a, b) => a - b))

/** Splits text with one name per line into a list of distinct names. */
export const parseNameLines = (text: string | null): string[] =>
  [...new Set((text ?? '').split('\n').map((line) => line.trim()))].filter(Boolean)
