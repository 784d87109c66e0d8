// Who works on an engagement: its team on the day, and whoever leads the unit's engagements.
import {z} from 'zod'
import {can, type Tx} from '#core'
import {forbidden} from '#lib'
import type {Day} from '#thai'
import {choice, optionalThaiDate, problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import {engagementPath} from '../engagement/engagement.ts'
import type {EngagementMemberTable, EngagementTable} from '../engagement/tables.ts'
import {isMember} from './team.store.ts'
import {requireUnimpaired} from './unimpaired.ts'

/** @throws Refusal forbidden, with the reason: neither an unimpaired member of the team today nor head of the unit */
export async function requireTeam(tx: Tx, engagement: EngagementTable): Promise<void> {
  if (can(tx.ability, 'lead', 'Engagement', engagement)) return
  if (!(await isMember(tx.db, engagement.id, tx.actor.officialId, tx.today))) throw forbidden('team.problem.notMember')
  await requireUnimpaired(tx, engagement)
}

export const teamPath = (id: string): string => `${engagementPath(id)}/team`

type Dated = Pick<EngagementMemberTable, 'fromDay' | 'toDay'>

export const isOn = ({fromDay, toDay}: Dated, day: Day): boolean => fromDay <= day && (toDay === null || day <= toDay)

/** On the team on a day or later. */
export const isOnFrom = ({toDay}: Pick<Dated, 'toDay'>, day: Day): boolean => toDay === null || day <= toDay

/** Whether two periods overlap. */
export const overlaps = (a: Dated, b: Dated): boolean => isOnFrom(a, b.fromDay) && isOnFrom(b, a.fromDay)

export const memberRoles = ['lead', 'member'] as const

const version = z.coerce.number().int().catch(0)

export const newMember = z.object({officialId: requiredText(26), role: choice(memberRoles), fromDay: thaiDate()})
export const leadChange = z.object({version})
export const memberRemoval = z.object({toDay: thaiDate(), reason: requiredText(2000), version})

export const newDeclaration = z.object({what: requiredText(2000), declaredOn: thaiDate()})
export const declarationEnd = z.object({endedOn: thaiDate(), endReason: requiredText(2000), version})
export const newDisclosure = z.object({
  safeguard: requiredText(4000),
  disclosureLetter: requiredText(120),
  disclosedOn: thaiDate(),
  version,
})

export const newPeer = withCrossChecks(
  z.object({
    accountName: requiredText(120),
    office: requiredText(240),
    fromDay: thaiDate(),
    toDay: optionalThaiDate(),
  }),
  ({fromDay, toDay}) =>
    fromDay && toDay && toDay < fromDay ? [problemAt('toDay', 'audit.problem.endsBeforeItBegins')] : [],
)
export const peerEnd = z.object({reason: requiredText(2000), version})
