// Applies the compliance rules on answering and routing complaints to the centre's matters.

import {can, type Reader} from '#core'
import type {RuleSubject} from '#core/rules'
import {complaintSubject} from '#modules/integrity'
import {listSettingVersions, readSetting} from '#services/settings'
import {addDays, type Day} from '#thai'
import {getPetitionerResponseTimeline, isMatterOpen, matterNumber, matterSubject} from '../matter/matter.ts'
import {loadAnswerDeadlineCalculator} from './deadline.ts'
import {loadMattersForRuleCheck} from './notification.store.ts'
import {complaintAnswerRuleId, complaintRoutingRuleId, translateToThai} from './notification.ts'
import {findFormToFixMatterBreach} from './resolving-forms.ts'
import {wordMatterDeadline} from './tasks.ts'

type MatterToEvaluate = Awaited<ReturnType<typeof loadMattersForRuleCheck>>[number]

/**
 * Finds matters that may be misrouted: their topic is one that HR should handle, but the centre neither handed them over nor
 * recorded a reason. A matter that the centre closed as solved or not solved is included too, if its topic was also
 * assigned to HR on the closing date.
 */
async function findMisrouted(
  db: Reader,
  matters: readonly MatterToEvaluate[],
  today: Day,
): Promise<Set<MatterToEvaluate>> {
  const topicsOn = (day: Day) => readSetting(db, 'centre.hrTopics', day)
  const topics = await topicsOn(today)
  // Find the matters whose topic belongs to HR and that have no recorded reason for staying at the centre. Skip
  // destroyed matters, because any such reason was in a note and was deleted with the other notes.
  const suspects = matters.filter(
    ({topic, hasReason, destroyedOn}) => topics.includes(topic ?? '') && !hasReason && !destroyedOn,
  )
  const misrouted = suspects.filter(isMatterOpen)
  const finished = suspects.filter(({outcome}) => outcome === 'solved' || outcome === 'not-solved')
  for (const [day, closed] of Map.groupBy(finished, ({closedOn}) => closedOn ?? today)) {
    const topicsThen = await topicsOn(day)
    misrouted.push(...closed.filter(({topic}) => topicsThen.includes(topic ?? '')))
  }
  return new Set(misrouted)
}

export const mattersRuleSubject: RuleSubject = {
  subject: {...complaintSubject, name: 'centre-matter', label: {th: 'เรื่องร้องทุกข์', en: 'matter of the centre'}},
  borrows: [complaintAnswerRuleId, complaintRoutingRuleId],
  record: matterSubject,
  accumulates: true,
  keeper: 'centre-head',
  mend: findFormToFixMatterBreach,
  mayMend: (ability, record) => can(ability, 'edit', matterSubject, record),
  deadlineTask: wordMatterDeadline,
  turningDays: async (db, after) =>
    (await listSettingVersions(db, 'centre.hrTopics'))
      .flatMap(({fromDay, toDay}) => (toDay ? [fromDay, addDays(toDay, 1)] : fromDay))
      .flatMap((day) => (day > after ? {id: null, day} : [])),
  async facts(deps, which) {
    const matters = await loadMattersForRuleCheck(deps.db, which)
    if (matters.length === 0) return []
    const misrouted = await findMisrouted(deps.db, matters, deps.clock.today())
    const deadlineOf = await loadAnswerDeadlineCalculator(deps)
    const wasWithdrawnInTime = (matter: MatterToEvaluate) =>
      matter.outcome === 'withdrawn' && matter.toldOn === null && (matter.closedOn ?? '') <= (deadlineOf(matter) ?? '')
    return matters.map((matter) => ({
      id: matter.id,
      unitId: matter.unitId,
      label: translateToThai('matter.title', {number: matterNumber(matter)}),
      facts: {
        receivedOn: getPetitionerResponseTimeline(matter).from,
        reachable: matter.replyWay !== 'none' && !wasWithdrawnInTime(matter),
        acknowledgedOn: getPetitionerResponseTimeline(matter).toldOn,
        progressToldOn: null,
        // A topic only suggests whom a matter is against. Triage states it, by reserving the matter for HR.
        againstOfficialUnderGovernor: misrouted.has(matter) && (matter.centreOnly === 1 || undefined),
        routedTo: matter.state === 'new' || matter.state === 'joined' ? null : 'damrongtham',
        screening: matter.outcome === 'referred' ? 'other-commander' : 'service',
      },
      occurrences: {
        [complaintAnswerRuleId]:
          matter.outcome === 'withdrawn' || matter.destroyedOn ? [{key: '', name: '', facts: {}, hasLapsed: true}] : [],
      },
    }))
  },
}
