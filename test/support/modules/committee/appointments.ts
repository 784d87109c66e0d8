import type {ExecutionContext} from 'ava'
import {createFormSubmitterForLink} from '../../../sweeps/duties/linked-form.ts'
import {setUpCommitteeWithMembers} from './meetings.ts'

type Fields = Record<string, string | string[]>

/** A committee without members, whose secretary appoints people and ends memberships through the forms. */
export async function setUpEmptyCommittee(t: ExecutionContext, kind = 'ocsc-subcommittee') {
  const {deps, committeeId, secretary: owner} = await setUpCommitteeWithMembers(t, {kind, members: 0})
  const path = `/committees/${committeeId}`
  let count = 0
  /**
   * Appoints a person from outside the personnel register, through the form at `href`.
   * @returns The new seat's path.
   */
  async function appointAt(href: string, fields: Fields = {}) {
    const name = `นายกรรมการ คนที่${++count}`
    const details = {
      ...(href.includes('=elected') && {ministry: `กระทรวงที่ ${count}`}),
      ...(href.includes('=expert') && {fields: ['law'], otherCommittees: '0'}),
    }
    await createFormSubmitterForLink(t, owner, `${href}&way=person`).send({
      name,
      fromDay: '2026-01-01',
      ...details,
      ...fields,
    })
    const {id} = await deps.db
      .selectFrom('committeeMember')
      .select('id')
      .where('name', '=', name)
      .executeTakeFirstOrThrow()
    return `${path}/members/${id}`
  }
  return {
    deps,
    owner,
    committeeId,
    path,
    appointAt,
    appoint: (capacity: string, fields?: Fields) => appointAt(`${path}/members/new?capacity=${capacity}`, fields),
    end: (seat: string, lastDay: string) =>
      createFormSubmitterForLink(t, owner, `${seat}/end`).send({lastDay, reason: 'ลาออก'}),
  }
}
