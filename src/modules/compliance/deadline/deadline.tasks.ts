// Puts the deadlines of rules on their owners' Today pages, unless a module's own source presents them.
import {type Caller, cached, can, type Deps, hasRole, type Module, recordKinds} from '#core'
import type {RuleSubject} from '#core/rules'
import type {Catalogue} from '#core/rules/engine'
import {literalMessage} from '#services/briefing'
import type {DeadlineList, Task} from '#services/tasks'
import {addYears, type Day} from '#thai'
import {withQuery} from '#web'
import {compliancePaths} from '../addresses.ts'
import {currentRuleCatalogue} from '../catalogue.ts'
import {isComplianceObserver} from '../compliance-roles.ts'
import {formatResultKey} from '../follow-up/follow-up.ts'
import {canBeSecret} from '../follow-up/record.store.ts'
import {resultRecordUnitId} from '../result.ts'
import {buildResultViewContext, canSeeRuleValues, resultRecordHref} from '../result-view.ts'
import {listRepeatingRuleIds, listRuleSubjects} from '../rule-subject.ts'
import {filterIdsBySubquery} from './deadline.store.ts'
import type {RuleDeadline} from './deadline.ts'
import {listDeadlineRuleIds, listRuleDeadlines} from './open-deadlines.ts'

type SubjectDeadline = RuleDeadline & Pick<Task, 'dueAt'> & {ruleSubject: RuleSubject}

const listPresentedRules = (modules: readonly Module[]) =>
  modules.flatMap(({tasks = []}) => tasks.flatMap(({deadlines}) => deadlines?.rules ?? []))

/** Lists the deadlines that no module's own source presents. */
const listRemainingDeadlines = cached(async (_db, deps: Deps, catalogue: Catalogue, today: Day) => {
  const subjects = listRuleSubjects(deps.modules)
  const presented = listPresentedRules(deps.modules)
  const ruleIds = listDeadlineRuleIds(catalogue, subjects).filter((id) => !presented.includes(id))
  const byName = new Map(subjects.map((each) => [each.subject.name, each]))
  const rows = (await listRuleDeadlines(deps, ruleIds)).flatMap((deadline): SubjectDeadline[] => {
    const ruleSubject = byName.get(deadline.subject)
    return ruleSubject ? [{...deadline, ruleSubject}] : []
  })
  // A deadline that is counted in hours can be breached on its last day. Its task knows the instant.
  for (const row of rows.filter(({dueOn, outcome}) => dueOn === today && outcome === 'breached')) {
    const dueAt = (await row.ruleSubject.deadlineTask?.(row, deps))?.dueAt
    if (dueAt) row.dueAt = dueAt
  }
  return rows
})

/**
 * Words the deadlines of one subject for all users, and returns the tasks by result key. A deadline has no task while it
 * is too early to remind.
 */
const wordDeadlines = cached(async (db, deps: Deps, catalogue: Catalogue, today: Day, ruleSubject: RuleSubject) => {
  const kinds = {judged: new Map([[ruleSubject.subject.name, ruleSubject]]), records: recordKinds(deps)}
  const secret = canBeSecret(deps.modules, ruleSubject)
  const own = (await listRemainingDeadlines(db, deps, catalogue, today)).filter((it) => it.ruleSubject === ruleSubject)
  const worded = own.map(async (deadline): Promise<[string, Task][]> => {
    const rule = catalogue.rules.get(deadline.ruleId)
    const wording = ruleSubject.deadlineTask ? await ruleSubject.deadlineTask(deadline, deps) : {}
    if (!rule || !wording) return []
    const task = {
      label: {key: 'compliance.deadline.task', values: rule.title},
      about: literalMessage(deadline.label),
      href: resultRecordHref(kinds, deadline) ?? compliancePaths.results,
      ...(deadline.id && !wording.href && {form: compliancePaths.resultForm(deadline.id)}),
      ...(secret && {secret}),
      ...wording,
      dueOn: deadline.dueOn,
      duty: formatResultKey(deadline),
    }
    return [[task.duty, task]]
  })
  return new Map((await Promise.all(worded)).flat())
})

/** Loads the tasks of these deadlines, in their order. Only the subjects that occur are worded. */
async function loadTasks(deps: Deps, deadlines: readonly SubjectDeadline[]): Promise<Map<SubjectDeadline, Task>> {
  const bySubject = [...new Set(deadlines.map(({ruleSubject}) => ruleSubject))].map(async (ruleSubject) => {
    const tasks = await wordDeadlines(deps.db, deps, currentRuleCatalogue(deps), deps.clock.today(), ruleSubject)
    return [ruleSubject, tasks] as const
  })
  const worded = new Map(await Promise.all(bySubject))
  return new Map(
    deadlines.flatMap((deadline) => {
      const task = worded.get(deadline.ruleSubject)?.get(formatResultKey(deadline))
      return task ? [[deadline, task] as const] : []
    }),
  )
}

