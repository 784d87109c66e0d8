// Builds the links from an issued salary order to the forms that amend each official's increase.
import {type Ability, can, type Reader} from '#core'
import {fullName} from '#thai'
import {listCurrentSalaryLinesInOrder} from '../line/line.store.ts'
import {salaryRoundEntity} from '../round/round.store.ts'
import {poolPath, salaryLinePath} from '../round/round.ts'

const maxListedPeople = 20

/**
 * Returns a link to the amendment form of each official in a salary order. If the order has too many officials to list,
 * returns links to its budget pools instead, where the user can search for an official.
 */
export async function amendmentLinks(db: Reader, ability: Ability, orderId: string) {
  const lines = await listCurrentSalaryLinesInOrder(db, orderId)
  const round = lines[0] && (await salaryRoundEntity.one(db, ability, lines[0].roundId))
  if (!round || !can(ability, 'edit', 'SalaryRound', round)) return []
  if (lines.length <= maxListedPeople)
    return lines.map((line) => ({text: fullName(line), href: `${salaryLinePath(line.id)}/amendment`}))
  const pools = new Map(lines.map(({poolId, poolName}) => [poolId, poolName]))
  return [...pools].map(([id, text]) => ({text, href: poolPath(round.id, id)}))
}
