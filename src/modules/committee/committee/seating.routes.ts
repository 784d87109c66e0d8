// The form that seats all members of a committee from its appointment order.
import type {Deps} from '#core'
import type {Message} from '#lib'
import {showAccountSlips} from '#services/accounts'
import {formGroup, type Routes, redirectAfterChange} from '#web'
import {loadEditableCommittee} from './committee.routes.ts'
import {committeeCrumbs, committeePath, committeesPath} from './committee.ts'
import {committeeRequirementsOn} from './committee-kind.ts'
import {listCommitteeSeats} from './member.store.ts'
import {validateMemberTerm} from './member.ts'
import {resolveNameOrTitle, seatMembers} from './seating.actions.ts'
import {listSeatRowKeys, seatingFields, seatRows, validateSeatRows} from './seating.fields.ts'

export function seatingRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  formGroup(router, deps, {messages: 'committee'})('seating', {
    path: `${committeesPath}/:id/members/all`,
    async load(ctx) {
      const committee = await loadEditableCommittee(ctx, deps)
      const kind = committeeRequirementsOn(committee.kind, clock.today())
      const seats = await listCommitteeSeats(db, [committee.id])
      const taken = seats.filter(({endedOn}) => endedOn === null || endedOn > clock.today())
      const keys = listSeatRowKeys(
        kind,
        taken.map(({capacity}) => capacity),
      )
      return {committee, kind, keys, seatCount: seats.length}
    },
    fields: seatingFields,
    adapt: ({committee, keys, kind}) => ({
      rows: seatRows(keys, kind.expertFields, committee.kind === 'good-governance'),
    }),
    suggest: ({committee: {letter, establishedOn}, seatCount}) =>
      seatCount === 0 ? {letter, fromDay: establishedOn, invite: true} : {fromDay: clock.today()},
    version: ({seatCount}) => seatCount,
    page: ({committee}, t) => ({above: committeeCrumbs(committee, t), back: committeePath(committee.id)}),
    view: 'form-rows',
    model: async ({keys}, {page, form}) => ({
      ...(await page()),
      rows: keys.map((key) => ({list: form.list.filter(({name}) => name.slice(name.indexOf('-') + 1) === key)})),
      rest: form.list.filter(({name}) => !name.includes('-')),
    }),
    check: (input) => [...validateSeatRows(input), ...validateMemberTerm(input)],
    // A mistyped official would silently become an external member. A row with an occupation is meant to be one.
    async questions({committee}, {rows}, {state: {caller}}) {
      const questions: Message[] = []
      for (const {name, post} of rows)
        if (
          name &&
          !post &&
          (await resolveNameOrTitle({db, ability: caller.ability}, committee, name))?.way === 'person'
        )
          questions.push({key: 'committee.isOutsider', values: {name}})
      return questions
    },
    run: (tx, {committee}, input, {version}) => seatMembers(tx, committee.id, input, version),
    redirect: (_, {committee}) => committeePath(committee.id),
    respond: (slips, {committee: {id}}, ctx) =>
      slips.length > 0
        ? showAccountSlips(ctx, deps, slips, committeePath(id))
        : redirectAfterChange(ctx, committeePath(id), {key: 'committee.said.named'}),
  })
}