/** Selects the deadlines whose record the user may read, with every value that the rule tests. */
async function filterReadableDeadlines<Row extends RuleDeadline>(
  deps: Deps,
  {ability}: Caller,
  deadlines: readonly Row[],
): Promise<Row[]> {
  const reading = buildResultViewContext(deps, ability, 'th')
  const bySubject = [...Map.groupBy(deadlines, ({subject}) => subject)].map(async ([subject, some]) => {
    const ruleSubject = reading.judged.get(subject)
    if (!ruleSubject) return []
    const {record, duty} = ruleSubject
    // A period of a calendar duty has no record. Its permission is that of a record which the same unit would own.
    if (duty) return some.filter(({unitId}) => can(ability, 'read', record, {id: unitId, unitId, ...duty.columns}))
    const readable = reading.records.get(record)?.readable(deps.db, ability)
    if (!readable) return []
    const ids = await filterIdsBySubquery(deps.db, readable, [...new Set(some.map(({subjectId}) => subjectId))])
    return some.filter((deadline) => {
      const rule = reading.catalogue.rules.get(deadline.ruleId)
      return ids.has(deadline.subjectId) && rule && canSeeRuleValues(reading, rule, deadline)
    })
  })
  const readable = new Set((await Promise.all(bySubject)).flat())
  return deadlines.filter((deadline) => readable.has(deadline))
}

function isOwedBy(caller: Caller, deadline: SubjectDeadline): boolean {
  const {owesDeadline, mayMend, record, duty} = deadline.ruleSubject
  if (owesDeadline) return owesDeadline(caller, deadline)
  // The province's leaders may correct many records, but others keep them. The briefing tells leaders what is overdue.
  if (!duty && isComplianceObserver(caller.actor)) return false
  const row = {id: deadline.subjectId, unitId: resultRecordUnitId(deadline)}
  return mayMend?.(caller.ability, row) ?? can(caller.ability, 'correct', record, row)
}

/**
 * Keeps one overdue round of each repeating duty: the oldest round of the last twelve months, or else the latest round.
 * @param deadlines sorted by due date
 */
function dropRepeatedRounds(deadlines: readonly SubjectDeadline[], today: Day): SubjectDeadline[] {
  const overdue = deadlines.filter(({dueOn}) => dueOn < today)
  const yearAgo = addYears(today, -1)
  const byDuty = Map.groupBy(overdue, (it) => `${it.ruleId} ${it.ruleSubject.duty ? it.unitId : it.subjectId}`)
  const shown = [...byDuty.values()].flatMap((rounds) => rounds.find(({dueOn}) => dueOn >= yearAgo) ?? rounds.slice(-1))
  return [...shown, ...deadlines.slice(overdue.length)]
}

export const ruleDeadlines: DeadlineList<SubjectDeadline> = {
  list: (deps) => listRemainingDeadlines(deps.db, deps, currentRuleCatalogue(deps), deps.clock.today()),

  async toTasks(deps, caller, open) {
    const today = deps.clock.today()
    const owed = open.filter((deadline) => isOwedBy(caller, deadline))
    if (owed.length === 0) return []
    const tasks = await loadTasks(deps, owed)
    const readable = await filterReadableDeadlines(deps, caller, [...tasks.keys()])
    return dropRepeatedRounds(readable, today).flatMap((deadline) => {
      const {keeper, secret} = deadline.ruleSubject
      const task = tasks.get(deadline)
      // `listLegalDeadlineEntries` already gives the keeper's calendar one entry for each rule and coming date. It
      // reads only the stored results that are due.
      const isStoredAsDue = deadline.id !== null && deadline.outcome === 'due'
      const hasCalendarEntry =
        isStoredAsDue && deadline.dueOn >= today && !secret && keeper !== undefined && hasRole(caller.actor, keeper)
      return task ? {hasCalendarEntry, ...task} : []
    })
  },

  async summariseOverdue(deps, caller, overdue) {
    const {rules} = currentRuleCatalogue(deps)
    const listable = overdue.filter(({ruleSubject}) => !ruleSubject.secret)
    const byRule = Map.groupBy(await filterReadableDeadlines(deps, caller, listable), ({ruleId}) => ruleId)
    return [...byRule].flatMap(([ruleId, own]) => {
      const rule = rules.get(ruleId)
      if (!rule) return []
      const repeats = listRepeatingRuleIds(deps.modules).includes(ruleId)
      const count = repeats ? new Set(own.map(({subjectId}) => subjectId)).size : own.length
      const filter = {rule: ruleId, outcome: 'breached', progress: 'open', rounds: repeats ? 'once' : null}
      const href = withQuery(compliancePaths.results, filter)
      const text = {key: 'compliance.deadline.task', values: rule.breachTitle ?? rule.title}
      return {count, list: text, href, lines: [{text, note: {key: 'monday.count', values: {count}}, href, count}]}
    })
  },
}
