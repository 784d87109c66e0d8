// Findings of other bodies, registered to be followed up on the same board.
import {z} from 'zod'
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {type Day, daysBetween} from '#thai'
import {
  choice,
  optionalBaht,
  optionalText,
  optionalThaiDate,
  problemAt,
  requiredText,
  thaiDate,
  withCrossChecks,
} from '#web/fields'
import {findingsPath} from '../finding.ts'
import type {FindingTable, SourceReplyTable} from '../tables.ts'

export const othersPath = `${findingsPath}/others`

/** The files of a reply. */
export const replyFiles = 'SourceReply'

const version = z.coerce.number().int().catch(0)

/** Who audits or inspects a province besides its own auditors. Words `followUp.source.<source>`. */
export const otherSources = [
  'state-audit-office',
  'comptroller-general',
  'ministry',
  'anti-corruption',
  'public-anti-corruption',
  'inspector',
  'other',
] as const

/** `issuedOn`: the date of the letter that reported it. */
const parts = z.object({
  source: choice(otherSources),
  sourceLetter: requiredText(120),
  issuedOn: thaiDate(),
  receivedOn: optionalThaiDate(),
  replyDueOn: optionalThaiDate(),
  agencyId: requiredText(26),
  auditableId: optionalText(26),
  title: requiredText(240),
  conditionFound: requiredText(8000),
  criteria: optionalText(8000),
  cause: optionalText(8000),
  effect: optionalText(8000),
  recommendation: requiredText(8000),
  severity: requiredText(60),
  owner: optionalText(240),
  dueOn: thaiDate(),
  damage: optionalBaht({zero: true}),
  toReturn: optionalBaht({zero: true}),
})

const inOrder = ({issuedOn = '', ...days}: Partial<z.output<typeof parts>>) =>
  (['dueOn', 'receivedOn', 'replyDueOn'] as const)
    .filter((name) => (days[name] ?? issuedOn) < issuedOn)
    .map((name) =>
      problemAt(name, name === 'dueOn' ? 'followUp.problem.dueBeforeIssue' : 'others.problem.beforeLetter'),
    )

export const otherFinding = withCrossChecks(parts, inOrder)

/** A correction, with its reason. */
export const otherFindingCorrection = withCrossChecks(parts.extend({reason: requiredText(2000), version}), inOrder)

export type OtherFinding = z.output<typeof otherFinding>
export type OtherFindingCorrection = z.output<typeof otherFindingCorrection>

/** `also`: other findings of the same letter that it answers. `nextDueOn`: when a further reply is owed. */
export const reply = z.object({
  letter: requiredText(120),
  sentOn: thaiDate(),
  words: optionalText(4000),
  nextDueOn: optionalThaiDate(),
  also: z
    .union([z.string(), z.array(z.string())])
    .nullish()
    .transform((given) => [...new Set([given ?? []].flat().filter(Boolean))]),
  version,
})

export type Reply = z.output<typeof reply>

export const replyWithdrawal = z.object({reason: requiredText(2000), version})

export function replyProblems({sentOn, nextDueOn}: Partial<Reply>, {issuedOn}: FindingTable, today: Day): Problem[] {
  if (sentOn === undefined) return []
  return [
    ...(sentOn > today ? [problemAt('sentOn', 'audit.problem.notYet')] : []),
    ...(issuedOn !== null && sentOn < issuedOn ? [problemAt('sentOn', 'others.problem.beforeLetter')] : []),
    ...(nextDueOn && nextDueOn <= sentOn ? [problemAt('nextDueOn', 'others.problem.nextEarlier')] : []),
  ]
}

export const lastReply = (all: readonly SourceReplyTable[]) =>
  all.findLast(({withdrawnReason}) => withdrawnReason === null)

/** The reply that is owed, or else the last one that was sent, as a badge. Null if there is neither. */
export function replyStanding(
  {replyDueOn: day}: Pick<FindingTable, 'replyDueOn'>,
  last: SourceReplyTable | undefined,
  today: Day,
  t: Translate,
) {
  if (day === null) return last ? {tone: 'good', label: t('others.replied', {day: last.sentOn}), late: false} : null
  return day < today
    ? {tone: 'attention', label: t('others.replyLate', {day, days: daysBetween(day, today)}), late: true}
    : {tone: 'info', label: t('others.replyDue', {day}), late: false}
}
