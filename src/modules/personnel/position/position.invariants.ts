import {defineInvariant, type RecordedEvent, type Violation} from '#core'
import type {Day} from '#thai'
import {
  listOfficialsMovedByEvents,
  listPositionsOfOfficials,
  loadExpectedHoldings,
} from '../order/expected-holdings.store.ts'
import {loadPositionsByIds} from '../order/line/line.posts.store.ts'
import {type ExpectedHolding, findHoldingOverlaps} from './occupancy.ts'

type PositionWithHoldings = {number: string; abolishedOn: Day | null; holdings: readonly ExpectedHolding[]}

const importEventType = 'personnel.official.imported'

/** The fields of an event that changes only an official's pay. */
const payFields = ['salary', 'salarySince', 'orderId', 'effectiveOn']

const mayChangeHolder = ({type, changedFields}: RecordedEvent): boolean =>
  type !== 'personnel.official.took-effect' &&
  !(changedFields?.includes('salary') && changedFields.every((name) => payFields.includes(name)))

const holderFields = ['positionNumber', 'toPositionNumber', 'effectiveOn']

/**
 * A position has one holder at a time, and none after its abolition. Issued orders count before they take effect. An
 * official who is seconded to a position, or acts in it, does not hold it.
 */
export const positionHolders = defineInvariant({
  name: 'personnel.position',
  record: 'Position',
  table: 'position',
  correctedBy: 'edit',
  revealedBy: [importEventType, 'personnel.position.created'],
  touchedBy: {
    hears: ['Official', 'Order'],
    async ids(db, events) {
      const ofFiles = events.filter((event) => event.subject === 'Official' && mayChangeHolder(event))
      // Holding an order is never refused. An order that relied on the held order is held in turn.
      const ofOrders = events.filter(({subject, type}) => subject === 'Order' && type !== 'personnel.order.held-up')
      const ids = [...ofFiles.map(({subjectId}) => subjectId), ...(await listOfficialsMovedByEvents(db, ofOrders))]
      return listPositionsOfOfficials(db, ids, {isShared: events.every(({type}) => type === importEventType)})
    },
  },
  async load(db, ids) {
    const holdings = await loadExpectedHoldings(db, ids)
    const posts = await loadPositionsByIds(db, holdings.keys())
    return [...posts.values()].map((post) => ({...post, holdings: holdings.get(post.id) ?? []}))
  },
  check: ({number, abolishedOn, holdings}: PositionWithHoldings, today): Violation[] => [
    // The overlaps have no key, because a merger of two files changes a holder's ID.
    ...[...findHoldingOverlaps(holdings, today).values()].map(({from, isOver}) => ({
      field: holderFields,
      message: {key: 'position.problem.heldTwice', values: {number, day: from}},
      size: isOver ? 1 : 2,
    })),
    ...holdings
      .filter(({to}) => abolishedOn !== null && (to === null || to > abolishedOn))
      .map(() => ({message: {key: 'position.problem.occupied', values: {number}}})),
  ],
})
