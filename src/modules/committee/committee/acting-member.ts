// Determines on whose behalf a form is submitted. Members act for themselves, and the secretary can act for any member
// who submitted something on paper.
import type {Actor} from '#core'
import {forbidden, invalidField, type Problem, pluckIds} from '#lib'
import type {Day} from '#thai'
import {field} from '#web'
import {requiredChoice} from '#web/fields'

type Member = {id: string; name: string; accountId: string | null; counts: boolean}

/** The members on whose behalf the user may submit a form. If `isSecretary`, the user chooses one of them. */
export type MembersUserMayRepresent = {members: readonly Member[]; isSecretary: boolean}

/** Returns the members on whose behalf the user may act, or null if the user is neither the secretary nor a member. */
export function findMembersUserMayRepresent(
  seats: readonly Member[],
  {accountId}: Actor,
  isSecretary: boolean,
): MembersUserMayRepresent | null {
  const members = seats.filter((seat) => seat.counts && (isSecretary || (accountId && seat.accountId === accountId)))
  return isSecretary || members.length > 0 ? {members, isSecretary} : null
}

/**
 * Asserts that the user may act for a member.
 * @throws Refusal forbidden
 */
export function requireMembersUserMayRepresent(acting: MembersUserMayRepresent | null): MembersUserMayRepresent {
  if (!acting) throw forbidden()
  return acting
}

/**
 * Returns the member on whose behalf a form was submitted. Only the secretary's `memberId` is used, so a member cannot
 * act for another.
 * @throws Refusal forbidden; invalid at `memberId`
 */
export function resolveRepresentedMember(acting: MembersUserMayRepresent | null, memberId: string | null): Member {
  const {members, isSecretary} = requireMembersUserMayRepresent(acting)
  const member = isSecretary ? members.find(({id}) => id === memberId) : members[0]
  if (!member) throw invalidField('memberId', 'form.choiceRequired')
  return member
}

export const onBehalfOfMemberField = field.asRemovableField(field.reference({label: 'memberActs.member'}))
export const paperSubmissionDateField = field.asRemovableField(field.actDay({label: 'memberActs.paperDay'}))

/** Builds the field in which the secretary chooses a member, for a form's `adapt`. Returns null for other users. */
export const buildOnBehalfOfMemberField = ({members, isSecretary}: MembersUserMayRepresent) =>
  isSecretary
    ? field.custom(
        {...onBehalfOfMemberField.widget, options: members.map(({id, name}) => ({value: id, label: name}))},
        requiredChoice(pluckIds(members)),
      )
    : null

export const validateDateNotInFuture = (name: string, day: Day | null | undefined, today: Day): Problem[] =>
  day && day > today ? [{field: name, message: {key: 'memberActs.dayAhead'}}] : []
