// The query parameters of the findings board: filters, sort order and paging cursor.

import {idPattern} from '#lib'
import {isDay} from '#thai'
import {withQuery} from '#web'
import {choiceFilter, idFilter, readFilters} from '#web/fields'
import {findingsPath} from '../finding.ts'
import {openFindingStates} from '../follow-up/follow-up.ts'

/**
 * The board's quick filters, each with the number of its findings. Their labels have the message keys
 * `followUp.what.<filter>`.
 */
export const boardQuickFilters = [
  'overdue',
  'soon',
  'response',
  'verification',
  'extension',
  'closure',
  'reply',
] as const
export type BoardQuickFilter = (typeof boardQuickFilters)[number]

export const boardSortOrders = ['due', 'age', 'severity'] as const
export type BoardSortOrder = (typeof boardSortOrders)[number]

/** The statuses of the findings that have been issued and not withdrawn. */
export const boardFindingStates = [...openFindingStates, 'closed'] as const

/** The values of the board's status filter. Without this filter, the board shows only open findings. */
export const findingsBoardFilterStates = [...boardFindingStates, 'all'] as const
type BoardState = (typeof findingsBoardFilterStates)[number]

/**
 * The filter of the findings board. `origin` distinguishes the audit unit's own findings from those of other bodies.
 */
export type BoardFilter = {
  what?: BoardQuickFilter
  agency?: string
  severity?: string
  category?: string
  state?: BoardState
  origin?: 'own' | 'others'
  order: BoardSortOrder
}

/** How many days ahead a finding counts as due soon. */
export const findingDueSoonDays = 30

type Query = Record<string, string | undefined>

/** Parses the board's filter from the query string, ignoring invalid values. */
export function readBoardFilter(query: Query): BoardFilter {
  const {order = 'due', ...filters} = readFilters(query, {
    what: choiceFilter(boardQuickFilters),
    agency: idFilter,
    severity: (text) => text.slice(0, 60),
    category: (text) => text.slice(0, 120),
    state: choiceFilter(findingsBoardFilterStates),
    origin: choiceFilter(['own', 'others']),
    order: choiceFilter(boardSortOrders),
  })
  return {...filters, order}
}

export const boardQueryParams = (filter: BoardFilter, without?: keyof BoardFilter): [string, string][] =>
  (['what', 'agency', 'severity', 'category', 'state', 'origin', 'order'] as const).flatMap(
    (key): [string, string][] => {
      const value = filter[key]
      return value === undefined || key === without || (key === 'order' && value === 'due') ? [] : [[key, value]]
    },
  )

/** The type of the background job that exports a large findings board. */
export const exportFindingsJob = 'audit.export-findings'

export const findingsBoardPath = (fields: [string, string][]): string => withQuery(findingsPath, fields)

/** A paging cursor for the board: the last row's severity rank (0 unless sorted by severity), date and id. */
export type BoardCursor = {rank: number; day: string | null; id: string}

export const buildBoardCursor = (
  row: {id: string; place: number} & Record<'issuedOn' | 'dueOn', string | null>,
  {order}: BoardFilter,
): BoardCursor => ({rank: row.place, day: order === 'age' ? row.issuedOn : row.dueOn, id: row.id})

export const formatBoardCursor = ({rank, day, id}: BoardCursor): string => `${rank}.${day ?? ''}.${id}`

export function parseBoardCursor(text: string | undefined): BoardCursor | null {
  const [rank = '', day = '', id = '', more] = (text ?? '').split('.')
  if (more !== undefined || !/^\d$/.test(rank) || !idPattern.test(id) || (day !== '' && !isDay(day))) return null
  return {rank: Number(rank), day: day || null, id}
}
