import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import {fiscalYearOf, fiscalYearStart} from '#thai'
import {hasTargets, weightsTotal} from '../indicator/indicator.ts'
import {agreementPath, agreementSubject, agreementTitle} from './agreement.ts'
import {agreementsToJudge, indicatorsToJudge} from './agreement-facts.store.ts'
import {agreementFacts} from './agreement-facts.ts'

/**
 * Agreements as the rules check them. A draft breaks no rule before its fiscal year has begun, so it is left out until
 * it is sent to be signed. Checks for another day use today's indicators.
 */
export const agreementRuleSubject: RuleSubject = {
  subject: agreementFacts,
  record: agreementSubject,
  keeper: 'hr-head',
  async facts({db, clock}, which, on = null) {
    const begun = fiscalYearOf(on ?? clock.today())
    const rows = await agreementsToJudge(db, which, {begun, past: on !== null})
    const indicators = await indicatorsToJudge(
      db,
      rows.map(({id}) => id),
    )
    return rows.map((row) => {
      const own = indicators.get(row.id) ?? []
      const facts = {
        scale: row.scale,
        // hundredths of a percent, so that 99.99 stays 99.99; adding floats would not give that
        weightsTotal: weightsTotal(own) / 100,
        indicators: own.length,
        indicatorsWithoutTargets: own.filter((each) => !hasTargets(each, row.scale)).length,
        signedOn: row.signedOn,
        fiscalYearStartsOn: fiscalYearStart(row.fiscalYear),
      }
      return {id: row.id, unitId: row.unitId, label: agreementTitle(row), facts}
    })
  },
  mend: (id) => `${agreementPath(id)}#indicators`,
  mayMend: (ability, record) => can(ability, 'draft', agreementSubject, record),
}
