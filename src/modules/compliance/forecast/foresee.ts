// Finds the first day of each coming breach, judging only the days on which a result can change.
import type {Rule, RuleSubject} from '#core/rules'
import {addDays, type Day} from '#thai'
import {againOn, nextEvent, type Recorded, standingOf} from '../again-on.ts'
import {rulesOf} from '../catalogue.ts'
import {advance, type Check, countedFor, stopped} from '../check-steps.ts'
import {judge, quickOutcome} from '../judging.ts'
import type {Stretch} from '../result.store.ts'
import type {RuleForecastTable} from '../tables.ts'
import {factsAhead, type Span} from './facts-ahead.ts'

export type Foreseen = Omit<RuleForecastTable, 'id'>

const batchSize = 200

/** What is not breached on the day of the check and will be by `until`, batch by batch. `ids` null: all records. */
export async function* foresee(check: Check, ruleSubject: RuleSubject, until: Day, ids: string[] | null = null) {
  if (ids?.length === 0) return
  const rules = rulesOf(check.catalogue, ruleSubject)
  const left = ids && [...ids]
  const few = ids && ids.length <= batchSize ? ids : null
  const turns = (await ruleSubject.turningDays?.(check.deps.db, check.asOf, few)) ?? []
  let after: string | null = null
  while (!stopped(check) && left?.length !== 0) {
    const some = left && {ids: left.splice(0, batchSize)}
    const ahead = await factsAhead(check, ruleSubject, some ?? {after, limit: batchSize}, until, turns)
    const breaches: Foreseen[] = []
    for (const spans of ahead.spans)
      for (const rule of rulesThatMayChange(check, ruleSubject, rules, spans, until)) {
        const breach = await firstBreach(check, ruleSubject, rule, spans, until)
        if (breach && breach.breachedOn > check.asOf) breaches.push(breach)
      }
    const stretch: Stretch = some ?? {after, through: ahead.through}
    yield {stretch, breaches}
    await advance(countedFor(check, ruleSubject), ahead.spans.length)
    after = ahead.through
    if (!left && after === null) return
  }
}

/** Most records have none. */
function rulesThatMayChange(
  check: Check,
  {subject}: RuleSubject,
  rules: readonly Rule[],
  [first, second]: Span[],
  until: Day,
) {
  if (second || !first?.record) return rules
  const standing = standingOf(subject, first.record.facts, check.asOf, check.calendar)
  if (!standing) return []
  const event = nextEvent(subject, standing)
  return rules.filter((rule) => {
    // a recurring duty that is undecided for want of earlier records ends on a day that only `judge` knows
    if (check.recordsBegin.has(subject.name) && rule.versions.some(({nextOn}) => nextOn.length > 0)) return true
    const day = nextDay(check, rule, standing, event)
    return day !== null && day <= until
  })
}

function nextDay({periods}: Check, rule: Rule, standing: Recorded, event: Day | null): Day | null {
  try {
    return againOn(periods.get(rule.id) ?? [], standing, event)
  } catch {
    // the check has logged this rule's failure, and left its result undecided
    return null
  }
}

async function firstBreach(
  check: Check,
  ruleSubject: RuleSubject,
  rule: Rule,
  spans: Span[],
  until: Day,
): Promise<Foreseen | null> {
  for (const [at, {from, record}] of spans.entries()) {
    const end = spans[at + 1]?.from ?? addDays(until, 1)
    for (let day = from; record && day < end; ) {
      const standing = standingOf(ruleSubject.subject, record.facts, day, check.calendar)
      if (!standing) break
      const isSuspect = quickOutcome(check, rule, standing) === 'breached'
      const [found] = isSuspect ? await judge({...check, asOf: day}, ruleSubject, [rule], [record]) : []
      if (found?.outcome === 'breached') {
        const {subject, subjectId, ruleId, unitId, label, missed} = found
        return {subject, subjectId, ruleId, unitId, label, missed, breachedOn: day}
      }
      const next = found ? found.againOn : nextDay(check, rule, standing, nextEvent(ruleSubject.subject, standing))
      if (next === null) break
      day = next > day ? next : addDays(day, 1)
    }
  }
  return null
}
