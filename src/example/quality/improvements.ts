// How the example's improvement plans were carried out.

import type {Deps} from '#core'
import {colleaguesOf} from '#modules/quality/colleagues.ts'
import {followUpAction, planAction, verifyAction} from '#modules/quality/improvement/improvement.actions.ts'
import {actionsOfAssessment} from '#modules/quality/improvement/improvement.store.ts'
import {isPlanned} from '#modules/quality/improvement/improvement.ts'
import type {ImprovementActionTable} from '#modules/quality/improvement/tables.ts'
import {addMonths, type Day} from '#thai'
import {actingOn} from '../acting.ts'
import {lackedOf} from './scores.ts'

/**
 * Gives every improvement an owner and a day. Those that the next assessment no longer asked for are done and verified.
 */
export async function improve(deps: Deps, id: string, {on, ago}: {on: Day; ago: number}): Promise<void> {
  for (const [at, action] of (await actionsOfAssessment(deps.db, id)).entries())
    if (!isPlanned(action)) await plan(deps, action, {on, at})
  const now = addMonths(on, ago > 2 ? 0 : 8)
  const done = (await actionsOfAssessment(deps.db, id)).filter(({practice}) => !lackedOf(practice, ago - 1))
  for (const action of now <= deps.clock.today() ? done : []) await close(deps, action, now)
}

const plan = (deps: Deps, {id, unitId, remedy, version}: ImprovementActionTable, {on, at}: {on: Day; at: number}) =>
  actingOn(deps, on)('chief-auditor', async (tx) => {
    const people = await colleaguesOf(tx.db, unitId)
    const owner = people[at % people.length]
    // this makes the first improvement late by now
    if (owner) await planAction(tx, id, {remedy, ownerId: owner.id, dueOn: addMonths(on, 28 + at), version})
  })

async function close(deps: Deps, {id, remedy, ownerId, version}: ImprovementActionTable, on: Day): Promise<void> {
  const as = actingOn(deps, on)
  const done = {outcome: 'done', onDay: on, words: `${remedy}แล้ว`, version} as const
  const chiefs = await as('chief-auditor', async (tx, _deps, self) => {
    await followUpAction(tx, id, done, [])
    return ownerId === self
  })
  const looked = {outcome: 'closed', onDay: on, words: 'ตรวจเอกสารแล้ว เป็นไปตามแผน', version: version + 1} as const
  await as(chiefs ? 'auditor' : 'chief-auditor', (tx) => verifyAction(tx, id, looked))
}
