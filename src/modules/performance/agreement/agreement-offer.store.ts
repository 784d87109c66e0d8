import {type Ability, type Reader, visible} from '#core'

type Which = {ids: string[]} | {most: number}

/**
 * Agreements that are not cancelled, each with the number of its indicators: those with the given ids, or the latest
 * `most`.
 */
export function agreementsToOffer(db: Reader, ability: Ability, which: Which) {
  const query = db
    .selectFrom('agreement')
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .selectAll('agreement')
    .select('unit.name as unitName')
    .select((of) =>
      of
        .selectFrom('indicator')
        .select(({fn}) => fn.countAll().as('count'))
        .whereRef('indicator.agreementId', '=', 'agreement.id')
        .where('indicator.weight', '>', 0)
        .as('indicators'),
    )
    .where(visible(ability, 'offer', 'Agreement', 'agreement'))
    .where('agreement.state', '<>', 'cancelled')
    .orderBy('agreement.fiscalYear', 'desc')
    .orderBy('agreement.id', 'desc')
  return ('ids' in which ? query.where('agreement.id', 'in', ['', ...which.ids]) : query.limit(which.most)).execute()
}
