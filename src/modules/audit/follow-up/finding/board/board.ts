// What can be asked of the board of open findings: filters, order and place, as they appear in the address.

import {idPattern} from '#lib'
import {isDay} from '#thai'
import {withQuery} from '#web'
import {findingsPath} from '../finding.ts'
import {openStates} from '../follow-up/follow-up.ts'

/** What a tile counts. Words `followUp.what.<what>`. */
export const whats = ['overdue', 'soon', 'response', 'verification', 'extension', 'closure', 'reply'] as const
export type What = (typeof whats)[number]

export const orders = ['due', 'age', 'severity'] as const
export type Order = (typeof orders)[number]

/** Only open findings, unless a state is asked for. */
export const boardStates = [...openStates, 'closed'] as const
type BoardState = (typeof boardStates)[number]

/** `origin`: found by the audit unit, or registered from other bodies. */
export type BoardFilter = {
  what?: What
  agency?: string
  severity?: string
  state?: BoardState
  origin?: 'own' | 'others'
  order: Order
}

/** How many days ahead a finding counts as due soon. */
export const soonDays = 30

type Query = Record<string, string | undefined>

const among = <const V extends string>(values: readonly V[], value: string | undefined): V | undefined =>
  values.find((each) => each === value)

/** Reads the filter from an address and ignores impossible values. */
export function readBoardFilter(query: Query): BoardFilter {
  const what = among(whats, query.what)
  const state = among(boardStates, query.state)
  const origin = among(['own', 'others'], query.origin)
  const {agency = '', severity = ''} = query
  return {
    ...(what ? {what} : {}),
    ...(idPattern.test(agency) ? {agency} : {}),
    ...(severity ? {severity: severity.slice(0, 60)} : {}),
    ...(state ? {state} : {}),
    ...(origin ? {origin} : {}),
    order: among(orders, query.order) ?? 'due',
  }
}

export const boardFields = (filter: BoardFilter, without?: keyof BoardFilter): [string, string][] =>
  (['what', 'agency', 'severity', 'state', 'origin', 'order'] as const).flatMap((key): [string, string][] => {
    const value = filter[key]
    return value === undefined || key === without || (key === 'order' && value === 'due') ? [] : [[key, value]]
  })

/** The kind of job that writes a long board. */
export const exportFindingsJob = 'audit.export-findings'

export const boardPath = (fields: [string, string][], end = ''): string => withQuery(findingsPath + end, fields)

/** A place in the list: the rank of its severity (0 in the other orders), its day and its id. */
export type BoardPlace = {rank: number; day: string | null; id: string}

export const cursorOf = ({rank, day, id}: BoardPlace): string => `${rank}.${day ?? ''}.${id}`

export function readCursor(text: string | undefined): BoardPlace | null {
  const [rank = '', day = '', id = '', more] = (text ?? '').split('.')
  if (more !== undefined || !/^\d$/.test(rank) || !idPattern.test(id) || (day !== '' && !isDay(day))) return null
  return {rank: Number(rank), day: day || null, id}
}
