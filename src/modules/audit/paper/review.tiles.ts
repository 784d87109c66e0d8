// Tiles for reviewers: the programmes and working papers that wait for their review, by engagement; and a
// returned programme, for whoever submitted it.
import {type Caller, canSome, type Deps} from '#core'
import type {Tile} from '#services/tasks'
import {programmePath} from '../programme/procedure.ts'
import {preparersOf, programmeState} from '../programme/programme-review.ts'
import {papersToReview, programmesSigned} from './to-review.store.ts'
import {handsOf, papersPath} from './working-paper.ts'

export async function reviewTiles({db}: Deps, {actor, ability}: Caller): Promise<Tile[]> {
  const {accountId} = actor
  if (accountId === null || !canSome(ability, 'review', 'Engagement')) return []
  const [signed, prepared] = await Promise.all([programmesSigned(db, ability), papersToReview(db, ability)])
  const programmes = signed.filter(
    (each) => programmeState(each) === 'submitted' && !preparersOf(each).includes(accountId),
  )
  const returned = signed.filter(
    (each) =>
      programmeState(each) === 'returned' &&
      each.signOffs.findLast(({role}) => role === 'preparer')?.accountId === accountId,
  )
  const programmeTile = ({id, title}: (typeof signed)[number], what: string, notice: 'decide' | 'returned'): Tile => ({
    label: {key: `programme.tile.${what}`},
    about: {key: 'myWork.within', values: {title}},
    count: null,
    href: programmePath(id),
    tone: 'due',
    notice,
  })
  const papers = prepared.filter((paper) => !handsOf(paper).includes(accountId))
  return [
    ...programmes.map((each) => programmeTile(each, 'review', 'decide')),
    ...returned.map((each) => programmeTile(each, 'returned', 'returned')),
    ...[...Map.groupBy(papers, ({engagementId}) => engagementId)].map(([id, some]) => ({
      // notifications tell counts apart by their values
      label: {key: 'paper.tile.review', values: {title: some[0]?.title ?? ''}},
      about: {key: 'myWork.within', values: {title: some[0]?.title ?? ''}},
      count: some.length,
      href: `${papersPath(id)}?state=prepared`,
      tone: 'due' as const,
      notice: 'decide' as const,
    })),
  ]
}
