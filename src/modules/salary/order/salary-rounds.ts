// What the orders of the personnel module ask of their rounds.
import {translator} from '#core'
import {idsOf, type Message} from '#lib'
import {orderTerms, type SalaryRounds} from '#modules/personnel'
import {redraftAmendments} from '../amendment/amendment.actions.ts'
import {flaggedLines} from '../amendment/amendment.store.ts'
import {earlierRound, ordersOfRound, roundById} from '../round/round.store.ts'
import {daysOf, roundName} from '../round/round.ts'
import {isGivenUp, isIssued} from './order.ts'
import {outdatedOrders} from './outdated.ts'
import {redraftOrders} from './settle.actions.ts'

export const salaryRounds: SalaryRounds = {
  async outdated(deps, db, orders) {
    const messages = (await outdatedOrders(deps, db, orders)).map(({message}) => message)
    return [...new Map(messages.map((each) => [JSON.stringify(each), each])).values()]
  },

  async redraft(tx, deps, drafts) {
    if (drafts.some((order) => order.correctsOrderId || orderTerms(order)?.arrearsUntil))
      return redraftAmendments(tx, deps, drafts)
    const found = await outdatedOrders(deps, tx.db, drafts)
    const outdated = drafts.filter(({id}) => found.some(({orderId}) => orderId === id))
    return outdated.length > 0 ? redraftOrders(tx, deps, drafts, outdated) : {orderIds: idsOf(drafts), href: null}
  },

  /** An office's first round is not asked about: those before it were done elsewhere. */
  async questions(db, roundId): Promise<Message[]> {
    const round = await roundById(db, roundId)
    const earlier = round && (await earlierRound(db, round))
    if (!earlier) return []
    const {from} = daysOf(round)
    const waits = (await ordersOfRound(db, earlier.id)).some((order) => !isIssued(order) && !isGivenUp(order))
    const name = roundName({...round, effectiveOn: from}, translator('th'))
    if (earlier.effectiveOn !== from || earlier.state !== 'ordered' || waits)
      return [{key: 'salaryRound.earlierNotIssued', values: {name}}]
    const flagged = await flaggedLines(db).select('id').where('roundId', '=', earlier.id).limit(1).execute()
    return flagged.length > 0 ? [{key: 'salaryRound.earlierToAmend', values: {name}}] : []
  },
}
