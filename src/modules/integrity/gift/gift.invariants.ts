import {type DatedStep, defineInvariant, listStepsOutOfOrder} from '#core'
import type {Day} from '#thai'
import {loadGiftsWithDuplicates} from './gift.store.ts'
import {giftSubject} from './gift.ts'

type GiftDate = 'receivedOn' | 'knownOn' | 'reportedOn' | 'completedOn' | 'sentUpOn' | 'decidedOn' | 'settledOn'
type GiftFacts = {[Name in GiftDate]?: Day | null | undefined} & {duplicateIds?: readonly string[]}

/**
 * A gift is received, declared, sent to the ministry and decided in this order, and may be returned at any time. The same
 * gift can be declared both in Mukda and on paper, so a second declaration that looks alike raises a question.
 */
export const giftInvariant = defineInvariant({
  name: 'integrity.gift',
  record: giftSubject,
  table: 'gift',
  correctedBy: 'record',
  load: loadGiftsWithDuplicates,
  check(gift: GiftFacts) {
    const step = (name: GiftDate): DatedStep => ({
      day: gift[name],
      label: `gift.field.${name}`,
      fields: [name === 'reportedOn' ? 'doneOn' : name],
    })
    return [
      ...listStepsOutOfOrder(...(['receivedOn', 'knownOn', 'reportedOn', 'sentUpOn', 'decidedOn'] as const).map(step)),
      ...listStepsOutOfOrder(step('reportedOn'), step('completedOn')),
      ...listStepsOutOfOrder(step('receivedOn'), step('settledOn')),
      ...(gift.duplicateIds ?? []).map((key) => ({key, message: {key: 'gift.problem.twice'}, asks: true as const})),
    ]
  },
})
