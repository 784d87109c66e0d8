// The stages of an order, from its draft to its effect.
import type {Translate} from '#core'
import {formatDay, type Lang} from '#thai'
import {stagesOf} from '#web'
import type {OrderState} from '../order.ts'
import type {OrderTable} from '../tables.ts'

const ownPath: OrderState[] = ['draft', 'proposed', 'approved', 'in-force', 'applied']

/** An order that is only recorded here was approved and numbered elsewhere. */
const recordedPath: OrderState[] = ['draft', 'in-force', 'applied']

export function orderStages({origin, state, orderedOn, effectiveOn}: OrderTable, lang: Lang, t: Translate) {
  const days: Partial<Record<OrderState, string | null>> = {'in-force': orderedOn, applied: effectiveOn}
  return stagesOf(origin === 'own' ? ownPath : recordedPath, state, (stage) => {
    const day = days[stage]
    return {label: t(`order.stage.${stage}`), on: day ? formatDay(day, lang, 'short') : null}
  })
}
