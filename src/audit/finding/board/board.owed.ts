// What is owed for a finding besides putting it right: a reply to the body that reported it, money, a step of tort.
import type {Ability} from '../../../platform/access/ability.ts'
import type {Reader} from '../../../platform/db/database.ts'
import type {Translate} from '../../../platform/messages/index.ts'
import type {Day} from '../../../platform/thai/day.ts'
import {type Tort, tortsOf} from '../../tort/tort.store.ts'
import {repliesTo} from '../others/others.store.ts'
import {lastReply} from '../others/others.ts'
import type {SourceReplyTable} from '../tables.ts'
import type {BoardRow} from './board.store.ts'

export type Owed = (findingId: string) => {reply: SourceReplyTable | undefined; tort: Tort | undefined}

/** Asks only about rows that can have any. */
export async function owedFor(db: Reader, ability: Ability, rows: readonly BoardRow[], today: Day): Promise<Owed> {
  const ids = (holds: (row: BoardRow) => boolean) => rows.filter(holds).map(({id}) => id)
  const replies = await repliesTo(
    db,
    ids(({engagementId}) => engagementId === null),
  )
  const torts = await tortsOf(
    db,
    ability,
    ids(({damage}) => (damage ?? 0) > 0),
    today,
  )
  const byFinding = Map.groupBy(replies, ({findingId}) => findingId)
  const tortOf = new Map(torts.map((tort) => [tort.id, tort]))
  return (id) => ({reply: lastReply(byFinding.get(id) ?? []), tort: tortOf.get(id)})
}

export const moneyLine = (row: BoardRow, t: Translate): string | null =>
  (['damage', 'toReturn', 'returned'] as const)
    .flatMap((part) => {
      const amount = row[part]
      return amount ? [t(`others.board.${part}`, {amount})] : []
    })
    .join(' · ') || null

export function tortLine({next, due, recovered, outstanding}: Tort, today: Day, t: Translate) {
  const what = t(next === null ? 'tort.state.closed' : `tort.next.${next}`)
  const late = due !== null && due.on < today
  return {
    words: due ? t(`tort.board.${late ? 'late' : 'due'}`, {what, day: due.on}) : t('tort.board.plain', {what}),
    money: recovered > 0 ? t('tort.board.money', {recovered, outstanding}) : null,
    late,
  }
}
