// Rebuilds the list of deadlines from the records, and checks that Today, the navigation and the briefing agree.

import type {Deps} from '#core'
import {formatResultKey, listRuleDeadlines} from '#modules/compliance'
import {currentRuleCatalogue, listRulesOfSubject} from '#modules/compliance/catalogue.ts'
import {hasStepLeft, listDeadlineRuleIds} from '#modules/compliance/deadline/open-deadlines.ts'
import {evaluateRecords} from '#modules/compliance/evaluate-records.ts'
import {loadEvaluationRules} from '#modules/compliance/evaluation-rules.ts'
import {addBeforeRecordsAnswers} from '#modules/compliance/follow-up/before-records.store.ts'
import {openUrgencyRanks} from '#modules/compliance/result.ts'
import {listRuleSubjects} from '#modules/compliance/rule-subject.ts'
import {summariseOverdueDeadlines} from '#services/tasks'
import {loadCallerOfClient} from '../../../support/services/tasks.ts'
import {defineSimulationCheck} from './check.ts'

type Dated = Parameters<typeof formatResultKey>[0] & {dueOn: string | null}

const describe = (rows: readonly Dated[]) => rows.map((row) => `${formatResultKey(row)} ${row.dueOn}`).sort()

async function evaluateOpenDeadlines(deps: Deps, ruleIds: string[]): Promise<Dated[]> {
  const catalogue = currentRuleCatalogue(deps)
  const law = {...(await loadEvaluationRules(deps, catalogue, deps.clock.today())), deps}
  const found: Dated[] = []
  for (const ruleSubject of listRuleSubjects(deps.modules)) {
    const rules = listRulesOfSubject(catalogue, ruleSubject).filter(({id}) => ruleIds.includes(id))
    if (rules.length === 0) continue
    const facts = await ruleSubject.facts(deps, {after: null, limit: 100_000}, null)
    const records = await addBeforeRecordsAnswers(deps.db, ruleSubject, facts)
    const results = await evaluateRecords(law, ruleSubject, rules, records)
    for (const result of results) {
      const {ruleId, urgency, late, dueOn} = result
      const rule = catalogue.rules.get(ruleId)
      if (!rule || !dueOn) continue
      const isOpen = late
        ? dueOn >= law.asOf && hasStepLeft(rule, {...result, asOf: law.asOf})
        : openUrgencyRanks.includes(urgency)
      if (isOpen) found.push(result)
    }
  }
  return found
}

type Heading = {id: string; count: number}

const total = (all: {count: number}[]) => all.reduce((sum, {count}) => sum + count, 0)

export const deadlineListCheck = defineSimulationCheck({
  name: 'deadline list',
  compares: ['rebuilt lists', 'navigation counts', 'briefings'],
  begin: (office, compare) => async () => {
    const {deps} = office.program
    const ruleIds = listDeadlineRuleIds(currentRuleCatalogue(deps), listRuleSubjects(deps.modules))
    const stored = describe(await listRuleDeadlines(deps, ruleIds))
    compare('rebuilt lists', 'deadlines of rules', stored, describe(await evaluateOpenDeadlines(deps, ruleIds)))

    for (const post of ['hr', 'chiefAuditor', 'governor'] as const) {
      const {text} = await (await office.client(post)).get('/')
      for (const [, entry, count] of text.matchAll(/class="rail-count" href="[^"/]*\/[^"/]*(\/[^"]*)"[^>]*>(\d+)/g)) {
        const {headings} = await office.read(post, `/?counted=${entry}`)
        compare('navigation counts', `${entry} of the ${post}`, Number(count), total(headings))
      }
    }

    const headings: Heading[] = (await office.read('governor', '/')).headings
    const {parts} = await office.read('governor', '/monday')
    const summaries = await summariseOverdueDeadlines(
      deps,
      await loadCallerOfClient(deps, await office.client('governor')),
    )
    const overdue = total([...headings.filter(({id}) => id === 'overdue'), ...summaries])
    compare('briefings', 'overdue work', parts.find(({part}: {part: string}) => part === 'late').count, overdue)
  },
})
