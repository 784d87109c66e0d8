import {type Caller, canSome, type Deps} from '#core'
import type {Task} from '#services/tasks'
import {flaggedLines} from './amendment/amendment.store.ts'
import {rounds, unissuedOrders} from './round/round.store.ts'
import {amendmentsPath, isOfEmployees, roundPath} from './round/round.ts'

/** A round waits for HR until its percentages are published and the payer has his list. */
export async function salaryTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  if (!canSome(ability, 'edit', 'SalaryRound')) return []
  const underWay = await rounds
    .all(db, ability)
    .where((where) =>
      where.or([
        where('publishedOn', 'is', null),
        where('sentToPayerOn', 'is', null),
        where('id', 'in', unissuedOrders(db)),
      ]),
    )
    .execute()
  const flagged = await flaggedLines(db)
    .select('id')
    .where('roundId', 'in', rounds.all(db, ability).clearSelect().select('id'))
    .execute()
  const about = {key: 'salaryLine.toAmend.count', values: {count: flagged.length}}
  const toAmend = flagged.length > 0 ? [{label: {key: 'salaryLine.toAmend.task'}, about, href: amendmentsPath}] : []
  const ofRounds = underWay.map((round) => ({
    label: {key: `salaryRound.task.${round.publishedOn && round.sentToPayerOn ? 'settled' : round.state}`},
    about: {key: `salaryRound.${isOfEmployees(round) ? 'nameOfEmployees' : 'name'}`, values: {day: round.effectiveOn}},
    href: roundPath(round.id),
  }))
  return [...toAmend, ...ofRounds]
}
