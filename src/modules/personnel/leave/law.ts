// Loads the legal rules on leave, with the office's own parameter values and holidays.
import {type Deps, type Reader, translator} from '#core'
import {type Facts, isLegalBasisUnconfirmed} from '#core/rules'
import {holidayCalendar} from '#services/settings'
import type {Day, Lang} from '#thai'

const rules = {
  sixMonths: 'prime-minister/vacation-after-six-months',
  vacation: 'prime-minister/vacation-days',
  employeeVacation: 'civil-service/employee-vacation-days',
  sick: 'prime-minister/sick-leave-paid',
  personal: 'prime-minister/personal-leave-paid',
  employeePaid: 'civil-service/employee-leave-paid',
  certificate: 'prime-minister/sick-leave-certificate',
  maternity: 'prime-minister/maternity-leave',
  paternity: 'prime-minister/paternity-leave',
  ordination: 'prime-minister/ordination-leave',
  long: 'prime-minister/long-leave',
  approver: 'interior/leave-approver',
  delegation: 'interior/leave-within-delegation',
}

export const leaveDelegationRules = [rules.approver, rules.delegation]

/** The facts that are unknown only while a question on the leave form is unanswered. */
const askedFacts = ['hasCertificate', 'returnedFromDuty', 'countedFrom']

type RuleName = keyof typeof rules
export type LeaveLawDeps = Pick<Deps, 'modules' | 'clock' | 'officeLaw'>
export type LeaveLaw = Awaited<ReturnType<typeof loadLeaveLaw>>

export async function loadLeaveLaw({modules, clock, officeLaw}: LeaveLawDeps, db: Reader) {
  const ask = modules.map(({lawNumbers}) => lawNumbers).find(Boolean)
  if (!ask) throw new Error('no module knows the law')
  const read = new Map<string, Awaited<ReturnType<typeof ask>>>()
  for (const id of Object.values(rules)) read.set(id, await ask({modules, clock, officeLaw, db}, id))
  function number(rule: RuleName, name: string, day: Day): number {
    const {periods = []} = read.get(rules[rule]) ?? {}
    const value = (periods.findLast(({from}) => from <= day) ?? periods[0])?.parameters[name]
    if (typeof value !== 'number') throw new Error(`the rule ${rules[rule]} has no number ${name}`)
    return value
  }
  return {
    calendar: await holidayCalendar(db),
    number,
    /** Whether the leave breaches a rule, or may do so depending on an unanswered question of its form. */
    mayBeBreached: (facts: Facts, day: Day) =>
      read.values().some(({evaluate}) => {
        const {outcome, missing} = evaluate(facts, day)
        return (
          outcome === 'breached' || (outcome === 'undecided' && missing.facts.some((name) => askedFacts.includes(name)))
        )
      }),
    /**
     * Returns the results of the applicable rules, for the partial `law/result`. Only a high-severity breach rejects a
     * request; other breaches are warnings.
     */
    results: (facts: Facts, lang: Lang) =>
      [...read.values()].flatMap(({judge, severity, instrument, certainty}) => {
        const {outcome, sentence} = judge(facts, lang)
        const refuses = outcome === 'breached' && severity === 'high'
        const doubt = isLegalBasisUnconfirmed(certainty) ? translator(lang)(`rules.certainty.${certainty}`) : null
        const shown = outcome === 'breached' && severity === 'low' ? 'missed' : outcome
        const result = {outcome: shown, sentence, citation: instrument, certainty: doubt, fix: null, refuses}
        return outcome === 'not-applicable' ? [] : [{...result, isMet: outcome === 'met'}]
      }),
  }
}
