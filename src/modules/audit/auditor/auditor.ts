// An auditor: an official posted to an internal audit unit, with everything that affects his independence and
// proficiency.
import {z} from 'zod'
import {plainNumber} from '#thai'
import {choice, optionalText, optionalThaiDate, problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import type {AuditorDutyTable} from '../tables.ts'

/** Duties that an auditor may not have (internal audit rule of the Ministry of Finance). */
export const incompatibleDuties = ['finance', 'accounting', 'procurement', 'core-mission'] as const

/** Membership of a committee should be avoided. */
export const dutyKinds = [...incompatibleDuties, 'committee'] as const
export type DutyKind = (typeof dutyKinds)[number]

export const auditorsPath = '/audit/auditors'
export const auditorPath = (id: string): string => `${auditorsPath}/${id}`

/** Whether somebody has a duty on a day. */
export const isHeldOn = ({fromDay, toDay}: Pick<AuditorDutyTable, 'fromDay' | 'toDay'>, day: string): boolean =>
  fromDay <= day && (toDay === null || day <= toDay)

export const newDuty = withCrossChecks(
  z.object({
    kind: choice(dutyKinds),
    what: requiredText(255),
    agencyId: optionalText(26),
    fromDay: thaiDate(),
    toDay: optionalThaiDate(),
  }),
  ({fromDay, toDay}) =>
    fromDay && toDay && toDay < fromDay ? [problemAt('toDay', 'audit.problem.endsBeforeItBegins')] : [],
)

export const dutyEnd = z.object({toDay: thaiDate(), version: z.coerce.number().int().catch(0)})

const mostHours = 400

/** Hours as typed (`6`, `1.5`), in steps of a quarter. */
const hours = z
  .string()
  .nullish()
  .transform((typed, context) => {
    const text = plainNumber(typed ?? '')
    const refuse = (message: string) => {
      context.addIssue({code: 'custom', message})
      return z.NEVER
    }
    if (text === '') return refuse('form.required')
    if (!/^\d{1,3}(\.\d{1,2})?$/.test(text)) return refuse('audit.problem.hoursUnreadable')
    const input = Number(text)
    if (input === 0 || input > mostHours || !Number.isInteger(input * 4)) return refuse('audit.problem.hoursUnreadable')
    return input
  })

export const newTraining = z.object({topic: requiredText(255), heldOn: thaiDate(), hours})

export const newConfirmation = z.object({limits: optionalText(2000)})

/** Hours as stored. Exact, because only quarters are accepted. */
export const minutesOf = (hours: number): number => hours * 60

/** Minutes as hours, exact to two decimals. */
export const hoursOf = (minutes: number): number => minutes / 60
