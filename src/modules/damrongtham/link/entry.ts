// The types of entry that users can record on a referral, with their permissions, preconditions and fields.

import {type Ability, can} from '#core'
import type {Problem} from '#lib'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import type {MatterTable} from '../matter/tables.ts'
import type {ReferralEntryInput} from './link.fields.ts'
import {listReferralEntryDateProblems} from './link.invariants.ts'
import {
  canDisclosePetitionerName,
  disclosesInformant,
  isActiveReferral,
  isReferralSentOrAnswered,
  referralSubject,
} from './link.ts'
import type {ReferralEntryTable, ReferralEntryTypeName, ReferralTable} from './tables.ts'

export type ReferralEntryType = {
  /**
   * The permission needed to record this type of entry. `answer` is the agency's permission, but the centre may also
   * record such entries on the agency's behalf when the agency replies by letter.
   */
  by: 'answer' | 'edit' | 'settle'
  when(link: ReferralTable, origin: MatterTable): boolean
  words?: 'required' | 'optional'
  /** The entry is internal to the centre and hidden from the agency. */
  inner?: true
  /** Set if the form asks the centre's staff for the date on which the recorded action took place. */
  isDated?: true
}

const isSent = ({state}: ReferralTable) => state === 'sent'

export const referralEntryTypes: Record<ReferralEntryTypeName, ReferralEntryType> = {
  receipt: {by: 'answer', when: (link) => isSent(link) && link.receivedOn === null},
  answer: {by: 'answer', when: isSent, words: 'required'},
  progress: {by: 'answer', when: isSent, words: 'required'},
  'not-ours': {by: 'answer', when: isSent, words: 'required'},
  accepted: {by: 'edit', when: ({state}) => state === 'answered', words: 'optional', isDated: true},
  more: {by: 'edit', when: ({state}) => state === 'answered' || state === 'not-ours', words: 'required', isDated: true},
  reminded: {by: 'edit', when: isReferralSentOrAnswered, words: 'required', inner: true, isDated: true},
  ended: {
    by: 'edit',
    when: (link) => isActiveReferral(link) && link.state !== 'answered',
    words: 'required',
    isDated: true,
  },
  disclosed: {
    by: 'settle',
    when: (link, origin) =>
      isReferralSentOrAnswered(link) && canDisclosePetitionerName(origin) && !disclosesInformant(link, origin),
    words: 'required',
    inner: true,
  },
  revealed: {
    by: 'edit',
    when: (link, origin) => isActiveReferral(link) && disclosesInformant(link, origin),
    words: 'required',
    inner: true,
  },
}

export const referralEntryTypeNames = Object.keys(referralEntryTypes) as ReferralEntryTypeName[]

export const canRecordReferralEntry = (ability: Ability, {by}: ReferralEntryType, link: ReferralTable): boolean =>
  can(ability, by, referralSubject, link) || (by === 'answer' && can(ability, 'edit', referralSubject, link))

export const isEnteredOnAgencyBehalf = (ability: Ability, {by}: ReferralEntryType, link: ReferralTable): boolean =>
  by === 'answer' && can(ability, 'edit', referralSubject, link)

export const isReferralEntryTypeName = (kind: string): kind is ReferralEntryTypeName => kind in referralEntryTypes

/**
 * Returns whether the user may correct or withdraw an entry in a referral's log. The centre and the agency each correct
 * only their own entries, and the agency only until the centre has reviewed its answer. The centre may also withdraw
 * the agency's entries. An entry cannot be changed if it records a viewing of the informant's identity, a numbered
 * reminder or an agency merger.
 */
export function getReferralEntryPermissions(
  ability: Ability,
  link: ReferralTable,
  entry: ReferralEntryTable,
  all: readonly ReferralEntryTable[],
) {
  const {kind, onPaper} = entry
  const isCentre = can(ability, 'edit', referralSubject, link)
  if (!isReferralEntryTypeName(kind) || kind === 'revealed')
    return {correct: false, withdraw: isCentre && kind.startsWith('matter-')}
  const {by} = referralEntryTypes[kind]
  if (by !== 'answer')
    return {correct: can(ability, by, referralSubject, link), withdraw: can(ability, by, referralSubject, link)}
  if (isCentre) return {correct: onPaper === 1, withdraw: true}
  const isChecked = !isActiveReferral(link) || all.some((later) => later.kind === 'more' && later.id > entry.id)
  const isOwn = onPaper === 0 && !isChecked && can(ability, 'answer', referralSubject, link)
  return {correct: isOwn, withdraw: isOwn}
}

/** Validates a new entry against the referral's stored `entries`, which are ordered newest first. */
export function validateReferralEntry(
  name: ReferralEntryTypeName,
  {sentOn, entries}: {sentOn: Day | null; entries: readonly ReferralEntryTable[]},
  {onDay: typed, dueOn, words: text}: ReferralEntryInput,
  today: Day,
): Problem[] {
  const onDay = typed ?? today
  return [
    ...(referralEntryTypes[name].words === 'required' && text === null
      ? [buildFieldError('words', 'form.required')]
      : []),
    ...(onDay > today ? [buildFieldError('onDay', 'link.problem.notYet')] : []),
    ...(!sentOn && onDay < today ? [buildFieldError('onDay', 'link.problem.tooEarly', {day: today})] : []),
    ...listReferralEntryDateProblems(today, {sentOn, entries}, {id: '', kind: name, onDay, dueOn}),
  ]
}
