import type {Reader} from '#core'
import type {RuleSubject} from '#core/rules'
import {giftPolicyDeclaredOn} from '#modules/integrity'
import {fiscalYearEnd} from '#thai'
import {dutyName} from './duty.store.ts'
import type {DutyTable} from './duty.ts'
import {ethicsYearOf} from './ethics/ethics.store.ts'
import {reportsItself} from './ethics/ethics.work.ts'
import {opennessFacts} from './openness/year-facts.ts'

const dutiesToEvaluate = (db: Reader) =>
  db.selectFrom('duty').where('kind', 'in', ['ethics', 'openness']).where('destroyedOn', 'is', null).orderBy('id')

/** There are two a year, so all are looked at again. */
export const yearsToEvaluate = async (db: Reader): Promise<string[]> =>
  (await dutiesToEvaluate(db).select('id').execute()).map(({id}) => id)

async function factsOf(db: Reader, duty: DutyTable) {
  const {unitId, fiscalYear} = duty
  const found = await opennessFacts(db, unitId, fiscalYear)
  const published = {...found, disclosureItemsUnpublished: found.disclosureItemsUnpublished ?? 0}
  if (duty.kind === 'openness') return {...published, fiscalYearEndsOn: null}
  return {
    ...published,
    disclosureClosesOn: null,
    fiscalYearEndsOn: fiscalYearEnd(fiscalYear),
    reportsItself: await reportsItself(db, duty),
    ethicsReportSentOn: (await ethicsYearOf(db, duty.id))?.sentOn ?? null,
    giftPolicyDeclaredOn: await giftPolicyDeclaredOn(db, unitId, fiscalYear),
  }
}

export const yearFacts: RuleSubject['facts'] = async ({db}, which) => {
  const all = dutiesToEvaluate(db).selectAll()
  const some =
    'ids' in which
      ? all.where('id', 'in', ['', ...which.ids])
      : all.where('id', '>', which.after ?? '').limit(which.limit)
  const found = []
  for (const duty of await some.execute())
    found.push({id: duty.id, unitId: duty.unitId, label: dutyName(duty), facts: await factsOf(db, duty)})
  return found
}
