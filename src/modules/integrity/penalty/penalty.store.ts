import type {Ability, Reader} from '#core'
import {selectAccessibleDockets} from '../docket/access.store.ts'
import {loadDossiers} from '../docket/docket.store.ts'
import {listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import {findEffectivePenalty} from '../statistics/statistics.ts'

/** Lists the penalty orders in the dockets that the user may read, the latest first. */
export async function listOrderedPenalties(db: Reader, ability: Ability) {
  const punishing = db.selectFrom('docketStep').select('docketId').where('kind', '=', 'penalty-ordered')
  const dockets = await selectAccessibleDockets(db, ability)
    .selectAll('docket')
    .where('docket.id', 'in', punishing)
    .where('docket.state', '<>', 'withdrawn')
    .execute()
  const penalties = (await loadDossiers(db, dockets)).flatMap(({docket, accused, steps, proposed}) =>
    accused.flatMap((who) => {
      const whose = {steps, proposed, who}
      const effective = findEffectivePenalty(whose)
      return listStepsIncludingEarlierProceedings(whose, 'penalty-ordered').map(({id, onDay, details}) => ({
        id,
        docket,
        who,
        orderedOn: onDay,
        penalty: details.penalty,
        stands: id === effective?.id,
      }))
    }),
  )
  return penalties.sort((one, other) => other.orderedOn.localeCompare(one.orderedOn))
}

export type OrderedPenalty = Awaited<ReturnType<typeof listOrderedPenalties>>[number]
