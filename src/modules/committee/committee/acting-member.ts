// In whose name a form is sent: a member acts for himself, and the secretary for any member who gave him a paper.
import type {Actor} from '#core'
import {forbidden, idsOf, invalidField, type Problem} from '#lib'
import type {Day} from '#thai'
import {field} from '#web'
import {choice} from '#web/fields'

type Member = {id: string; name: string; accountId: string | null; counts: boolean}

/** The members for whom a form may be sent. `isSecretary`: the sender chooses among them. */
export type Acting = {members: readonly Member[]; isSecretary: boolean}

/** Null if the reader is neither their secretary nor one of them. */
export function actingAmong(seats: readonly Member[], {accountId}: Actor, isSecretary: boolean): Acting | null {
  const members = seats.filter((seat) => seat.counts && (isSecretary || (accountId && seat.accountId === accountId)))
  return isSecretary || members.length > 0 ? {members, isSecretary} : null
}

/** @throws Refusal forbidden */
export function requireActing(acting: Acting | null): Acting {
  if (!acting) throw forbidden()
  return acting
}

/** A member's own form names nobody, so he cannot act for another. @throws Refusal forbidden; invalid at `memberId` */
export function memberActing(acting: Acting | null, memberId: string | null): Member {
  const {members, isSecretary} = requireActing(acting)
  const member = isSecretary ? members.find(({id}) => id === memberId) : members[0]
  if (!member) throw invalidField('memberId', 'form.choiceRequired')
  return member
}

export const memberField = field.omissible(field.reference({label: 'memberActs.member'}))
export const paperDayField = field.omissible(field.actDay({label: 'memberActs.paperDay'}))

/** The choice of a member for `adapt`; only the secretary has it. */
export const memberChoice = ({members, isSecretary}: Acting) =>
  isSecretary
    ? field.custom(
        {...memberField.widget, options: members.map(({id, name}) => ({value: id, label: name}))},
        choice(idsOf(members)),
      )
    : null

export const notAhead = (name: string, day: Day | null | undefined, today: Day): Problem[] =>
  day && day > today ? [{field: name, message: {key: 'memberActs.dayAhead'}}] : []
