// A document request: when it is due, how late it is, and its forms.
import {z} from 'zod'
import {type Day, daysBetween} from '#thai'
import {optionalText, problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import {engagementPath} from '../engagement/engagement.ts'
import type {DocumentRequestTable} from '../engagement/tables.ts'

export const requestsPath = (engagementId: string): string => `${engagementPath(engagementId)}/requests`

export const requestSubject = 'DocumentRequest'

/** How many documents can be requested at once. */
const mostLines = 50
const longestLine = 1000

/** One request for each line that is not blank. */
export const linesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)

const version = z.coerce.number().int().catch(0)

export const requestsInput = withCrossChecks(
  z.object({
    what: requiredText(mostLines * longestLine),
    letter: optionalText(120),
    askedOn: thaiDate(),
    dueOn: thaiDate(),
  }),
  ({what, askedOn, dueOn}) => {
    const lines = linesOf(what ?? '')
    return [
      ...(lines.length > mostLines ? [problemAt('what', 'auditee.problem.tooManyLines', {max: mostLines})] : []),
      ...(lines.some(({length}) => length > longestLine)
        ? [problemAt('what', 'auditee.problem.lineTooLong', {max: longestLine})]
        : []),
      ...(askedOn && dueOn && dueOn < askedOn ? [problemAt('dueOn', 'auditee.problem.dueBeforeAsked')] : []),
    ]
  },
)

export type RequestsInput = z.output<typeof requestsInput>

export const requestWithdrawal = z.object({reason: requiredText(2000), version})

/** What was delivered by hand or by letter, and by whom. */
export const handDelivery = z.object({
  deliveredOn: thaiDate(),
  deliveredByName: requiredText(240),
  note: optionalText(4000),
  version,
})

/** What the agency sends itself: text, files or both. */
export const delivery = z.object({note: optionalText(4000), version})

export type RequestStanding = {
  state: 'due' | 'late' | 'delivered' | 'withdrawn'
  /** Days left or days late. For a delivered request, how late it came. */
  days: number
}

/** The state of a request on a day. It is late from the day after its due date. */
export function standingOf(
  {dueOn, deliveredOn, withdrawnReason}: Pick<DocumentRequestTable, 'dueOn' | 'deliveredOn' | 'withdrawnReason'>,
  today: Day,
): RequestStanding {
  if (withdrawnReason !== null) return {state: 'withdrawn', days: 0}
  if (deliveredOn !== null) return {state: 'delivered', days: Math.max(0, daysBetween(dueOn, deliveredOn))}
  const left = daysBetween(today, dueOn)
  return left < 0 ? {state: 'late', days: -left} : {state: 'due', days: left}
}

export const requestTones = {due: 'info', late: 'attention', delivered: 'good', withdrawn: 'neutral'} as const
