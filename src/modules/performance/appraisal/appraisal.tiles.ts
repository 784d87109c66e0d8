import {canSome, type Module} from '#core'
import type {Tile} from '#services/tasks'
import {appraisalsPath, roundPath, roundSubject} from '../round/round.ts'
import {resultsToTell} from './appraisal.store.ts'
import {appraisalSubject, assessmentsPath, reviewsPath, shareSubject} from './appraisal.ts'
import {assessorsShares, formsWaiting, ownShares, type Waiting} from './tasks.store.ts'

/** What waits for the reader as official, assessor, reviewer or HR. It is marked late from the day after it was due. */
export const appraisalTiles: NonNullable<Module['tiles']> = async ({db, clock}, caller) => {
  const {ability, actor} = caller
  if (actor.kind !== 'account') return []
  const today = clock.today()
  const tile = (name: string, {count, dueOn}: Waiting, href: string): Tile => ({
    label: {key: `appraisal.tile.${name}`},
    count,
    href,
    tone: dueOn !== null && dueOn < today ? 'breached' : 'due',
    dueOn,
  })
  const assesses = canSome(ability, 'assess', shareSubject)
  const assessed = canSome(ability, 'self-assess', shareSubject)
  const tiles = await Promise.all([
    assesses &&
      assessorsShares(db, ability, today).then(({agreeing, ended}) => [
        tile('agree', agreeing, assessmentsPath),
        tile('score', ended, assessmentsPath),
      ]),
    canSome(ability, 'review', appraisalSubject) &&
      formsWaiting(db, ability, 'review').then((waiting) => tile('review', waiting, reviewsPath)),
    assessed &&
      ownShares(db, caller, today).then(({agreeing, ended}) => [
        tile('write', agreeing, appraisalsPath),
        tile('self', ended, appraisalsPath),
      ]),
    assessed &&
      formsWaiting(db, ability, 'acknowledge').then((waiting) => tile('acknowledge', waiting, appraisalsPath)),
    canSome(ability, 'edit', roundSubject) &&
      resultsToTell(db, ability).then((rounds) => {
        const count = rounds.reduce((sum, round) => sum + Number(round.count), 0)
        const [first, ...others] = rounds
        const href = first && others.length === 0 ? roundPath(first.roundId) : appraisalsPath
        return tile('tell', {count, dueOn: first?.acknowledgedBy ?? null}, href)
      }),
  ])
  return tiles.flatMap((some) => some || []).filter(({count}) => count !== 0)
}
