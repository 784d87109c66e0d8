// An agency's response to a finding: whether it agrees, why not, and what it will do, by whom and by when.
import {z} from 'zod'
import {
  choice,
  flag,
  optionalText,
  optionalThaiDate,
  problemAt,
  requiredText,
  thaiDate,
  wholeNumber,
  withCrossChecks,
} from '#web/fields'
import type {FindingResponseTable} from '../finding/tables.ts'

export const stances = ['agree', 'in-part', 'disagree'] as const

const version = z.coerce.number().int().catch(0)

/** `confirm`: the head of the agency answers and confirms in one step. `edition`: of the finding, as it was read. */
export const responseInput = withCrossChecks(
  z.object({
    stance: choice(stances),
    reasons: optionalText(8000),
    action: optionalText(8000),
    owner: optionalText(240),
    actionDueOn: optionalThaiDate(),
    confirm: flag(),
    edition: z.coerce.number().int().min(1).optional().catch(undefined),
    version,
  }),
  ({stance, reasons, action, owner, actionDueOn}) => {
    if (stance === undefined) return []
    const acts = stance !== 'disagree'
    return [
      ...(stance !== 'agree' && reasons === null ? [problemAt('reasons', 'auditee.problem.reasonsNeeded')] : []),
      ...(acts && action === null ? [problemAt('action', 'auditee.problem.actionNeeded')] : []),
      ...(acts && owner === null ? [problemAt('owner', 'auditee.problem.ownerNeeded')] : []),
      ...(acts && actionDueOn === null ? [problemAt('actionDueOn', 'auditee.problem.dayNeeded')] : []),
    ]
  },
)

export type ResponseInput = z.output<typeof responseInput>

export const responseConfirmed = z.object({version})
export const responseReturned = z.object({words: requiredText(2000), version})

export const progressInput = z.object({words: requiredText(8000), percent: wholeNumber(0, 100)})
export const extensionInput = z.object({newDueOn: thaiDate(), words: requiredText(4000)})

/** The response that waits to be confirmed, and the latest confirmed one. */
export function currentOf(rows: readonly FindingResponseTable[]) {
  const waiting = rows.find(({confirmedOn}) => confirmedOn === null) ?? null
  const confirmed = rows.findLast(({confirmedOn}) => confirmedOn !== null) ?? null
  return {waiting, confirmed}
}
