import {type Ability, type Reader, visible} from '#core'
import {addYears, type Day, endOfTime} from '#thai'
import {leftServiceStatus} from '../../official/official-status.ts'
import {vacatesPosition} from '../order.ts'

/**
 * Lists the positions to which a newcomer can be appointed: the vacant ones, and those whose holder retires or leaves by
 * an issued order within a year. A position that a submitted order or the draft `orderId` already fills is left out.
 * The vacant ones come first, with a null `vacantOn`.
 */
export async function listPositionsForNewcomer(db: Reader, ability: Ability, today: Day, orderId = '') {
  const horizon = addYears(today, 1)
  const waiting = await db
    .selectFrom('personnelOrder')
    .innerJoin('personnelOrderLine as line', 'line.orderId', 'personnelOrder.id')
    .select(['line.officialId', 'line.toPositionId', 'line.action', 'state', 'effectiveOn'])
    .where((where) => where('state', 'in', ['proposed', 'approved', 'in-force']).or('personnelOrder.id', '=', orderId))
    .execute()
  const promised = new Set(waiting.map(({toPositionId}) => toPositionId))
  const leaving = Map.groupBy(
    waiting.filter((line) => line.state === 'in-force' && vacatesPosition(line)),
    ({officialId}) => officialId,
  )
  const rows = await db
    .selectFrom('position')
    .leftJoin('official', (join) =>
      join.onRef('official.positionId', '=', 'position.id').on('official.status', '<>', leftServiceStatus),
    )
    .select(['position.id', 'position.number', 'position.title', 'position.kind', 'position.unitId'])
    .select(['position.positionType', 'official.id as holderId', 'official.retiresOn'])
    .where('position.abolishedOn', 'is', null)
    .where('position.frozen', '=', 0)
    .where(visible(ability, 'read', 'Position', 'position'))
    .orderBy('position.sortKey')
    .execute()
  const leavesOn = ({holderId, retiresOn}: (typeof rows)[number]) =>
    holderId === null
      ? ''
      : [retiresOn ?? endOfTime, ...(leaving.get(holderId) ?? []).map(({effectiveOn}) => effectiveOn)].sort()[0]
  return [...Map.groupBy(rows, ({id}) => id).values()]
    .flatMap((holders) => {
      const [post] = holders
      const vacantOn = holders.map(leavesOn).sort().at(-1) || null
      return post && !promised.has(post.id) && (vacantOn ?? '') <= horizon ? {...post, vacantOn} : []
    })
    .sort((one, other) => (one.vacantOn ?? '').localeCompare(other.vacantOn ?? ''))
}
