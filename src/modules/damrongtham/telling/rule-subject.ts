// The rules on answering and routing a complaint hold for the centre's matters too.

import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import {complaintSubject} from '#modules/integrity'
import {readSetting, settingRows} from '#services/settings'
import {addDays} from '#thai'
import {answerClock, isOpen, matterNumber, matterPath, matterSubject} from '../matter/matter.ts'
import {mattersToJudge} from './telling.store.ts'
import {tellingRule, thai} from './telling.ts'

export const mattersRuleSubject: RuleSubject = {
  subject: {...complaintSubject, name: 'centre-matter', label: {th: 'เรื่องร้องทุกข์', en: 'matter of the centre'}},
  borrows: [tellingRule, 'interior/complaint-routed'],
  record: matterSubject,
  keeper: 'centre-head',
  mend: matterPath,
  mayMend: (ability, record) => can(ability, 'edit', matterSubject, record),
  turningDays: async (db, after) =>
    (await settingRows(db, 'centre.hrTopics'))
      .flatMap(({fromDay, toDay}) => (toDay ? [fromDay, addDays(toDay, 1)] : fromDay))
      .flatMap((day) => (day > after ? {id: null, day} : [])),
  async facts({db, clock}, which) {
    const forHr = await readSetting(db, 'centre.hrTopics', clock.today())
    return (await mattersToJudge(db, which)).map((matter) => ({
      id: matter.id,
      unitId: matter.unitId,
      label: thai('matter.title', {number: matterNumber(matter)}),
      facts: {
        receivedOn: answerClock(matter).from,
        reachable: matter.replyWay !== 'none' && (matter.outcome !== 'withdrawn' || matter.toldOn !== null),
        acknowledgedOn: answerClock(matter).toldOn,
        progressToldOn: null,
        // its topic says so, unless whoever sorted it wrote why it is not
        againstOfficialUnderGovernor: isOpen(matter) && forHr.includes(matter.topic ?? '') && !matter.hasReason,
        routedTo: matter.state === 'new' ? null : 'damrongtham',
        screening: matter.outcome === 'referred' ? 'other-commander' : 'service',
      },
    }))
  },
}
