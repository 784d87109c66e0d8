// Lists the open obligations of all dockets. A legal date is that of the rule's result. The docket's own deadlines say
// which step is meant and who takes it, and add what no open result covers, such as screening or a later stage.
import type {Deps} from '#core'
import {formatResultKey, listExceptedResults, listRuleDeadlines, type RuleDeadline} from '#modules/compliance'
import type {Day} from '#thai'
import {docketDeadlineRuleIds} from '../law.ts'
import {type DocketDeadline, docketDeadlineState, findRuleOfDeadline, isDeadlineOpen} from './clock.ts'
import {listAllDocketClocks, type UnmetDeadline} from './unmet-deadlines.ts'

/** An obligation in a docket. `unmet` is missing if a rule's result corresponds to none of the docket's deadlines. */
export type DocketObligation = {
  docketId: string
  hasInvestigator: boolean
  unmet: UnmetDeadline | undefined
  dueOn: Day
  duty?: string
}

/** Whether the office must meet or chase a deadline. Requesting a review is optional, so it does not count. */
const isObligation = (clock: DocketDeadline, today: Day) =>
  clock.whose !== 'person' &&
  clock.name !== 'askReview' &&
  isDeadlineOpen(docketDeadlineState(clock, clock.dueOn, today))

function findClockOfResult(clocks: readonly UnmetDeadline[], {ruleId, subjectId, dueOn}: RuleDeadline) {
  const ofRule = clocks.filter(
    ({clock}) => findRuleOfDeadline(clock) === ruleId && (clock.accusedId ?? subjectId) === subjectId,
  )
  return ofRule.find(({clock}) => clock.dueOn === dueOn) ?? ofRule[0]
}

export async function listDocketObligations(deps: Deps): Promise<DocketObligation[]> {
  const today = deps.clock.today()
  const dockets = await listAllDocketClocks(deps)
  if (dockets.length === 0) return []
  const results = Map.groupBy(await listRuleDeadlines(deps, docketDeadlineRuleIds), ({subjectId}) => subjectId)
  const excepted = await listExceptedResults(deps)
  return dockets.flatMap(({docketId, hasInvestigator, accusedIds, clocks}) => {
    const open = clocks.filter(({clock}) => isObligation(clock, today))
    const isExcepted = ({clock}: UnmetDeadline) =>
      clock.dueOn < today &&
      excepted.some(
        ({ruleId, subjectId}) =>
          ruleId === findRuleOfDeadline(clock) &&
          (clock.accusedId ? [clock.accusedId] : [docketId, ...accusedIds]).includes(subjectId),
      )
    // Officials who are accused together each have a result, but share some deadlines. A shared deadline stays while any
    // of those results is open without an exception.
    const byClock = new Map<object, DocketObligation>(
      open
        .filter((unmet) => !isExcepted(unmet))
        .map((unmet) => [unmet, {docketId, hasInvestigator, unmet, dueOn: unmet.clock.dueOn}]),
    )
    for (const result of [docketId, ...accusedIds].flatMap((id) => results.get(id) ?? [])) {
      const unmet = findClockOfResult(open, result)
      if (!byClock.get(unmet ?? result)?.duty)
        byClock.set(unmet ?? result, {
          docketId,
          hasInvestigator,
          unmet,
          dueOn: result.dueOn,
          duty: formatResultKey(result),
        })
    }
    return [...byClock.values()]
  })
}
